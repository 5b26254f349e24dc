package io.rondo.tests.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.rondo.base.net.ReservedPorts;
import io.rondo.tests.faults.TestSources;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** A real Prometheus with the files of {@code distribution/deploy/monitoring}. */
public final class Prometheus implements AutoCloseable {
    public static final Path FILES = TestSources.root().resolve("distribution/deploy/monitoring");

    private final Process process;
    private final String address;

    /** @param directory for its data; paths in the configuration are relative to it */
    public Prometheus(Path directory, String configuration) throws IOException {
        Files.copy(FILES.resolve("alerts.yml"), directory.resolve("alerts.yml"));
        Files.writeString(directory.resolve("prometheus.yml"), configuration);
        address = "127.0.0.1:" + ReservedPorts.next();
        process = new ProcessBuilder(
                        "prometheus",
                        "--config.file=prometheus.yml",
                        "--storage.tsdb.path=data",
                        "--web.listen-address=" + address)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
    }

    /** Skips the test if Prometheus is not installed, unless {@code RONDO_NEEDS_PROMETHEUS} is set. */
    public static void assumeInstalled() {
        Assumptions.assumeTrue(
                System.getenv("RONDO_NEEDS_PROMETHEUS") != null
                        || Stream.of("prometheus", "promtool")
                                .allMatch(program -> Stream.of(
                                                System.getenv("PATH").split(":"))
                                        .anyMatch(bin -> Files.isExecutable(Path.of(bin, program)))),
                "Prometheus is not installed: apt-get install prometheus");
    }

    /** Fails unless promtool succeeds. */
    static void promtool(String input, String... arguments) throws IOException, InterruptedException {
        Process tool = new ProcessBuilder(Stream.concat(Stream.of("promtool"), Stream.of(arguments))
                        .toList())
                .directory(FILES.toFile())
                .redirectErrorStream(true)
                .start();
        try (OutputStream in = tool.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        }
        String printed = new String(tool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, tool.waitFor(), printed);
    }

    static String get(String url) throws IOException {
        try (InputStream in = URI.create(url).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    public boolean isReady() {
        try {
            return !get("http://" + address + "/-/ready").isEmpty();
        } catch (IOException e) {
            return false;
        }
    }

    /** The values of a label in the result of a query; empty if it has no series. */
    public Set<String> labels(String query, String label) {
        try {
            Set<String> values = new TreeSet<>();
            new ObjectMapper()
                    .readTree(get("http://" + address + "/api/v1/query?query="
                            + URLEncoder.encode(query, StandardCharsets.UTF_8)))
                    .at("/data/result")
                    .forEach(series ->
                            values.add(series.path("metric").path(label).asText()));
            return values;
        } catch (IOException e) {
            throw new UncheckedIOException(query, e);
        }
    }

    public boolean finds(String query) {
        return !labels(query, "").isEmpty();
    }

    /** The dashboard's queries, with values for Grafana's variables. */
    public static List<String> dashboardQueries() throws IOException {
        return new ObjectMapper()
                .readTree(FILES.resolve("dashboard.json").toFile()).findValuesAsText("expr").stream()
                        .map(query -> query.replace("$cluster", "rondo").replace("$__rate_interval", "1m"))
                        .toList();
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
