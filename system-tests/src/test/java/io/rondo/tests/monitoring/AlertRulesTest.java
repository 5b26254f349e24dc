package io.rondo.tests.monitoring;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.text.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Has promtool run the rules on made-up series. {@code AlertsTest} plants real troubles, and takes much longer. */
class AlertRulesTest {
    /** An alert, and the series that raise it and no other, in promtool's notation: 0+5 grows by five each 30 s. */
    private static final String CASES = """
            AllDown; up{job="rondo-zookeeper"} 0; rondo_leader 0; rondo_healthy 0
            AllDown; up{job="rondo-jobmaster",instance="a"} 0; up{job="rondo-jobmaster"} 0; rondo_healthy 0
            AllDown; up{job="rondo-storage"} 0
            ZooKeeperNoQuorum; rondo_zookeeper_serving 0; rondo_leader 0; rondo_healthy 0
            NoLeader; rondo_zookeeper_serving 1; rondo_leader 0; rondo_healthy 0
            StorageNodeLost; rondo_store_node_reporting 0; up{job="rondo-storage"} 0; up{job="rondo-storage",a="1"} 1
            StorageNodeLost; rondo_store_node_reporting 0; rondo_healthy{job="rondo-storage"} 0
            DaemonDown; rondo_store_node_reporting 1; up{job="rondo-storage"} 0; up{job="rondo-storage",a="1"} 1
            DaemonDown; up{job="rondo-worker"} 0
            DaemonUnhealthy; rondo_leader{instance="a"} 1; rondo_leader{instance="b"} 0; rondo_healthy 0
            DaemonHangs; rondo_unread_parts 1
            DiskFull; rondo_disk_free_bytes 1e9; rondo_disk_reserve_bytes 1e9; rondo_disk_size_bytes 1e12
            DiskAlmostFull; rondo_disk_free_bytes 9e9; rondo_disk_reserve_bytes 1e9; rondo_disk_size_bytes 1e12
            VolumeFailed; rondo_volumes_healthy_ratio 0.5
            RepairStuck; rondo_chunks_missing 3; rondo_repair_chunks_total 7
            ChunksDamaged; rondo_chunks_damaged 2; rondo_store_chunks_lost 0
            ChunksLost; rondo_chunks_damaged 2; rondo_store_chunks_lost 1
            NamespaceCopyLags; rondo_namespace_copy_lag_seconds 0+30; rondo_healthy 1
            NoLeader; rondo_namespace_copy_lag_seconds 0+30; rondo_leader 0
            ClockWrong; rondo_time_seconds{a="1"} 0+30; rondo_time_seconds{a="2"} 600+30; rondo_time_seconds 600+30
            PortFlooded; rondo_stranger_connections_total 0+900
            NoWorkers; rondo_slots{state="active"} 0; rondo_tasks_pending 5
            LeaderFlapping; rondo_elections_total 0+1
            JournalSlow; rondo_journal_append_seconds_sum 0+10; rondo_journal_append_seconds_count 0+10
            SnapshotsFail; rondo_journal_failed_snapshots_total 0+1; rondo_journal_snapshot_seconds_count 2
            JournalLost; rondo_store_journal_lost 1
            MemoryShort; jvm_gc_collection_seconds_sum{job="rondo-web"} 0+30
            CertificateExpires; rondo_certificate_expiry_timestamp_seconds 86400
            """;

    @Test
    @Tag("full")
    @Tag("smoke")
    void eachAlertFiresAloneForItsCause(@TempDir Path directory) throws Exception {
        Prometheus.assumeInstalled();
        Path rules = Prometheus.FILES.resolve("alerts.yml");
        Pattern.compile("alert: Rondo(\\w+)")
                .matcher(Files.readString(rules))
                .results()
                .forEach(alert -> assertTrue(CASES.contains(alert.group(1) + ";"), alert.group() + " has no case"));
        Path tests = Files.writeString(
                directory.resolve("tests.yml"),
                Json.of(Map.of(
                        "rule_files",
                        List.of(rules.toString()),
                        "tests",
                        CASES.lines().map(line -> test(line.split("; "))).toList())));
        Prometheus.promtool("", "test", "rules", tests.toString());
    }

    private static Map<String, Object> test(String... words) {
        List<Map<String, String>> series = Stream.of(words)
                .skip(1)
                .map(word -> word.split(" "))
                .map(pair -> Map.of("series", pair[0], "values", pair[1] + "x60"))
                .toList();
        Map<String, Object> once = Map.of("labels", "{alertname=\"Rondo" + words[0] + "\"}", "value", 1);
        Map<String, Object> check = Map.of(
                "expr",
                "count by (alertname) (ALERTS{alertstate=\"firing\"})",
                "eval_time",
                "25m",
                "exp_samples",
                List.of(once));
        return Map.of("interval", "30s", "input_series", series, "promql_expr_test", List.of(check));
    }
}
