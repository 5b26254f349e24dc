package io.rondo.minicluster;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.command.DaemonCommand;
import io.rondo.worker.host.JvmFlags;
import io.rondo.worker.host.UserOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Starts, stops and kills the JVMs of daemons, by name. */
final class DaemonProcesses implements AutoCloseable {
    private static final int LOG_BYTES_SHOWN = 1_000;

    private final Path logs;
    private final Machines machines;
    private final Map<String, Process> running = new LinkedHashMap<>();

    /** A process that was started and has not printed {@code ready} yet. */
    record Starting(String name, Process process, Path log) {}

    DaemonProcesses(Path logs, Machines machines) {
        this.logs = logs;
        this.machines = machines;
    }

    Starting spawn(String name, Class<? extends DaemonCommand> command, int heapMegabytes, String... arguments) {
        return spawn(name, command, heapMegabytes, List.of(), arguments);
    }

    /** @param options of the JVM, which yield to the user's */
    Starting spawn(
            String name,
            Class<? extends DaemonCommand> command,
            int heapMegabytes,
            List<String> options,
            String... arguments) {
        List<String> flags = new ArrayList<>(JvmFlags.ofEveryChild());
        flags.addAll(JvmFlags.ofDaemon());
        flags.addAll(options);
        List<String> words = new ArrayList<>();
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.addAll(UserOptions.ofDaemon(flags, (long) heapMegabytes << 20));
        words.addAll(List.of("-cp", System.getProperty("java.class.path")));
        words.add(command.getName());
        words.addAll(List.of(arguments));
        try {
            Files.createDirectories(logs);
            Path log = logs.resolve(name + ".log");
            Process process = new ProcessBuilder(machines.command(name, words))
                    .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
            synchronized (running) {
                running.put(name, process);
            }
            return new Starting(name, process, log);
        } catch (IOException e) {
            throw new UncheckedIOException(name + " cannot be started", e);
        }
    }

    private static String endOf(Path log) throws IOException {
        if (!Files.exists(log)) {
            return "";
        }
        try (InputStream in = Files.newInputStream(log)) { // the log may be large
            in.skipNBytes(Math.max(0, Files.size(log) - LOG_BYTES_SHOWN));
            return new String(in.readNBytes(LOG_BYTES_SHOWN), StandardCharsets.UTF_8).strip();
        }
    }

    /** Waits until all of them are ready. */
    static void await(List<Starting> all) {
        for (Starting one : all) {
            try {
                BufferedReader out = one.process().inputReader();
                if (!readUntilReady(out, one.log())) {
                    throw new RondoException(
                            ErrorKind.RESOURCE,
                            "daemon-failed",
                            one.name() + " did not start. Its log is " + one.log() + ", and ends with: "
                                    + endOf(one.log()));
                }
                new DaemonThreads("drain-" + one.name())
                        .newThread(() -> drain(out))
                        .start();
            } catch (IOException e) {
                throw new UncheckedIOException(one.name() + " cannot be started", e);
            }
        }
    }

    /**
     * Returns whether the daemon printed {@code ready} before its output ended. Earlier lines go to its log: they are the
     * JVM's warnings, or its reason not to start.
     */
    private static boolean readUntilReady(BufferedReader out, Path log) throws IOException {
        for (String line = out.readLine(); line != null; line = out.readLine()) {
            if (line.startsWith("ready ")) {
                return true;
            }
            Files.writeString(log, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
        return false;
    }

    /** Reads the rest of a process's output, since the process would block otherwise. */
    private static void drain(BufferedReader out) {
        try (out) {
            out.transferTo(Writer.nullWriter());
        } catch (IOException e) {
            return; // the process was killed
        }
    }

    Map<String, Process> byName() {
        synchronized (running) {
            return Map.copyOf(running);
        }
    }

    private Process removeProcess(String name) {
        synchronized (running) {
            return running.remove(name);
        }
    }

    void kill(String name) {
        Process process = removeProcess(name);
        process.destroyForcibly();
        process.onExit().join();
    }

    void stop(String name) {
        Process process = removeProcess(name);
        process.destroy();
        process.onExit().join();
    }

    /** Stops all processes, the last started first, and waits for their end. */
    @Override
    public void close() {
        List<Process> all;
        synchronized (running) {
            all = new ArrayList<>(running.values());
        }
        java.util.Collections.reverse(all);
        all.forEach(Process::destroy);
        all.forEach(process -> process.onExit().join());
    }
}
