package io.rondo.tests.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds source files and test methods of all modules by name. */
public final class TestSources {
    private static Map<String, Path> files;

    private TestSources() {}

    /** The root directory of the project. */
    public static Path root() {
        Path directory = Path.of("").toAbsolutePath();
        while (!Files.exists(directory.resolve("bin/submit"))) {
            directory = directory.getParent();
        }
        return directory;
    }

    /** The files in and below a directory. Enters no hidden directory and no {@code target}, where other tests are at work. */
    public static List<Path> filesBelow(Path directory) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.sorted().toList()) {
                if (Files.isRegularFile(entry)) {
                    found.add(entry);
                } else if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
                        && !entry.getFileName().toString().matches("target|\\..*")) {
                    found.addAll(filesBelow(entry));
                }
            }
        }
        return found;
    }

    private static synchronized Map<String, Path> files() throws IOException {
        if (files == null) {
            files = new TreeMap<>();
            filesBelow(root()).stream()
                    .filter(path -> path.toString().endsWith(".java"))
                    .forEach(path -> files.put(path.getFileName().toString().replace(".java", ""), path));
        }
        return files;
    }

    /** Whether {@code Class#method} exists, in the class or a superclass. */
    public static boolean has(String test) throws IOException {
        String[] names = test.split("#");
        Path file = files().get(names[0]);
        if (file == null) {
            return false;
        }
        String source = Files.readString(file);
        if (source.contains(" " + names[1] + "(")) {
            return true;
        }
        int parent = source.indexOf(names[0] + " extends ");
        return parent >= 0
                && has(source.substring(parent + names[0].length() + " extends ".length())
                                .split("[ {<]")[0]
                        + "#" + names[1]);
    }
}
