package io.rondo.worker.child;

import io.rondo.base.integration.Integrations;
import io.rondo.base.security.TaskUserMark;
import java.io.File;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the processes, open files and sockets that a job has left. A system without {@code /proc} shows only the
 * children of this process.
 */
final class SystemTraces {
    private static final Path PROCESSES = Path.of("/proc");
    private static final Path SELF = PROCESSES.resolve("self");
    private static final String PID = Long.toString(ProcessHandle.current().pid());

    /** The JVM opens these on first use, or now and then. */
    private static final Pattern OF_JVM = Pattern.compile("/dev/u?random|/proc/.*|/sys/.*");

    private static final Pattern SOCKET = Pattern.compile("socket:\\[(\\d+)]");

    private final Set<String> opened;

    /** Null until the first job has ended. */
    private Set<String> installed;

    SystemTraces() throws IOException {
        SocketChannel.open().close(); // the JDK keeps a socket of its own from then on
        opened = descriptors();
    }

    Optional<String> find() {
        if (hasProcesses()) {
            return Optional.of("a running process");
        }
        if (installed == null) {
            installed = installedJars();
        }
        return descriptors().stream()
                .filter(target -> !opened.contains(target)
                        && !installed.contains(target)
                        && !OF_JVM.matcher(target).matches()
                        && !isUnusedSocket(target))
                .findFirst()
                .map(target -> target + " open");
    }

    /**
     * The JDK drops a few sockets without closing them when it is asked for their options, as the client of buckets does.
     * They are neither bound nor connected, so the kernel's tables lack them, and the next collection closes them.
     */
    private static boolean isUnusedSocket(String target) {
        Matcher socket = SOCKET.matcher(target);
        if (!socket.matches()) {
            return false;
        }
        Pattern inode = Pattern.compile("\\s" + socket.group(1) + "\\s");
        try {
            for (String protocol : List.of("tcp", "tcp6", "udp", "udp6", "unix")) {
                Path table = SELF.resolve("net").resolve(protocol);
                boolean absent = protocol.endsWith("6") && Files.notExists(table);
                if (!absent
                        && inode.matcher(Files.readString(table, StandardCharsets.ISO_8859_1))
                                .find()) {
                    return false;
                }
            }
            return true;
        } catch (IOException unknown) {
            return false;
        }
    }

    /** The jars that this process opens when it first needs them. */
    private static Set<String> installedJars() {
        Set<String> jars = new HashSet<>();
        List<Path> named = new ArrayList<>(Integrations.installed().jars());
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .forEach(named::add);
        for (Path jar : named) {
            try {
                jars.add(jar.toRealPath().toString());
            } catch (IOException missing) {
                // A class path may name what does not exist.
            }
        }
        return jars;
    }

    private static Set<String> descriptors() {
        Set<String> targets = new HashSet<>();
        for (Path descriptor : entries(SELF.resolve("fd"))) {
            try {
                targets.add(Files.readSymbolicLink(descriptor).toString());
            } catch (IOException closedMeanwhile) {
                // The listing's own descriptor is always among these.
            }
        }
        return targets;
    }

    private static boolean hasProcesses() {
        return ProcessHandle.current().children().findAny().isPresent()
                || entries(PROCESSES).stream().anyMatch(SystemTraces::isOrphanOfJob);
    }

    /** An orphan stays in this process's session, unless it leaves on purpose. It cannot leave its task user. */
    private static boolean isOrphanOfJob(Path process) {
        String pid = process.getFileName().toString();
        if (!Character.isDigit(pid.charAt(0)) || pid.equals(PID)) {
            return false;
        }
        try {
            String stat = Files.readString(process.resolve("stat"), StandardCharsets.ISO_8859_1);
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", 5); // state, parent, group, session
            return !fields[0].equals("Z")
                    && (fields[3].equals(PID)
                            || (TaskUserMark.isSet() && owner(process).equals(owner(SELF))));
        } catch (IOException endedMeanwhile) {
            return false;
        }
    }

    private static Object owner(Path process) throws IOException {
        return Files.getAttribute(process, "unix:uid");
    }

    private static List<Path> entries(Path directory) {
        String[] names = directory.toFile().list();
        return names == null
                ? List.of()
                : Stream.of(names).map(directory::resolve).toList();
    }
}
