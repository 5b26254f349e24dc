package io.rondo.mapreduce.classes;

import io.rondo.base.disk.Disk;
import io.rondo.base.disk.ScratchDirectories;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The class path of a Hadoop job. A job's jar may have more classes in {@code classes/} and libraries in {@code lib/}.
 * Those are unpacked, also because programs expect the resources in {@code classes/} to be files.
 */
public final class HadoopJars implements Closeable {
    private static final String CLASSES = "classes/";
    private static final String LIB = "lib/";

    private final List<URL> urls = new ArrayList<>();
    private Path unpacked;

    private HadoopJars() {}

    static HadoopJars open(List<Path> jobJars, List<Path> libraries) throws IOException {
        HadoopJars jars = new HadoopJars();
        try {
            for (Path jar : jobJars) {
                jars.add(List.of(jar));
                if (needsUnpacking(jar)) {
                    jars.add(unpack(jar, jars.newDirectory(), false));
                }
            }
            jars.add(libraries);
            return jars;
        } catch (IOException | RuntimeException e) {
            jars.close();
            throw e;
        }
    }

    private static boolean needsUnpacking(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream().anyMatch(entry -> isUnpacked(entry, false));
        }
    }

    private static boolean isUnpacked(ZipEntry entry, boolean resources) {
        String name = entry.getName();
        return !entry.isDirectory()
                && (name.startsWith(CLASSES)
                        || name.startsWith(LIB)
                        || (resources && !name.endsWith(".class") && !name.startsWith("META-INF/")));
    }

    /**
     * Unpacks a job's jar into a directory, and returns the entries that this adds to the class path.
     *
     * @param resources whether to unpack the resources outside of {@code classes/} too
     */
    public static List<Path> unpack(Path jar, Path directory, boolean resources) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry :
                    zip.stream().filter(one -> isUnpacked(one, resources)).toList()) {
                Path file = directory.resolve(entry.getName()).normalize();
                if (!file.startsWith(directory.normalize())) {
                    throw new IOException("The jar " + jar.getFileName() + " has an entry outside of itself: "
                            + entry.getName() + ". Build it again.");
                }
                try (InputStream in = zip.getInputStream(entry)) {
                    Files.createDirectories(file.getParent());
                    Files.copy(in, file, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
        List<Path> entries = new ArrayList<>();
        if (Files.isDirectory(directory.resolve(CLASSES))) {
            entries.add(directory.resolve(CLASSES));
        }
        if (Files.isDirectory(directory.resolve(LIB))) {
            try (Stream<Path> libraries = Files.list(directory.resolve(LIB))) {
                libraries.sorted().forEach(entries::add);
            }
        }
        return entries;
    }

    private Path newDirectory() throws IOException {
        if (unpacked == null) {
            unpacked = ScratchDirectories.make("jars");
        }
        return Files.createDirectory(unpacked.resolve(Integer.toString(urls.size())));
    }

    private void add(List<Path> entries) throws IOException {
        for (Path entry : entries) {
            urls.add(entry.toFile().toURI().toURL());
        }
    }

    List<URL> urls() {
        return urls;
    }

    @Override
    public void close() throws IOException {
        if (unpacked != null) {
            Disk.deleteTree(unpacked);
        }
    }
}
