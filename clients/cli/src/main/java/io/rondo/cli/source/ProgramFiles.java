package io.rondo.cli.source;

import io.rondo.base.error.RondoException;
import io.rondo.client.engine.ReproducibleJar;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The files of a program that has no jar.
 *
 * @param sources to be compiled, in the order of their names
 * @param others go into the jar as they are, by their names there: resources, and classes if there are no sources
 */
record ProgramFiles(List<Path> sources, SortedMap<String, Path> others) {
    static final String SOURCE = ".java";
    static final String CLASS = ".class";

    /** A larger directory is probably one of data, which should not travel with each job. */
    private static final int MAX_FILES = 100_000;

    private static final int MAX_MEBIBYTES = 256;

    /** Lists one source file, or all of a directory but what is hidden. */
    static ProgramFiles of(Path given) throws IOException {
        if (!Files.exists(given)) {
            throw RondoException.user("jar-missing", "There is no source file at " + given + ". Check the path.");
        }
        SortedMap<String, Path> files = list(given);
        List<Path> sources = files.values().stream()
                .filter(file -> file.toString().endsWith(SOURCE))
                .filter(file -> !file.endsWith("module-info.java")) // a job runs on the class path
                .toList();
        if (sources.isEmpty() && files.keySet().stream().noneMatch(name -> name.endsWith(CLASS))) {
            throw RondoException.user(
                    "jar-missing",
                    "There are no sources or classes in " + given
                            + ". Name the program before its arguments: a jar, a source file, or a directory.");
        }
        // Classes beside sources are left from an earlier compilation.
        files.keySet().removeIf(name -> !sources.isEmpty() && name.endsWith(CLASS));
        checkSize(given, files);
        files.keySet().removeIf(name -> name.endsWith(SOURCE));
        return new ProgramFiles(sources, files);
    }

    private static SortedMap<String, Path> list(Path root) throws IOException {
        SortedMap<String, Path> files = new TreeMap<>();
        if (!Files.isDirectory(root)) {
            files.put(root.getFileName().toString(), root);
            return files;
        }
        Files.walkFileTree(root, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return isHidden(directory) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (attributes.isRegularFile() && !isHidden(file)) {
                    files.put(ReproducibleJar.entryName(root, file), file);
                }
                if (files.size() > MAX_FILES) {
                    throw tooLarge(root + " has more than " + MAX_FILES + " files");
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                return isHidden(file) ? FileVisitResult.CONTINUE : super.visitFileFailed(file, e);
            }

            private boolean isHidden(Path path) {
                return !path.equals(root) && path.getFileName().toString().startsWith(".");
            }
        });
        return files;
    }

    private static void checkSize(Path root, SortedMap<String, Path> files) {
        if (files.values().stream().mapToLong(ProgramFiles::size).sum() > (long) MAX_MEBIBYTES << 20) {
            Path largest = files.values().stream()
                    .max(Comparator.comparingLong(ProgramFiles::size))
                    .orElseThrow();
            throw tooLarge(root + " has more than " + MAX_MEBIBYTES + " MiB, the most in " + largest);
        }
    }

    private static long size(Path file) {
        return file.toFile().length();
    }

    private static RondoException tooLarge(String fact) {
        return RondoException.user(
                "directory-too-large",
                fact + ". All of it would go into the job's jar: keep the program apart from its data, or name its"
                        + " source file.");
    }
}
