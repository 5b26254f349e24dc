package io.rondo.minicluster.warm;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides whether a command would mean the same in a warm client as in a JVM of its own. */
final class Surroundings {
    private static final Path SELF = Path.of("/proc/self");
    private static final Path CONTROL_GROUPS = Path.of("/sys/fs/cgroup");
    private static final Pattern RIGHTS =
            Pattern.compile("(Umask|Uid|Gid|Groups|Cap...|NoNewPrivs|Seccomp\\w*|Cpus_allowed_list):.*");

    /** Paths that mean something else in another process. */
    private static final Pattern OF_OWN_PROCESS = Pattern.compile("/dev/fd/|/dev/tty\\b|/proc/(thread-)?self");

    /** The place of the priority among the fields of {@code stat} after the name. */
    private static final int NICENESS = 16;

    private Surroundings() {}

    /** Whether a process that this one starts can stand in for the command's JVM. */
    static boolean areShared(WaitingCommand command) throws IOException {
        Path java = Path.of(command.jvm().get(0));
        return java.isAbsolute()
                && Files.exists(modulesOf(java)) // a shim may choose another Java in each directory
                && Stream.concat(command.arguments().stream(), command.variables().values().stream())
                        .noneMatch(OF_OWN_PROCESS.asPredicate())
                && inherited(command.process()).equals(inherited(SELF));
    }

    private static Path modulesOf(Path java) throws IOException {
        return java.toRealPath().getParent().resolveSibling("lib/modules");
    }

    /** What a process passes on to its children, and they cannot change for a while. */
    private static List<Object> inherited(Path process) throws IOException {
        List<Object> all = new ArrayList<>();
        lines(process.resolve("status")).stream()
                .filter(RIGHTS.asMatchPredicate())
                .forEach(all::add);
        for (String limit : lines(process.resolve("limits"))) {
            all.add(limit.replaceFirst("^(Max open files) +\\w+ +", "$1")); // each JVM raises its soft limit
        }
        for (String space : List.of("mnt", "net", "pid", "user", "uts")) {
            all.add(Files.readSymbolicLink(process.resolve("ns").resolve(space)));
        }
        all.add(Files.readSymbolicLink(process.resolve("root")));
        String stat = String.join("", lines(process.resolve("stat")));
        all.add(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[NICENESS]);
        all.add(lines(process.resolve("attr/current")));
        for (String group : lines(process.resolve("cgroup"))) {
            all.add(group.startsWith("0::/") ? limitsOf(CONTROL_GROUPS.resolve(group.substring(4))) : group);
        }
        return all;
    }

    /** A desktop gives each terminal a control group of its own, so only their limits count. */
    private static List<String> limitsOf(Path group) {
        return Stream.iterate(group, around -> around.startsWith(CONTROL_GROUPS), Path::getParent)
                .flatMap(around ->
                        Stream.of("memory.max", "memory.high", "cpu.max").map(around::resolve))
                .flatMap(file -> lines(file).stream()
                        .filter(limit -> !limit.startsWith("max"))
                        .map(limit -> file + limit))
                .toList();
    }

    /** None if this system lacks the file. */
    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return List.of();
        }
    }

    /** What a JVM reads only when it starts. Commands share a warm client only if this is equal. */
    static List<Object> ofStart(WaitingCommand command) throws IOException {
        Map<String, String> variables = new TreeMap<>(command.variables());
        variables.keySet().removeAll(WaitingCommand.OF_SHELL);
        List<Object> all = new ArrayList<>(List.of(command.jvm(), variables));
        List<Path> files =
                new ArrayList<>(List.of(modulesOf(Path.of(command.jvm().get(0))), Path.of("/etc/localtime")));
        for (String jar : command.jvm().get(command.jvm().size() - 1).split(File.pathSeparator, -1)) {
            files.add(Path.of(jar));
        }
        for (Path file : files) {
            if (Files.exists(file)) {
                BasicFileAttributes version = Files.readAttributes(file, BasicFileAttributes.class);
                all.add(List.of(version.fileKey(), version.lastModifiedTime()));
            }
        }
        return all;
    }
}
