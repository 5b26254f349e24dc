package io.rondo.command;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.log.ProcessLog;
import io.rondo.base.metrics.Monitored;
import io.rondo.base.rpc.Address;
import io.rondo.base.security.Certificates;
import io.rondo.base.security.Secrets;
import io.rondo.base.text.JsonObject;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A command that runs a daemon until it is stopped. It prints {@code ready ADDRESS} when the daemon is ready. */
public abstract class DaemonCommand extends Command {
    private static final Logger LOG = LoggerFactory.getLogger(DaemonCommand.class);

    private final DaemonKind kind;
    private final String daemon;

    private final DaemonMonitoring monitoring;
    private String host;

    protected DaemonCommand(DaemonKind kind, String purpose) {
        super(kind.label(), "", purpose);
        this.kind = kind;
        this.daemon = kind.label();
        this.monitoring = new DaemonMonitoring(kind);
    }

    @Override
    protected Options options() {
        Options options = new Options();
        options.addOption(SettingOptions.option());
        options.addOption(option("port", "PORT", "the port to listen on; a free one if not given"));
        options.addOption(metricsOption());
        return options;
    }

    protected final Option metricsOption() {
        return monitoring.option();
    }

    /** Adds parts to {@code /metrics} and {@code /health}; for {@link #serve}. */
    protected final void monitor(List<Monitored> parts) {
        monitoring.add(parts);
    }

    /** The same for one of several daemons in this process. */
    protected final void monitor(String daemon, List<Monitored> parts) {
        monitoring.add(daemon, parts);
    }

    /** The settings on the command line. */
    protected Map<String, String> given(CommandLine line) {
        return SettingOptions.given(line);
    }

    /** The address of {@code /metrics}, or an empty text if the port is off; for {@link #serve}. */
    protected final String metricsUrl() {
        return monitoring.metricsUrl();
    }

    /** The directory for the log; empty for standard error. Called once, before {@link #serve}. */
    protected Optional<Path> logDirectory(CommandLine line, Settings settings) {
        return Optional.of(settings.text(SettingKey.LOG_DIRECTORY))
                .filter(name -> !name.isEmpty())
                .map(Path::of);
    }

    /** Starts the daemon, adds its resources to {@code closer}, and returns its address. */
    protected abstract String serve(CommandLine line, Settings settings, Closer closer);

    @Override
    protected final ExitCode run(CommandLine line) throws InterruptedException {
        Settings settings = SettingOptions.with(given(line));
        Closer closer = new Closer();
        Optional<Path> logs = logDirectory(line, settings);
        closer.add(ProcessLog.openForDaemon(daemon, settings.text(SettingKey.LOG_LEVEL), logs));
        String address;
        try {
            Optional<Certificates> certificates =
                    kind.certificates(() -> Secrets.named(settings).orElseGet(Secrets::none));
            host = AnnouncedHost.of(settings, certificates);
            monitoring.start(line, settings.text(SettingKey.BIND), host, certificates, closer);
            address = serve(line, settings, closer);
            monitoring.ready(closer);
        } catch (RuntimeException e) {
            if (logs.isPresent() && !ProcessLog.showsWarnings()) { // standard error gets the message anyway
                LOG.error("bin/{} cannot start: {}", daemon, e.getMessage());
            }
            closer.close();
            throw e;
        }
        Thread.setDefaultUncaughtExceptionHandler(
                (thread, e) -> LOG.error("The thread {} has failed", thread.getName(), e));
        LOG.info(
                "bin/{} runs as {}, process {}",
                daemon,
                address,
                ProcessHandle.current().pid());
        CountDownLatch stopped = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            LOG.info("bin/{} stops", daemon);
            closer.close();
            stopped.countDown();
        }));
        print(Printout.done(
                "ready " + address,
                new JsonObject()
                        .with("state", "READY")
                        .with("address", address)
                        .with("metrics", monitoring.metricsUrl())
                        .with("pid", ProcessHandle.current().pid())));
        stopped.await();
        return ExitCode.SUCCEEDED;
    }

    public static Address bind(CommandLine line, Settings settings) {
        return new Address(settings.text(SettingKey.BIND), number(line, "port", 0, 0, 65_535));
    }

    /** The name or address by which other hosts reach this daemon; for {@link #serve}. */
    protected final String host() {
        return host;
    }

    /** The directories of an option, separated by commas. */
    public static List<Path> directories(CommandLine line, String option) {
        directory(line, option); // refuses a missing option
        List<Path> directories = Arrays.stream(line.getOptionValue(option).split(",", -1))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .map(name -> Path.of(name).toAbsolutePath().normalize())
                .toList();
        if (directories.isEmpty() || directories.stream().distinct().count() < directories.size()) {
            throw new UsageException("Give each directory once with --" + option + ", with commas between.", null);
        }
        return directories;
    }

    public static Path directory(CommandLine line, String option) {
        if (line.getOptionValue(option, "").isBlank()) { // an empty name would mean the current directory
            throw new UsageException("Give the directory with --" + option + ".", null);
        }
        return Path.of(line.getOptionValue(option)).toAbsolutePath();
    }
}
