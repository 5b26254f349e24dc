package io.rondo.testing.database;

import io.rondo.base.disk.Disk;
import io.rondo.base.net.ReservedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** The temporary directory, the port and the process of a database's server. */
public final class ServerHome implements AutoCloseable {
    private static final boolean ROOT = System.getProperty("user.name").equals("root");
    private static final Duration START = Duration.ofMinutes(2);

    private final Path directory;
    private final boolean switchesUser;
    private final int port = ReservedPorts.next();
    private final Thread hook = new Thread(this::kill);
    private volatile Process server;

    public ServerHome(String name) throws IOException {
        this(name, false);
    }

    /** @param switchesUser whether the server itself goes from root to nobody, who may be unable to reach its program */
    ServerHome(String name, boolean switchesUser) throws IOException {
        this.switchesUser = switchesUser;
        directory = Files.createTempDirectory("rondo-" + name);
        if (ROOT) {
            finish(spawn(List.of("chown", "nobody", directory.toString())));
        }
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Finds a program in the given directories or on the path. Skips the test without it, unless the variable is set. */
    public static Path program(String name, List<Path> places, String debianPackage, String variable) {
        Optional<Path> found = Stream.concat(
                        places.stream(),
                        Stream.of(System.getenv("PATH").split(":")).map(Path::of))
                .map(bin -> bin.resolve(name))
                .filter(Files::isExecutable)
                .findFirst();
        String advice = name + " is not installed: apt-get install " + debianPackage;
        Assumptions.assumeTrue(found.isPresent() || System.getenv(variable) != null, advice);
        return found.orElseThrow(() -> new AssertionError(advice));
    }

    public Path file(String name) {
        return directory.resolve(name);
    }

    public int port() {
        return port;
    }

    /** The servers refuse to run as root. */
    private List<String> unprivileged(List<String> words) {
        List<String> all = new ArrayList<>(
                ROOT && !switchesUser
                        ? List.of("setpriv", "--reuid=nobody", "--regid=65534", "--clear-groups")
                        : List.of());
        all.addAll(words);
        return all;
    }

    private Process spawn(List<String> words) throws IOException {
        return new ProcessBuilder(words)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(file("log").toFile()))
                .start();
    }

    /** Runs a program of the server to its end. */
    public void run(List<String> words) throws IOException {
        finish(spawn(unprivileged(words)));
    }

    private void finish(Process process) throws IOException {
        if (process.onExit().join().exitValue() != 0) {
            throw new AssertionError(Files.readString(file("log")));
        }
    }

    /** Starts the server, and waits until it answers. Tries again while processes of a killed one are left. */
    public void start(List<String> words, BooleanSupplier answers) throws IOException {
        for (long end = System.nanoTime() + START.toNanos();
                System.nanoTime() < end;
                LockSupport.parkNanos(50_000_000)) {
            if (!isRunning()) {
                server = spawn(unprivileged(words));
            } else if (answers.getAsBoolean()) {
                return;
            }
        }
        throw new AssertionError(Files.readString(file("log")));
    }

    public boolean isRunning() {
        return server != null && server.isAlive();
    }

    /** Sends SIGTERM, and waits for the server's end. */
    public void terminate() {
        server.destroy();
        awaitEnd();
    }

    public void awaitEnd() {
        server.onExit().join();
    }

    /** Sends SIGKILL to all processes of the server. */
    public void kill() {
        if (isRunning()) {
            List<ProcessHandle> children = server.children().toList();
            server.destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
            awaitEnd();
        }
    }

    @Override
    public void close() throws IOException {
        Runtime.getRuntime().removeShutdownHook(hook);
        kill();
        Disk.deleteTree(directory);
    }
}
