package io.rondo.worker.host;

import io.rondo.base.disk.ScratchDirectories;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/** Reads {@code bin/lib/jvm-flags.txt}, which has Rondo's flags for JVMs, their reasons, and the rules by which they yield. */
public final class JvmFlags {
    private static final String LOGGING = "java.util.logging.config.file";
    private static final String FILE = "jvm-flags.txt";
    private static final List<Row> TABLE = read();

    private record Row(String type, List<String> names, String value) {}

    private JvmFlags() {}

    private static List<Row> read() {
        try (InputStream in = Objects.requireNonNull(
                JvmFlags.class.getResourceAsStream(FILE),
                "The worker's classes lack " + FILE + ". Build them with Maven.")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split(" ", 3))
                    .map(words -> new Row(words[0], List.of(words[1].split(",")), words[2]))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> values(String type, Predicate<String> name) {
        return TABLE.stream()
                .filter(row -> row.type.equals(type) && row.names.stream().anyMatch(name))
                .map(Row::value)
                .toList();
    }

    private static List<String> group(String name) {
        return values("flag", name::equals);
    }

    /** Returns the pattern for the beginnings of one kind of option. */
    public static String kind(String name) {
        return values("kind", name::equals).get(0);
    }

    /** Returns the patterns for the beginnings of the user's options to which a flag yields. */
    static List<String> overruling(String flag) {
        return values("yield", flag::startsWith).stream()
                .map(by -> by.startsWith("-") ? by : kind(by))
                .toList();
    }

    /**
     * Flags for each JVM that this one starts with its own class path, whether it runs jobs or not. They yield to the
     * {@link UserOptions}.
     */
    public static List<String> ofEveryChild() {
        List<String> flags = new ArrayList<>(common(System.getProperty("os.name")));
        flags.addAll(ClassArchive.flags());
        flags.addAll(ScratchDirectories.flagsOfChild());
        String logging = System.getProperty(LOGGING); // the same log level as in this process
        if (logging != null) {
            flags.add("-D" + LOGGING + "=" + logging);
        }
        return List.copyOf(flags);
    }

    /** The flags of every JVM on the operating system of this name. */
    static List<String> common(String system) {
        List<String> groups = system.startsWith("Mac") ? List.of("all", "macos") : List.of("all");
        return values("flag", groups::contains);
    }

    /** The flags for running jobs, except for the sizes of the heap. */
    static List<String> ofEngine() {
        List<String> flags = new ArrayList<>(group("engine"));
        if (hugePagesOnRequest()) {
            flags.addAll(group("huge-pages"));
        }
        return List.copyOf(flags);
    }

    /** The flags of a minicluster's daemons, beside those of every child. */
    public static List<String> ofDaemon() {
        return group("daemon");
    }

    /** The flags that say how the operators are compiled. They suit any collector and heap, such as those of Spark's executors. */
    public static List<String> ofOperators() {
        return group("executor");
    }

    private static boolean hugePagesOnRequest() {
        try {
            return Files.readString(Path.of("/sys/kernel/mm/transparent_hugepage/enabled"))
                    .contains("[madvise]");
        } catch (IOException e) {
            return false; // the JVMs of other systems refuse the flag
        }
    }
}
