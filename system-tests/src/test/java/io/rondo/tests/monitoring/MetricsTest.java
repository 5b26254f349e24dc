package io.rondo.tests.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.command.monitoring.MonitoredParts;
import io.rondo.command.monitoring.MonitoringServer;
import io.rondo.examples.WordCount;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.TestJobFailed;
import io.rondo.tests.faults.CountJob;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The metrics of a minicluster on which one job has succeeded and one has failed. */
class MetricsTest {
    private static final String INPUT = "one two two\nfail\n";
    private static String metrics;

    @BeforeAll
    static void scrape(@TempDir Path directory) throws Exception {
        try (MiniCluster cluster = MiniCluster.start(MiniClusterSettings.small().with(2, 2, 1));
                MonitoredParts parts = new MonitoredParts(Duration.ofMinutes(1));
                MonitoringServer server = new MonitoringServer("127.0.0.1", List.of(0), Optional.empty(), parts)) {
            cluster.monitored().forEach(parts::add);
            String input =
                    Files.writeString(directory.resolve("in"), INPUT).toUri().toString();
            cluster.run(WordCount.class, 2, input, "rondo:/out");
            assertThrows(TestJobFailed.class, () -> cluster.run(CountJob.class, 1, input, "rondo:/a", "rondo:/b"));
            metrics = Prometheus.get(server.url() + "/metrics");
        }
    }

    /** The sum over the series of a metric that have a label with this value. */
    private static double sum(String name, String value) {
        return metrics.lines()
                .filter(line -> line.matches(name + "[{ ].*") && line.contains(value))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .reduce(Double::sum)
                .orElseThrow();
    }

    private static Set<String> names(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void theyTellWhatHappened() {
        assertEquals(1, sum("rondo_healthy", ""));
        assertEquals(0, sum("rondo_unread_parts", ""));
        assertEquals(1, sum("rondo_jobs_ended_total", "succeeded"));
        assertEquals(1, sum("rondo_jobs_ended_total", "failed"));
        assertEquals(2 * INPUT.length(), sum("rondo_input_bytes_total", "")); // the second job fails in its reduce
        assertEquals(4, sum("rondo_input_records_total", ""));
        assertEquals(3, sum("rondo_output_records_total", ""));
        assertEquals(2, sum("rondo_attempt_seconds_count", "reduce"));
        assertTrue(sum("rondo_attempts_total", "failed") > 0);
        assertTrue(sum("rondo_shuffle_written_bytes_total", "") > 0);
        assertTrue(sum("rondo_shuffle_read_bytes_total", "") > 0);
        assertTrue(sum("rondo_chunk_transferred_bytes_total", "write") > 0);
        assertTrue(sum("rondo_namespace_requests_total", "Publish") > 0);
        assertTrue(sum("rondo_journal_append_seconds_count", "jobmaster") > 0);
    }

    @Test
    void onlyLeadersTellOfTheWholeCluster() {
        assertEquals(2, sum("rondo_leader", ""));
        assertEquals(1, sum("rondo_workers", ""));
        assertEquals(2, sum("rondo_store_nodes", ""));
    }

    @Test
    void promtoolFindsNoFault() throws Exception {
        Prometheus.assumeInstalled();
        Prometheus.promtool(metrics, "check", "metrics");
        Prometheus.promtool("", "check", "rules", "alerts.yml");
        Prometheus.promtool("", "check", "config", "--syntax-only", "prometheus.yml", "prometheus-minicluster.yml");
    }

    @Test
    void rulesAndDashboardUseOnlyMetricsThatExist() throws IOException {
        Set<String> unknown = names(
                "\\b(rondo|jvm|process)_\\w+",
                Files.readString(Prometheus.FILES.resolve("alerts.yml")) + Prometheus.dashboardQueries());
        unknown.removeAll(names("(?m)^\\w+", metrics));
        assertEquals(Set.of("rondo_certificate_expiry_timestamp_seconds"), unknown); // SecureClusterTest sees that one
    }
}
