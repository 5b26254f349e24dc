package io.rondo.command.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.base.metrics.DiskSpace;
import io.rondo.base.metrics.LatencyHistogram;
import io.rondo.base.metrics.Monitored;
import io.rondo.base.metrics.Readings;
import io.rondo.testing.Conditions;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MonitoringServerTest {
    private final MonitoredParts parts = new MonitoredParts(Duration.ofHours(1));
    private final MonitoringServer server = listen("127.0.0.1", 0);
    private final int port = portOf(server);

    private static int portOf(MonitoringServer server) {
        return URI.create(server.url()).getPort();
    }

    private MonitoringServer listen(String host, Integer... ports) {
        return new MonitoringServer(host, List.of(ports), Optional.empty(), parts);
    }

    @AfterEach
    void close() {
        server.close();
        parts.close();
    }

    private void assertReply(String path, String host, String... expected) throws IOException {
        String reply = get(port, path, host);
        for (String text : expected) {
            assertTrue(reply.contains(text), text + " in " + reply);
        }
    }

    private static String get(int port, String path, String host) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.getOutputStream()
                    .write(("GET " + path + " HTTP/1.1\r\nHost: " + host + ":" + port + "\r\n\r\n")
                            .getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void partsThatHangOrFailAreLeftOutAndTakeOneThread() throws IOException, InterruptedException {
        Semaphore threads = new Semaphore(0);
        Monitored hanging = out -> {
            threads.release();
            new CountDownLatch(1).await();
        };
        Monitored failing = new DiskSpace(Path.of("/no/such/disk"), 0);
        try (MonitoredParts hasty = new MonitoredParts(Duration.ofMillis(200));
                MonitoringServer second = new MonitoringServer("127.0.0.1", List.of(0), Optional.empty(), hasty)) {
            hasty.add("a", List.of(hanging, failing, out -> out.counter("good_total", "Good.", 7)));
            for (int i = 0; i < 3; i++) {
                // On a busy machine, the good part may miss a scrape too.
                Conditions.until("only the good part is read", () -> {
                    String reply = get(portOf(second), "/metrics", "localhost");
                    return reply.contains("good_total{daemon=\"a\"} 7") && reply.contains("rondo_unread_parts 2");
                });
            }
            threads.acquire();
            assertEquals(0, threads.availablePermits(), "further threads");
        }
    }

    @Test
    void bucketsAreCumulativeAndIncludeTheirBound() throws IOException {
        LatencyHistogram times = new LatencyHistogram();
        times.add(Duration.ofSeconds(1).toNanos());
        times.add(Duration.ofDays(1).toNanos());
        parts.add("a", List.of(out -> out.histogram("t_seconds", "Times.", times)));
        assertReply(
                "/metrics",
                "[::1]",
                "le=\"0.3\"} 0",
                "le=\"1.0\"} 1",
                "le=\"+Inf\"} 2",
                "t_seconds_sum{daemon=\"a\"} 86401");
    }

    @Test
    void anUnhealthyDaemonSaysWhyAndIsStillLive() throws IOException {
        assertReply("/health", "balancer", "200 OK", "yes\n");
        parts.add("a", List.of(new Monitored() {
            @Override
            public void read(Readings out) {}

            @Override
            public Optional<String> problem() {
                return Optional.of("It rains.");
            }
        }));
        assertReply("/health", "balancer", " 503 ", "no\nIt rains.\n");
        assertReply("/health/live", "balancer", "200 OK");
        assertReply("/metrics", "127.0.0.1", "rondo_healthy 0");
    }

    @Test
    void withoutCertificatesMetricsStayOnThisMachine() throws IOException {
        assertReply("/metrics", "example.org", " 403 ");
        try (MonitoringServer open = listen("0.0.0.0", 0)) {
            assertTrue(open.url().startsWith("http://127.0.0.1:"));
        }
    }

    @Test
    void aTakenPortIsPassedOverUnlessItIsTheOnlyOne() {
        try (MonitoringServer second = listen("127.0.0.1", port, 0)) {
            assertNotEquals(server.url(), second.url());
        }
        assertTrue(assertThrows(RondoException.class, () -> listen("127.0.0.1", port))
                .getMessage()
                .contains("--metrics-port"));
    }
}
