package io.rondo.minicluster.warm;

import io.rondo.base.config.RunningMiniclusters;
import io.rondo.base.config.UserHome;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.security.PrivateFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A minicluster's warm clients. It starts one for a command that finds none idle, and runs no command itself. Its queue is a named pipe
 * that only this user can open. The monitor guards the list of clients, and their fields.
 */
public final class WarmClients implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WarmClients.class);
    private static final int MAX_CLIENTS = 4;

    private final Path path;
    private final RandomAccessFile queue;

    /** The one that was used last comes last. */
    private final List<Client> clients = new ArrayList<>();

    private boolean closed;

    private WarmClients(Path path) throws IOException {
        this.path = path;
        this.queue = new RandomAccessFile(path.toFile(), "rw");
    }

    /** Empty on a system without Linux's {@code /proc}, or if the queue cannot be made. Commands then start their own JVMs. */
    public static Optional<WarmClients> open() {
        if (!Files.exists(Path.of("/proc/self/limits"))) {
            return Optional.empty();
        }
        try {
            WarmClients clients = new WarmClients(makeQueue());
            new DaemonThreads("warm-clients").newThread(clients::takeRequests).start();
            return Optional.of(clients);
        } catch (IOException | InterruptedException e) {
            LOG.info("Commands will start JVMs of their own: {}", e.toString());
            return Optional.empty();
        }
    }

    /** It is named by this process's id, and replaces those of miniclusters that were killed. */
    private static Path makeQueue() throws IOException, InterruptedException {
        Path directory = UserHome.directory()
                .resolve("warm-clients")
                .resolve(RunningMiniclusters.directory().getFileName());
        PrivateFiles.makeDirectories(directory);
        Path own = directory.resolve(Long.toString(ProcessHandle.current().pid()));
        try (Stream<Path> queues = Files.list(directory)) {
            for (Path earlier : queues.toList()) {
                if (earlier.equals(own) || Files.notExists(Path.of("/proc").resolve(earlier.getFileName()))) {
                    Files.deleteIfExists(earlier);
                }
            }
        }
        if (new ProcessBuilder("mkfifo", "-m", "600", own.toString()).start().waitFor() != 0) {
            throw new IOException("mkfifo cannot make " + own);
        }
        return own;
    }

    private void takeRequests() {
        try (queue) {
            for (String request = queue.readLine(); !request.isEmpty(); request = queue.readLine()) {
                try {
                    serve(request);
                } catch (IOException | RuntimeException e) {
                    LOG.debug("A command starts a JVM of its own: {}", e.toString());
                    decline(request);
                }
            }
        } catch (IOException e) {
            LOG.warn("Commands will start JVMs of their own: {}", e.toString());
        }
    }

    private static void decline(String request) {
        try (OutputStream answers = WaitingCommand.openAnswers(request)) {
            WaitingCommand.say("own", answers);
        } catch (IOException e) {
            LOG.debug("Its script is gone: {}", e.toString());
        }
    }

    private synchronized void serve(String request) throws IOException {
        WaitingCommand command = WaitingCommand.of(request);
        if (closed || !Surroundings.areShared(command)) {
            throw new IOException("its surroundings differ from the minicluster's");
        }
        Client client = idleClientFor(command);
        client.answers = WaitingCommand.openAnswers(request);
        WaitingCommand.say("wait", client.answers);
        WaitingCommand.say(request, client.process.getOutputStream());
    }

    private Client idleClientFor(WaitingCommand command) throws IOException {
        List<Object> start = Surroundings.ofStart(command);
        List<Client> idle =
                clients.stream().filter(client -> client.answers == null).toList();
        Optional<Client> fitting =
                idle.stream().filter(client -> client.start.equals(start)).reduce((older, newer) -> newer);
        if (fitting.isEmpty() && clients.size() == MAX_CLIENTS) {
            if (idle.isEmpty()) {
                throw new IOException("all warm clients are busy");
            }
            clients.remove(idle.get(0));
            idle.get(0).dismiss();
        }
        Client chosen = fitting.isPresent() ? fitting.get() : new Client(command, start);
        clients.remove(chosen);
        clients.add(chosen);
        return chosen;
    }

    private final class Client {
        final List<Object> start;
        final Process process;

        /** Those of the script whose command it runs; null while it is idle. */
        OutputStream answers;

        Client(WaitingCommand command, List<Object> start) throws IOException {
            this.start = start;
            // The shell keeps descriptor 3 free of the JVM's own files, since a command may have its results there.
            List<String> words = new ArrayList<>(List.of("/bin/sh", "-c", "exec \"$@\" 3</dev/null", "sh"));
            words.addAll(command.jvm());
            words.add(WarmClient.class.getName());
            ProcessBuilder builder = new ProcessBuilder(words).redirectError(ProcessBuilder.Redirect.DISCARD);
            builder.environment().clear();
            builder.environment().putAll(command.variables());
            process = builder.start();
            new DaemonThreads("warm-client").newThread(this::follow).start();
        }

        private void follow() {
            try (BufferedReader reports = process.inputReader(StandardCharsets.UTF_8)) {
                for (String report; (report = reports.readLine()) != null; ) {
                    if (report.equals(WarmClient.IDLE)) {
                        release(Optional.empty());
                    } else {
                        LOG.info("A warm client ends, since its command has left {}.", report);
                    }
                }
            } catch (IOException e) {
                LOG.debug("A warm client reports no more: {}", e.toString());
            }
            release(Optional.of(process.onExit().join().exitValue()));
        }

        private void release(Optional<Integer> exitCode) {
            synchronized (WarmClients.this) {
                try (OutputStream script = answers) {
                    answers = null;
                    if (exitCode.isPresent() && clients.remove(this) && script != null) {
                        WaitingCommand.say("exit " + exitCode.get(), script);
                    }
                } catch (IOException e) {
                    LOG.debug("The script of a command is gone: {}", e.toString());
                }
            }
        }

        /** It exits as soon as it has no command. */
        void dismiss() throws IOException {
            process.getOutputStream().close();
        }
    }

    @Override
    public synchronized void close() throws IOException {
        closed = true;
        Files.deleteIfExists(path);
        queue.write('\n');
        for (Client client : clients) {
            client.dismiss();
        }
    }
}
