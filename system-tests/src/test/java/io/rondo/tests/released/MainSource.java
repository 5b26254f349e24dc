package io.rondo.tests.released;

import io.rondo.tests.faults.TestSources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A source file of the product, in any module.
 *
 * @param name the qualified name of its class
 */
record MainSource(String name, String text) {
    private static final Pattern FILE = Pattern.compile(".*/src/main/java/(io/rondo/[\\w/]+)\\.java");
    private static final List<MainSource> ALL = read();

    static List<MainSource> all() {
        return ALL;
    }

    private static List<MainSource> read() {
        Path root = TestSources.root();
        List<MainSource> sources = new ArrayList<>();
        try {
            Files.walkFileTree(root, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                    boolean skipped = directory.endsWith("target")
                            || directory.endsWith("examples")
                            || directory.getFileName().toString().startsWith(".");
                    return skipped && !directory.equals(root) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                    Matcher source = FILE.matcher(file.toString());
                    if (source.matches()) {
                        sources.add(new MainSource(source.group(1).replace('/', '.'), Files.readString(file)));
                    }
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        sources.sort(Comparator.comparing(MainSource::name).thenComparing(MainSource::text));
        return List.copyOf(sources);
    }

    String packageName() {
        return name.substring(0, name.lastIndexOf('.'));
    }

    Class<?> type() {
        return load(name);
    }

    /** Returns the class that this file means by a name such as {@code ChunkRequest.Stored}. */
    Class<?> resolve(String written) {
        String first = written.split("\\.", 2)[0];
        String nested = written.substring(first.length()).replace('.', '$');
        List<Class<?>> members = new ArrayList<>(List.of(type().getNestMembers()));
        for (Class<?> parent : type().getInterfaces()) {
            members.addAll(List.of(parent.getClasses()));
        }
        for (Class<?> member : members) {
            if (member.getSimpleName().equals(first)) {
                return load(member.getName() + nested);
            }
        }
        Matcher imported = Pattern.compile("import ([a-z0-9.]+\\.)((?:\\w+\\.)*" + first + ");")
                .matcher(text);
        return imported.find()
                ? load(imported.group(1) + imported.group(2).replace('.', '$') + nested)
                : load(packageName() + "." + first + nested);
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name, false, MainSource.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new AssertionError(name + " is not on the class path; system-tests must depend on its module", e);
        }
    }
}
