package io.rondo.client.engine;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes jars whose bytes depend on the names and contents of their files alone, so that a cluster stores them once. */
public final class ReproducibleJar {
    private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

    private ReproducibleJar() {}

    /** The files below a directory, by the names that they have in a jar. */
    public static SortedMap<String, Path> filesOf(Path directory) throws IOException {
        SortedMap<String, Path> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(directory, FileVisitOption.FOLLOW_LINKS)) {
            all.filter(Files::isRegularFile).forEach(file -> files.put(entryName(directory, file), file));
        }
        return files;
    }

    public static String entryName(Path directory, Path file) {
        return directory.relativize(file).toString().replace(File.separatorChar, '/');
    }

    public static void write(SortedMap<String, Path> files, Path jar) throws IOException {
        try (ZipOutputStream out = open(jar)) {
            for (Map.Entry<String, Path> file : files.entrySet()) {
                out.putNextEntry(entry(file.getKey()));
                Files.copy(file.getValue(), out);
            }
        }
    }

    /** Writes a jar of one file. */
    public static void write(String name, byte[] content, Path jar) throws IOException {
        try (ZipOutputStream out = open(jar)) {
            out.putNextEntry(entry(name));
            out.write(content);
        }
    }

    private static ZipOutputStream open(Path jar) throws IOException {
        ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)));
        out.setLevel(Deflater.BEST_SPEED);
        return out;
    }

    private static ZipEntry entry(String name) {
        ZipEntry entry = new ZipEntry(name);
        entry.setTimeLocal(ENTRY_TIME);
        return entry;
    }
}
