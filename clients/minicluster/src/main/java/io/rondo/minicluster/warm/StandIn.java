package io.rondo.minicluster.warm;

import io.rondo.engine.data.codec.TrustedAccess;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives this process the descriptors, the directory and the shell's variables of a waiting script. The JDK keeps copies of the last two,
 * which are set too, as Gradle and mvnd do. For one thread.
 */
final class StandIn {
    // The flags of open, and the order of fcntl that sets them.
    private static final int READ = 0;
    private static final int WRITE = 1;
    private static final int READ_AND_WRITE = 2;
    private static final int NO_CONTROLLING_TERMINAL = 0x100;
    private static final int NOT_BLOCKING = 0x800;
    private static final int SET_FLAGS = 4;

    private static final int LAST_DESCRIPTOR = 3;
    private static final Path SELF = Path.of("/proc/self");

    /** These hooks only close what a command has closed already. */
    private static final List<String> STANDING_HOOKS =
            List.of("java.util.logging.LogManager$Cleaner", "org.apache.hadoop.util.ShutdownHookManager$1");

    private final Libc libc;
    private final Lookup jdk;

    /** A copy of descriptor 0 if that is a file, since a command may close it; or else negative. */
    private int inputFile = -1;

    private long inputStart;
    private PrintStream out = System.out;
    private PrintStream err = System.err;

    StandIn(Libc libc) throws ReflectiveOperationException {
        this.libc = libc;
        this.jdk = TrustedAccess.lookup();
    }

    /** Throws if the script has something that this process cannot take on. */
    void takeOn(WaitingCommand command) throws IOException {
        Path input = command.descriptors().get(0);
        for (int number = 0; number < command.descriptors().size(); number++) {
            // A named pipe would block until its other end is opened again.
            open(command.descriptors().get(number), (number == 0 ? READ : WRITE) | NOT_BLOCKING, number);
        }
        Path directory = Files.readSymbolicLink(command.process().resolve("cwd"));
        libc.call("chdir", directory);
        if (!Files.isSameFile(SELF.resolve("cwd"), command.process().resolve("cwd"))) {
            throw new IOException(directory + " was replaced");
        }
        try {
            setDirectory(directory.toString());
            setVariables(command.variables());
            FileInputStream in = new FileInputStream(descriptor(0));
            if (Files.isRegularFile(input)) {
                inputFile = libc.call("dup", 0);
                inputStart = position(command.process(), 0);
                in.getChannel().position(inputStart);
            }
            System.setIn(new BufferedInputStream(in));
            out = printing(descriptor(1));
            err = printing(descriptor(2));
        } catch (Throwable e) {
            throw new IOException("this Java keeps its state otherwise", e);
        }
        restoreOutputs();
    }

    private void open(Path file, int flags, int number) throws IOException {
        int opened = libc.call("open", file, flags | NO_CONTROLLING_TERMINAL);
        libc.call("fcntl", opened, SET_FLAGS, 0);
        libc.call("dup2", opened, number);
        libc.call("close", opened);
    }

    /** A new object, since a command may close it. */
    private FileDescriptor descriptor(int number) throws Throwable {
        return (FileDescriptor) jdk.findConstructor(FileDescriptor.class, MethodType.methodType(void.class, int.class))
                .invoke(number);
    }

    private static PrintStream printing(FileDescriptor descriptor) {
        return new PrintStream(
                new BufferedOutputStream(new FileOutputStream(descriptor)), true, StandardCharsets.UTF_8);
    }

    /** Takes off what a command has put around them. */
    void restoreOutputs() {
        System.out.flush();
        System.err.flush();
        System.setOut(out);
        System.setErr(err);
        out.flush();
        err.flush();
    }

    private void setDirectory(String directory) throws Throwable {
        System.setProperty("user.dir", directory);
        Object files = jdk.findStaticGetter(File.class, "FS", Class.forName("java.io.FileSystem"))
                .invoke();
        jdk.findSetter(files.getClass(), "userDir", String.class).invoke(files, directory);
        jdk.findSetter(Class.forName("sun.nio.fs.UnixFileSystem"), "defaultDirectory", byte[].class)
                .invoke(FileSystems.getDefault(), directory.getBytes(StandardCharsets.UTF_8));
    }

    @SuppressWarnings("unchecked") // both maps have the JDK's classes for names and values
    private void setVariables(Map<String, String> variables) throws Throwable {
        Map<String, String> wanted = new ProcessBuilder().environment();
        wanted.clear();
        wanted.putAll(variables);
        var known = (Map<Object, Object>)
                jdk.findStaticGetter(Class.forName("java.lang.ProcessEnvironment"), "theEnvironment", HashMap.class)
                        .invoke();
        Map<String, String> before = Map.copyOf(System.getenv());
        known.clear();
        known.putAll(
                (Map<?, ?>) jdk.findGetter(wanted.getClass(), "m", Map.class).invoke(wanted));
        for (String name : before.keySet()) { // child processes get the C library's
            if (!variables.containsKey(name)) {
                libc.call("unsetenv", name);
            }
        }
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            if (!variable.getValue().equals(before.get(variable.getKey()))) {
                libc.call("setenv", variable.getKey(), variable.getValue(), 1);
            }
        }
    }

    private static long position(Path process, int descriptor) throws IOException {
        return Long.parseLong(Files.readAllLines(process.resolve("fdinfo/" + descriptor))
                .get(0)
                .replaceFirst("pos:\\s*", ""));
    }

    /** How far the command has read a file on its standard input. */
    long bytesRead() throws IOException {
        return inputFile < 0 ? 0 : Math.max(0, position(SELF, inputFile) - inputStart);
    }

    /** Describes what the JVM would have to do at its exit, or could not do for another command. */
    Optional<String> duty() {
        try {
            var hooks = (Map<?, ?>) jdk.findStaticGetter(
                            Class.forName("java.lang.ApplicationShutdownHooks"), "hooks", IdentityHashMap.class)
                    .invoke();
            var doomed = (Collection<?>)
                    jdk.findStaticGetter(Class.forName("java.io.DeleteOnExitHook"), "files", LinkedHashSet.class)
                            .invoke();
            if (!hooks.keySet().stream().map(Object::getClass).allMatch(StandIn::isStanding)) {
                return Optional.of("a shutdown hook");
            } else if (!Stream.of(FileDescriptor.in, FileDescriptor.out, FileDescriptor.err)
                    .allMatch(FileDescriptor::valid)) {
                return Optional.of("a standard descriptor closed");
            }
            return doomed.isEmpty() ? Optional.empty() : Optional.of("files to delete at its exit");
        } catch (Throwable e) { // as while the JVM exits
            return Optional.of("its hooks in doubt");
        }
    }

    private static boolean isStanding(Class<?> hook) {
        ClassLoader loader = hook.getClassLoader();
        return STANDING_HOOKS.contains(hook.getName())
                && (loader == null || loader == ClassLoader.getSystemClassLoader());
    }

    /** Lets go of a script's descriptors and directory, so that its readers find the end, and its disk can be unmounted. */
    void letGo() throws IOException {
        for (int number = 0; number <= LAST_DESCRIPTOR; number++) {
            open(Path.of("/dev/null"), READ_AND_WRITE, number);
        }
        restoreOutputs(); // bytes that a closed pipe has refused are still in the buffers
        if (inputFile >= 0) {
            libc.call("close", inputFile);
            inputFile = -1;
        }
        libc.call("chdir", "/");
    }
}
