package io.rondo.benchmarks.cluster;

import io.rondo.base.config.SettingKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A minicluster as {@code bin/minicluster} starts it, for many commands. It starts when it is first asked for. */
public final class StandingCluster implements AutoCloseable {
    private static final Pattern ADDRESS = Pattern.compile("\"address\":\"([^\"]+)\"");

    private final List<String> command = new ArrayList<>();
    private final Path log;
    private final Thread hook = new Thread(this::stop);
    private Process process;
    private String addresses;

    /** @param directory for its data, which must not exist */
    public StandingCluster(Path root, Path directory, String... options) {
        command.addAll(List.of(root.resolve("bin/minicluster").toString(), "--json", "--data", directory.toString()));
        command.addAll(List.of("-D", SettingKey.REPLICATION.key() + "=1"));
        command.addAll(List.of(options));
        this.log = directory.resolveSibling("log-" + directory.getFileName());
    }

    public String addresses() throws IOException {
        if (process == null) {
            process = new ProcessBuilder(command).redirectError(log.toFile()).start();
            Runtime.getRuntime().addShutdownHook(hook);
            Matcher ready = ADDRESS.matcher(
                    String.valueOf(process.inputReader(StandardCharsets.UTF_8).readLine()));
            if (!ready.find()) {
                throw new IllegalStateException("The minicluster did not start; its output is in " + log);
            }
            addresses = ready.group(1);
        }
        return addresses;
    }

    /** Those that run at this moment. */
    public List<ProcessHandle> processes() {
        return Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
    }

    private void stop() {
        process.destroy();
        process.onExit().join();
    }

    @Override
    public void close() {
        if (process != null) {
            Runtime.getRuntime().removeShutdownHook(hook);
            stop();
        }
    }
}
