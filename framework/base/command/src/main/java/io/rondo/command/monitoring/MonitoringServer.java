package io.rondo.command.monitoring;

import io.rondo.base.error.RondoException;
import io.rondo.base.net.HttpListener;
import io.rondo.base.net.HttpListener.Admission;
import io.rondo.base.net.HttpReply;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.Principal;
import io.rondo.base.security.Certificates;
import java.util.List;
import java.util.Optional;

/**
 * Serves {@code /health} and {@code /health/live} to anybody, and {@code /metrics} to people with a certificate.
 * Without certificates it listens on loopback, and serves all of them to everybody there.
 *
 * <p>The Prometheus library's own server is not used, because it has no limits for unauthenticated connections.
 */
public final class MonitoringServer implements AutoCloseable {
    private final Optional<Certificates> certificates;
    private final MonitoredParts parts;
    private final HttpListener listener;
    private final String bind;

    /** Listens on the first of the ports that is free; 0 means any. Throws RESOURCE {@code cannot-listen}. */
    public MonitoringServer(
            String host, List<Integer> ports, Optional<Certificates> certificates, MonitoredParts parts) {
        this.certificates = certificates;
        this.parts = parts;
        this.bind = certificates.isPresent() || Address.isLoopback(host) ? host : "127.0.0.1";
        this.listener = listen(bind, ports);
    }

    private HttpListener listen(String host, List<Integer> ports) {
        try {
            return new HttpListener(new Address(host, ports.get(0)), certificates, this::admit);
        } catch (RondoException e) {
            if (ports.size() > 1) {
                return listen(host, ports.subList(1, ports.size()));
            }
            throw new RondoException(e.kind(), e.code(), e.getMessage() + ". Check rondo.bind and --metrics-port.", e);
        }
    }

    /** Scheme, host and port. */
    public String url() {
        return url(bind);
    }

    /** The same with the host that the daemon announces, if it has a certificate. */
    public String url(String host) {
        return certificates.isPresent()
                ? "https://" + new Address(host, listener.port())
                : "http://" + new Address(bind, listener.port());
    }

    private Admission admit(HttpListener.Request request) {
        if (!List.of("GET", "HEAD", "OPTIONS").contains(request.method())) { // HAProxy checks with OPTIONS
            return new Admission.Immediate(
                    HttpReply.text(405, "text/plain", "Use GET.\n").with("Allow", "GET, HEAD, OPTIONS"));
        }
        return switch (request.target().split("\\?", 2)[0]) {
            case "/health" -> health();
            case "/health/live" -> text(200, "yes");
            case "/metrics" -> certificates.isPresent() ? metricsForPerson(request) : metricsOnLoopback(request);
            default -> text(404, "This port has /metrics, /health and /health/live.");
        };
    }

    private Admission health() {
        List<String> problems = parts.problems();
        return problems.isEmpty() ? text(200, "yes") : text(503, "no\n" + String.join("\n", problems));
    }

    private Admission metricsForPerson(HttpListener.Request request) {

        try {
            Principal caller = identify(request);
            return caller.role() == PeerRole.CLIENT
                    ? new Admission.Admitted(caller.account(), () -> identify(request), this::metrics)
                    : text(403, "Metrics need a certificate from bin/secrets user, not that of the " + caller + ".");
        } catch (RondoException e) {
            return text(403, e.getMessage());
        }
    }

    private Principal identify(HttpListener.Request request) {
        return certificates.orElseThrow().current().trust().identify(request.chain());
    }

    /** A page in a browser can reach loopback under its own site's name, so the name is checked. */
    private Admission metricsOnLoopback(HttpListener.Request request) {
        boolean local = request.headers().getOrDefault("host", List.of()).stream()
                .allMatch(host -> Address.isLoopback(host.replaceAll(":\\d+$|[\\[\\]]", "")));
        return local
                ? new Admission.Admitted("loopback", () -> {}, this::metrics)
                : text(403, "Call this server as localhost or 127.0.0.1.");
    }

    private HttpReply metrics() {
        return PrometheusText.of(parts.read());
    }

    private static Admission text(int status, String line) {
        return new Admission.Immediate(HttpReply.text(status, "text/plain; charset=utf-8", line + "\n"));
    }

    @Override
    public void close() {
        listener.close();
    }
}
