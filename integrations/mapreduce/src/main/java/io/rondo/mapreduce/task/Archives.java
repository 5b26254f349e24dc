package io.rondo.mapreduce.task;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/**
 * Unpacks an archive of the distributed cache, and writes nothing outside its directory. Symbolic links may point
 * anywhere, as those of Python's environments do, so they are made last and never followed.
 */
final class Archives {
    private final Path root;
    private final Runnable progress;
    private final Map<Path, String> links = new LinkedHashMap<>();

    private Archives(Path root, Runnable progress) {
        this.root = root;
        this.progress = progress;
    }

    /** Whether Hadoop unpacks a file of this name. */
    static boolean isArchive(String name) {
        return name.toLowerCase(Locale.ROOT).matches(".*\\.(zip|jar|tar|tgz|tar\\.gz)");
    }

    /** @param name tells the format */
    static void unpack(Path archive, String name, Path directory, Runnable progress) throws IOException {
        Archives unpacker = new Archives(Files.createDirectories(directory).toRealPath(), progress);
        String lower = name.toLowerCase(Locale.ROOT);
        if (lower.endsWith(".zip") || lower.endsWith(".jar")) {
            unpacker.unzip(archive);
        } else {
            try (InputStream in = new BufferedInputStream(Files.newInputStream(archive))) {
                unpacker.untar(lower.endsWith("gz") ? new GZIPInputStream(in) : in);
            }
        }
        unpacker.makeLinks();
    }

    /** Writes a file as YARN leaves those of its cache: executable, and read-only since tasks share it. */
    static void write(InputStream in, Path file) throws IOException {
        Files.createDirectories(file.getParent());
        Files.copy(in, file, StandardCopyOption.REPLACE_EXISTING);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r-x------"));
    }

    private void unzip(Path archive) throws IOException {
        try (ZipFile zip = ZipFile.builder().setPath(archive).get()) {
            for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
                Path target = inside(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(target);
                } else if (entry.isUnixSymlink()) {
                    links.put(target, zip.getUnixSymlink(entry));
                } else {
                    try (InputStream in = zip.getInputStream(entry)) {
                        write(in, target);
                    }
                }
            }
        }
    }

    private void untar(InputStream in) throws IOException {
        try (TarArchiveInputStream tar = new TarArchiveInputStream(in, "UTF-8")) {
            for (TarArchiveEntry entry; (entry = tar.getNextEntry()) != null; ) {
                Path target = inside(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(target);
                } else if (entry.isSymbolicLink()) {
                    links.put(target, entry.getLinkName());
                } else if (entry.isLink()) {
                    Files.createDirectories(target.getParent());
                    Files.createLink(target, inside(entry.getLinkName()));
                } else {
                    write(tar, target);
                }
            }
        }
    }

    private Path inside(String name) throws IOException {
        progress.run();
        Path target = root.resolve(name.replaceFirst("^/+", "")).normalize();
        if (!target.startsWith(root)) {
            throw new IOException("its entry " + name + " would lie outside the archive's directory");
        }
        return target;
    }

    private void makeLinks() throws IOException {
        for (Path link : links.keySet()) {
            Files.createDirectories(link.getParent());
        }
        for (Map.Entry<Path, String> link : links.entrySet()) {
            if (Files.exists(link.getKey(), LinkOption.NOFOLLOW_LINKS)) {
                throw new IOException("its link " + root.relativize(link.getKey()) + " is also a file or directory");
            }
            Files.createSymbolicLink(link.getKey(), Path.of(link.getValue()));
        }
    }
}
