package io.rondo.tests.faults.machines;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.authority.Authority;
import io.rondo.authority.Holder;
import io.rondo.base.config.Settings;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.text.Json;
import io.rondo.tests.faults.FaultsPage;
import io.rondo.tests.monitoring.Prometheus;
import io.rondo.tests.security.Flood;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prometheus scrapes a cluster under the soak's load, with the configuration and rules as they are shipped, while one
 * trouble after the other is planted and mended. It needs the superuser, Prometheus and libfaketime.
 */
@Tag("faults")
class AlertsTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final int CLIENTS = Integer.getInteger("rondo.clients", 3);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** Alerts that fire, and those with a longer delay that have been pending for 80 s: they would fire later. */
    private static final String RAISED = "ALERTS{alertstate='firing'} or (time() - ALERTS_FOR_STATE > 80)";

    @TempDir
    Path directory;

    private final SoakLedger ledger = new SoakLedger();
    private final StringBuilder rows = new StringBuilder();
    private final LongSummaryStatistics secondsToFire = new LongSummaryStatistics();
    private final Set<String> unexpected = new TreeSet<>();
    private MachineRoom room;
    private Prometheus prometheus;
    private volatile boolean over;

    @Test
    void eachTroubleRaisesItsAlertAndNoOther() throws Exception {
        Prometheus.assumeInstalled();
        System.out.println("seed " + SEED);
        setClock("+0");
        Settings settings = Settings.of(Map.of(
                "rondo.session-timeout",
                "15s",
                "rondo.worker-timeout",
                "30s",
                "rondo.dead-after",
                "60s",
                "rondo.disk-reserve",
                "64m",
                "rondo.slots",
                "2",
                "rondo.task-heap",
                "192m",
                "rondo.chunk-size",
                "256k"));
        try (Closer closer = new Closer()) {
            room = closer.add(MachineRoom.open(
                    directory.resolve("cluster"),
                    settings,
                    machines -> new TroubledMachines(machines, disk(), directory.resolve("clock"))));
            assertTrue(room.hasNetworks(), "this test needs network namespaces");
            prometheus = closer.add(startPrometheus());
            MachineRoom.WAIT.until(
                    "all daemons are scraped",
                    () -> prometheus.isReady()
                            && prometheus.finds("sum(rondo_healthy) == "
                                    + room.cluster().processes().size()));
            long allScraped = System.nanoTime(); // the first scrape loads classes, and may time out on a busy machine
            List<Thread> clients = startClients();
            closer.add(() -> over = true);

            watch("", "count_over_time(up[5m]) > 12");
            assertEquals(
                    List.of(),
                    Prometheus.dashboardQueries().stream()
                            .filter(query -> !prometheus.finds(query))
                            .toList());
            plantAll();
            over = true;
            for (Thread client : clients) {
                client.join();
            }
            assertEquals(
                    Set.of(instance("storage-0")),
                    prometheus.labels("min_over_time(up[" + secondsSince(allScraped) + "s]) == 0", "instance"),
                    "only the killed daemon misses a scrape");
        }
        assertEquals(Set.of(), unexpected);
        assertEquals(List.of(), ledger.wrong());
        report();
    }

    private void plantAll() throws Exception {
        plant(
                "a stranger floods a master's ports for requests and for metrics",
                "RondoPortFlooded",
                "instance",
                instance("master-0"),
                this::flood);
        plant(
                "a worker's clock is set ten minutes ahead",
                "RondoClockWrong",
                "instance",
                instance(TroubledMachines.WITH_CLOCK),
                () -> {
                    setClock("+10m");
                    watch("RondoClockWrong", "rondo_clock_offset_seconds > 590 < 610");
                    return () -> setClock("+0");
                });
        assertTrue(Files.readString(directory.resolve("cluster/logs/" + TroubledMachines.WITH_CLOCK + ".log"))
                .contains(" s ahead of that of "));
        plant(
                "a storage node's disk is filled to the last byte",
                "RondoDiskFull",
                "instance",
                instance(TroubledMachines.WITH_DISK),
                this::fillDisk);
        plant(
                "a storage node is killed",
                "RondoStorageNodeLost",
                "host",
                room.cluster().storageAddress(0).host(),
                () -> {
                    room.kill("storage-0");
                    return room::mend;
                });
        plant("all masters are cut off from ZooKeeper", "RondoNoLeader", "role", "jobmaster", () -> {
            room.separate(MachineRoom.masters(), MachineRoom.zooKeepers());
            return room::mend;
        });
    }

    /**
     * @param culprit the only value that the alert may have for the label
     * @param trouble plants the trouble, and returns what mends it
     */
    private void plant(String what, String alert, String label, String culprit, Callable<AutoCloseable> trouble)
            throws Exception {
        String selector = "{alertname='" + alert + "'}";
        long planted = System.nanoTime();
        long fired;
        try (Closer mend = new Closer()) {
            mend.add(trouble.call());
            watch(alert, "ALERTS" + selector + " and ALERTS{alertstate='firing'}");
            fired = secondsSince(planted);
            watch(alert, "time() - ALERTS_FOR_STATE" + selector + " > 100");
            assertEquals(Set.of(culprit), prometheus.labels("ALERTS" + selector, label));
        }
        long mended = System.nanoTime();
        watch(alert, "absent(ALERTS) and on () min(rondo_healthy) == 1");
        String row =
                String.format(Locale.ROOT, "| %s | %s | %d s | %d s |%n", what, alert, fired, secondsSince(mended));
        System.out.print(row);
        rows.append(row);
        secondsToFire.accept(fired);
    }

    /** Waits until a query has a result, and notes each alert meanwhile but the expected one. */
    private void watch(String expected, String query) {
        long begun = System.nanoTime();
        do {
            assertTrue(
                    secondsSince(begun) < TIMEOUT.toSeconds(),
                    () -> query + ", but there are " + prometheus.labels("ALERTS", "alertname"));
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            prometheus.labels(RAISED, "alertname").stream()
                    .filter(alert -> !alert.equals(expected))
                    .forEach(alert -> unexpected.add(alert + " before " + query));
        } while (!prometheus.finds(query));
    }

    private static long secondsSince(long nanos) {
        return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - nanos);
    }

    private void setClock(String offset) throws IOException {
        Files.move(
                Files.writeString(directory.resolve("clock.new"), offset + "\n"),
                directory.resolve("clock"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    private Path disk() {
        return directory.resolve("cluster").resolve(TroubledMachines.WITH_DISK);
    }

    private AutoCloseable fillDisk() throws IOException {
        long pid = room.cluster().processes().get(TroubledMachines.WITH_DISK).pid();
        Path filler = Path.of("/proc/" + pid + "/root" + disk(), "filler");
        byte[] zeros = new byte[1 << 20];
        try (OutputStream out = Files.newOutputStream(filler)) {
            assertThrows(IOException.class, () -> {
                for (int megabytes = 0; megabytes <= 1024; megabytes++) {
                    out.write(zeros);
                }
            });
        }
        return () -> Files.delete(filler);
    }

    /** The stranger has another address than Prometheus and the clients, as on a real network. */
    private AutoCloseable flood() throws IOException {
        Process flood = new ProcessBuilder(room.command(
                        "stranger",
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-Drondo.flood-burst=100",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Flood.class.getName(),
                                room.cluster().addresses().split(",", -1)[0],
                                instance("master-0"))))
                .start();
        return flood::destroy;
    }

    private String instance(String daemon) {
        return room.cluster().metrics(daemon).getAuthority();
    }

    /** Does what the head of prometheus.yml says. */
    private Prometheus startPrometheus() throws Exception {
        Path home = Files.createDirectory(directory.resolve("prometheus"));
        try (Authority authority = Authority.open(room.cluster().authority())) {
            Files.createSymbolicLink(
                    home.resolve("secrets"), authority.renew(Holder.person("prometheus"), Authority.DEFAULT_LIFETIME));
        }
        Files.copy(
                Authority.bundle(room.cluster().authority(), "master-0").resolve("zookeeper-authority.pem"),
                home.resolve("secrets/zookeeper-authority.pem"));
        Map<String, List<String>> byPort = Map.of(
                "7400",
                MachineRoom.masters(),
                "7410",
                MachineRoom.nodes(),
                "7420",
                MachineRoom.workers(),
                "7430",
                MachineRoom.zooKeepers(),
                "7440",
                List.of());
        return new Prometheus(
                home,
                Pattern.compile("\\[\"a:(\\d+).*]")
                        .matcher(Files.readString(Prometheus.FILES.resolve("prometheus.yml")))
                        .replaceAll(targets -> Json.of(byPort.get(targets.group(1)).stream()
                                .map(this::instance)
                                .toList())));
    }

    private List<Thread> startClients() throws Exception {
        List<SoakJob> kinds = SoakJob.all(directory.resolve("inputs"));
        SoakJob.putInputs(directory.resolve("inputs"), room.remote.store());
        List<Thread> clients = IntStream.range(0, CLIENTS)
                .mapToObj(i -> new SoakClient(
                        room,
                        directory.resolve("files"),
                        kinds,
                        ledger,
                        new Random(SEED + i),
                        "client" + i,
                        () -> over))
                .map(new DaemonThreads("client")::newThread)
                .toList();
        clients.forEach(Thread::start);
        return clients;
    }

    private void report() throws IOException {
        String report = String.format(
                Locale.ROOT,
                """
                # Alerts under real faults

                Prometheus runs with the shipped configuration and rules. It scrapes three masters, three storage nodes, two
                workers and three ZooKeeper servers, each with certificates and its own network namespace, while clients submit
                jobs. The test fails if any other alert fires or is pending for 80 s, if an alert names the wrong daemon, or if a
                live daemon misses a scrape. It needs root, `prometheus` and `libfaketime`.

                | Fault | Alert | Fired after | Cleared after the repair |
                |---|---|---|---|
                %s
                Clients: %d. All %d jobs ended as expected, and all %d dashboard queries returned data.
                """,
                rows,
                CLIENTS,
                ledger.submitted(),
                Prometheus.dashboardQueries().size());
        FaultsPage.publish(
                "alerts",
                secondsToFire.getCount() + " faults",
                "only the right alert fires, within " + secondsToFire.getMax() + " s",
                report);
    }
}
