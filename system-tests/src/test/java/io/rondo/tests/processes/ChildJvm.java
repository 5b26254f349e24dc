package io.rondo.tests.processes;

import io.rondo.base.config.JavaOptions;
import io.rondo.worker.host.JvmFlags;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The command of a JVM that has this one's class path and starts with little work. */
public final class ChildJvm {
    private ChildJvm() {}

    /**
     * Returns a list to which the caller may add.
     *
     * @param words options, which override those given here, and then the main class and its arguments
     */
    public static List<String> command(String... words) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-XX:TieredStopAtLevel=1");
        if (!List.of(words).contains("-XX:+UseParallelGC")) { // the JVM refuses two collectors
            command.add("-XX:+UseSerialGC");
        }
        command.addAll(JvmFlags.ofEveryChild());
        command.addAll(JavaOptions.split(System.getenv().getOrDefault("RONDO_CHILD_JAVA_OPTS", "")));
        if (!List.of(words).contains("-cp")) {
            command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        }
        command.addAll(List.of(words));
        return command;
    }
}
