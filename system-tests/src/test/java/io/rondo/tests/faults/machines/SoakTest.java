package io.rondo.tests.faults.machines;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.config.Settings;
import io.rondo.tests.faults.FaultsPage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Several clients submit jobs of different kinds and sizes for {@code -Drondo.soak.minutes=N}, while daemons are
 * killed, stopped, restarted and cut off at random, by {@code -Drondo.seed=N}. No job may be lost or committed twice,
 * and each must end as expected. The growth of the daemons' heaps, file descriptors and threads is written to the page.
 */
@Tag("faults")
class SoakTest {
    private static final int MINUTES = Integer.getInteger("rondo.soak.minutes", 30);
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final int CLIENTS = 3;
    private static final long SAMPLE_NANOS = TimeUnit.SECONDS.toNanos(30);

    @TempDir
    Path directory;

    private final SoakLedger ledger = new SoakLedger();
    private final ProcessMetrics metrics = new ProcessMetrics();

    @Test
    void noJobIsLostAndNoneIsCommittedTwice() throws Exception {
        System.out.println("seed " + SEED);
        List<SoakJob> kinds = SoakJob.all(directory.resolve("inputs"));
        Settings settings = Settings.of(Map.of(
                "rondo.session-timeout", "4s",
                "rondo.worker-timeout", "6s",
                "rondo.dead-after", "20s",
                "rondo.slots", "2",
                "rondo.task-heap", "192m",
                "rondo.chunk-size", "256k",
                "rondo.keep-jobs", "40"));
        try (MachineRoom room = MachineRoom.open(directory.resolve("cluster"), settings)) {
            SoakJob.putInputs(directory.resolve("inputs"), room.remote.store());
            long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(MINUTES);
            List<SoakClient> clients = new ArrayList<>();
            List<Thread> threads = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                SoakClient client = new SoakClient(
                        room,
                        directory.resolve("files"),
                        kinds,
                        ledger,
                        new Random(SEED + i),
                        "client" + i,
                        () -> System.nanoTime() > end);
                clients.add(client);
                threads.add(new Thread(client, "client-" + i));
            }
            threads.forEach(Thread::start);
            Chaos chaos = new Chaos(room, new Random(SEED));
            injectFault(room, chaos, end);
            for (Thread thread : threads) {
                thread.join();
            }
            for (SoakClient client : clients) {
                client.checkPublishedOutputs();
            }
            FaultsPage.publish(
                    "soak",
                    String.format(Locale.ROOT, "%d minutes, %,d jobs", MINUTES, ledger.submitted()),
                    String.format(
                            Locale.ROOT,
                            "%d lost, %d committed twice, %d otherwise wrong",
                            ledger.lost(),
                            ledger.committedTwice(),
                            ledger.wrong().size() - ledger.lost() - ledger.committedTwice()),
                    report(room, chaos));
        }
        assertEquals(List.of(), ledger.wrong());
        assertTrue(ledger.looks() > 0);
    }

    private void injectFault(MachineRoom room, Chaos chaos, long end) throws IOException {
        long sampled = System.nanoTime() - SAMPLE_NANOS;
        while (System.nanoTime() < end) {
            if (System.nanoTime() - sampled >= SAMPLE_NANOS) {
                for (String name : Chaos.spared()) {
                    metrics.sample(name, room.cluster().processes().get(name).pid());
                }
                sampled = System.nanoTime();
                System.out.println(
                        ledger.submitted() + " jobs, " + ledger.wrong().size() + " things wrong");
            }
            chaos.injectFault();
        }
    }

    private String report(MachineRoom room, Chaos chaos) {
        StringBuilder text = new StringBuilder();
        text.append(String.format(
                Locale.ROOT,
                """
                # Mixed jobs under random faults

                %d masters, %d storage nodes, %d workers and %d ZooKeeper servers run as processes, %s,
                with a session timeout of 4 s. %d clients submit jobs back to back and send some submissions twice. Outputs are
                compared with those of a single-threaded run, continuously (%,d checks) and again at the end.

                | Job | Submitted | Succeeded | Failed as intended | Killed as intended |
                |---|---|---|---|---|
                """,
                MachineRoom.MASTERS,
                MachineRoom.NODES,
                MachineRoom.WORKERS,
                MachineRoom.ZOOKEEPERS,
                room.hasNetworks() ? "each in its own network namespace" : "on one address",
                CLIENTS,
                ledger.looks()));
        int[] sums = new int[4];
        ledger.rows().forEach((kind, row) -> {
            int[] numbers = {row.submitted, row.succeeded, row.failedAsTold, row.killedAsTold};
            for (int i = 0; i < sums.length; i++) {
                sums[i] += numbers[i];
            }
            text.append(line(kind, numbers));
        });
        text.append(line("total", sums)).append("\n| Fault | Count |\n|---|---|\n");
        chaos.faultCounts()
                .forEach((what, times) -> text.append("| ")
                        .append(what)
                        .append(" | ")
                        .append(times)
                        .append(" |\n"));
        text.append("""

                The daemons below were paused and partitioned like the others, but never killed. Figures are means over the first
                and the last third of the run; the heap is in MiB after a collection. A master grows when it becomes the leader.

                | Daemon | Heap, first | Heap, last | Descriptors, first | Descriptors, last | Threads, first | Threads, last |
                |---|---|---|---|---|---|---|
                """).append(metrics.rows());
        return text.toString();
    }

    private static String line(String kind, int[] numbers) {
        return String.format(
                Locale.ROOT, "| %s | %d | %d | %d | %d |%n", kind, numbers[0], numbers[1], numbers[2], numbers[3]);
    }
}
