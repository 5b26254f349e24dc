package io.rondo.command;

import io.rondo.base.lifecycle.Closer;
import io.rondo.base.metrics.Monitored;
import io.rondo.base.metrics.Readings;
import io.rondo.base.security.Certificates;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.command.monitoring.MonitoredParts;
import io.rondo.command.monitoring.MonitoringServer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;
import org.slf4j.LoggerFactory;

/** The metrics and health of a daemon's process, from before its start until after its end. */
final class DaemonMonitoring implements Monitored {
    private static final String OPTION = "metrics-port";

    /** Prometheus gives a scrape ten seconds. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final DaemonKind kind;
    private final MonitoredParts parts = new MonitoredParts(TIMEOUT);
    private volatile Optional<Certificates> certificates = Optional.empty();
    private volatile Optional<String> notServing = Optional.of("The daemon is starting.");
    private Optional<String> url = Optional.empty();

    DaemonMonitoring(DaemonKind kind) {
        this.kind = kind;
    }

    Option option() {
        return Command.option(
                OPTION,
                "PORT",
                "the port for /metrics and /health, or off; the first free one from "
                        + kind.metricsPorts().get(0) + " on if not given");
    }

    void start(CommandLine line, String bind, String host, Optional<Certificates> own, Closer closer) {
        closer.add(parts);
        if ("off".equals(line.getOptionValue(OPTION))) {
            return;
        }
        List<Integer> ports =
                line.hasOption(OPTION) ? List.of(Command.number(line, OPTION, 0, 0, 65_535)) : kind.metricsPorts();
        certificates = own;
        add(List.of(this));
        url = Optional.of(closer.add(new MonitoringServer(bind, ports, certificates, parts))
                .url(host));
    }

    void add(List<Monitored> more) {
        add(kind.label(), more);
    }

    void add(String daemon, List<Monitored> more) {
        parts.add(daemon, more);
    }

    /** Logs the addresses. They are not printed, since scripts take the first line of standard output. */
    void ready(Closer closer) {
        notServing = Optional.empty();
        closer.add(() -> notServing = Optional.of("The daemon is stopping."));
        url.ifPresent(at -> LoggerFactory.getLogger(DaemonMonitoring.class)
                .info("Metrics at {}/metrics, health at {}/health", at, at));
    }

    /** Empty if the port is off. */
    String metricsUrl() {
        return url.map(at -> at + "/metrics").orElse("");
    }

    @Override
    public Optional<String> problem() {
        return notServing;
    }

    @Override
    public void read(Readings out) {
        out.gauge(
                "rondo_feature_level",
                "The newest feature level that this version supports.",
                FeatureLevels.SUPPORTED.newest());
        certificates.ifPresent(own -> out.gauge(
                "rondo_certificate_expiry_timestamp_seconds",
                "When the daemon's certificate expires, since 1970.",
                own.current().own().expiry().getEpochSecond()));
    }
}
