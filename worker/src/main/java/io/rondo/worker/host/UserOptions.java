package io.rondo.worker.host;

import io.rondo.base.config.JavaOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The user's options for a JVM that this one starts. They win over Rondo's flags, by the rules of {@link JvmFlags},
 * which {@code bin/lib/user-options.sh} follows too.
 *
 * <p>The JVM reads {@code JAVA_TOOL_OPTIONS}, {@code JDK_JAVA_OPTIONS}, its command line and {@code _JAVA_OPTIONS} in this
 * order, and takes the last value of each option. So an early option is repeated after a flag of the same name. The other
 * early options are not, since they may start agents or hold passwords. A flag that would defeat an option of another
 * name, or that the JVM refuses beside it, is left out. Of the user's own collectors, all but the last are turned off.
 */
public final class UserOptions {
    private static final String COLLECTOR = JvmFlags.kind("collector");
    private static final String FILE = "@|-XX:VMOptionsFile=";

    /** A file of arguments may name a file of options. */
    private static final int FILE_DEPTH = 2;

    private final List<String> commandLine = new ArrayList<>();

    /** In the JVM's order, with the contents of files in place of their names. */
    private final List<String> all = new ArrayList<>();

    /** How many of them precede the command line. */
    private final int early;

    /**
     * @param inherited whether the JVM gets this environment
     * @param ofJob files that these name are not read, since the job may lack the right to
     */
    UserOptions(Map<String, String> environment, boolean inherited, List<String> ofJob) {
        Map<String, String> passed = inherited ? environment : Map.of();
        add(passed.getOrDefault("JAVA_TOOL_OPTIONS", ""), FILE_DEPTH);
        add(passed.getOrDefault("JDK_JAVA_OPTIONS", ""), FILE_DEPTH);
        early = all.size();
        String ofChildren = environment.getOrDefault("RONDO_CHILD_JAVA_OPTS", "");
        add(ofChildren, FILE_DEPTH);
        all.addAll(ofJob);
        add(passed.getOrDefault("_JAVA_OPTIONS", ""), FILE_DEPTH);
        if (!ofChildren.isBlank()) {
            commandLine.addAll(List.of(ofChildren.strip().split("\\s+")));
        }
        commandLine.addAll(ofJob);
    }

    /** Returns the options for the command line of a daemon that would have these flags and this heap by default. */
    public static List<String> ofDaemon(List<String> flags, long heapBytes) {
        UserOptions user = new UserOptions(System.getenv(), true, List.of());
        return user.over(flags, new HeapOptions(user.all).limit(heapBytes, TaskJvm::machineBytes));
    }

    private void add(String text, int depth) {
        try {
            for (String option : JavaOptions.split(text)) {
                if (depth > 0 && begins(option, FILE)) {
                    byte[] file = Files.readAllBytes(Path.of(option.replaceFirst(FILE, "")));
                    add(new String(file, StandardCharsets.UTF_8).replaceAll("(^|\\s)#.*", " "), depth - 1);
                } else {
                    all.add(option);
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            return; // the JVM says what is wrong with its options
        }
    }

    /**
     * Returns the heap of a task process. An early limit does not count: it has sized the worker's own heap, which is the
     * least that the worker offers unless {@code rondo.task-heap} is set.
     */
    long taskHeap(long offered) {
        return new HeapOptions(all)
                .withRoom(new HeapOptions(all.subList(early, all.size())).limit(offered, TaskJvm::machineBytes));
    }

    /** Returns the options for the command line. The heap's limit must take the user's options into account already. */
    List<String> over(List<String> flags, long heapBytes) {
        List<String> words = new ArrayList<>(flags);
        words.removeIf(flag -> JvmFlags.overruling(flag).stream().anyMatch(this::has));
        Set<String> names = words.stream().map(UserOptions::name).collect(Collectors.toSet());
        all.subList(0, early).stream()
                .filter(option -> !option.startsWith("--") && names.contains(name(option))) // module options add up
                .forEach(words::add);
        words.addAll(commandLine);
        List<String> collectors =
                all.stream().filter(option -> begins(option, COLLECTOR)).toList();
        for (String collector : collectors) {
            if (!collector.equals(collectors.get(collectors.size() - 1))) {
                words.add(collector.replace('+', '-'));
            }
        }
        words.add("-Xmx" + (((heapBytes - 1) >> 20) + 1) + "m");
        return words;
    }

    /** Whether the beginning of some option matches this pattern. */
    boolean has(String beginning) {
        return all.stream().anyMatch(option -> begins(option, beginning));
    }

    /** The rest of the last option that begins so. */
    Optional<String> last(String beginning) {
        return all.stream()
                .filter(option -> option.startsWith(beginning))
                .map(option -> option.substring(beginning.length()))
                .reduce((earlier, later) -> later);
    }

    private static String name(String option) {
        return begins(option, "-Xlog|-verbose|-XX:\\+PrintGC")
                ? "-Xlog"
                : option.replaceFirst("^-XX:[+-]", "-XX:").split("=", 2)[0];
    }

    private static boolean begins(String option, String beginning) {
        return Pattern.compile(beginning).matcher(option).lookingAt();
    }

    /** Jobs with equal options may use one process: see {@link Workspace.Kind}. */
    @Override
    public boolean equals(Object other) {
        return other instanceof UserOptions that
                && all.equals(that.all)
                && commandLine.equals(that.commandLine)
                && early == that.early;
    }

    @Override
    public int hashCode() {
        return all.hashCode();
    }
}
