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
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Several clients submit small jobs and large sorts, and write files, for {@code -Drondo.soak.minutes=N}, while daemons
 * are killed, stopped, restarted and cut off at random, by {@code -Drondo.seed=N}. No job may be lost or committed twice,
 * and each must end as expected. Each acknowledged file must be whole. The daemons' heaps, file descriptors and threads
 * must stay level; they and the latencies are written to the page.
 */
@Tag("faults")
class SoakTest {
    private static final int MINUTES = Integer.getInteger("rondo.soak.minutes", 20);
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final int CLIENTS = 3;
    private static final int WRITERS = 2;
    private static final long SAMPLE_NANOS = TimeUnit.SECONDS.toNanos(30);

    @TempDir
    Path directory;

    private final SoakLedger ledger = new SoakLedger();
    private final ProcessMetrics metrics = new ProcessMetrics();

    /** As of {@link System#nanoTime}. It is set before the clients' threads start. */
    private long end;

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
            BooleanSupplier over = () -> System.nanoTime() > end;
            var sorts = new SoakSorts(room, ledger, over);
            end = System.nanoTime() + TimeUnit.MINUTES.toNanos(MINUTES);
            List<SoakClient> clients = new ArrayList<>();
            List<Thread> threads = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                SoakClient client = new SoakClient(
                        room, directory.resolve("files"), kinds, ledger, new Random(SEED + i), "client" + i, over);
                clients.add(client);
                threads.add(new Thread(client, "client-" + i));
            }
            List<SoakFiles> writers = new ArrayList<>();
            for (int i = 0; i < WRITERS; i++) {
                writers.add(new SoakFiles(room.remote.store(), "/files/" + i, ledger, new Random(SEED - i), over));
                threads.add(new Thread(writers.get(i), "writer-" + i));
            }
            threads.add(new Thread(sorts, "sorts"));
            threads.forEach(Thread::start);
            Chaos chaos = new Chaos(room, new Random(SEED));
            injectFault(room, chaos);
            for (Thread thread : threads) {
                thread.join();
            }
            for (SoakClient client : clients) {
                client.checkPublishedOutputs();
            }
            writers.forEach(SoakFiles::checkAll);
            FaultsPage.publish(
                    "soak",
                    String.format(
                            Locale.ROOT,
                            "%d minutes, %,d jobs, %,d files",
                            MINUTES,
                            ledger.submitted(),
                            ledger.count(SoakLedger.FILE)),
                    String.format(
                            Locale.ROOT,
                            "%d lost, %d committed twice, %d otherwise wrong",
                            ledger.lost(),
                            ledger.committedTwice(),
                            ledger.wrong().size() - ledger.lost() - ledger.committedTwice()),
                    report(room, chaos));
        }
        assertEquals(List.of(), ledger.wrong());
        assertTrue(ledger.looks() > 0 && ledger.count(SoakLedger.FILE) > 0 && ledger.count(SoakLedger.LARGE_SORT) > 0);
        assertEquals(List.of(), metrics.grown());
    }

    private void injectFault(MachineRoom room, Chaos chaos) throws IOException {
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
                compared with those of a single-threaded run, continuously (%,d checks) and again at the end. Another client sorts
                100 MB again and again. %d clients write, read, list and delete files of up to 600 kB; %,d writes were not acknowledged.

                | Job | Submitted | Succeeded | Failed as intended | Killed as intended |
                |---|---|---|---|---|
                """,
                MachineRoom.MASTERS,
                MachineRoom.NODES,
                MachineRoom.WORKERS,
                MachineRoom.ZOOKEEPERS,
                room.hasNetworks() ? "each in its own network namespace" : "on one address",
                CLIENTS,
                ledger.looks(),
                WRITERS,
                ledger.failedWrites()));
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

                The daemons below were paused and partitioned like the others, but never killed. Figures are means over the second
                and the last quarter of the run; the heap is in MiB after a collection. A master grows when it becomes the leader.

                | Daemon | Heap, second | Heap, last | Descriptors, second | Descriptors, last | Threads, second | Threads, last |
                |---|---|---|---|---|---|---|
                """).append(metrics.rows());
        text.append("\n| Median latency in ms | Second quarter | Last quarter |\n|---|---|---|\n");
        long quarter = TimeUnit.MINUTES.toNanos(MINUTES) / 4;
        for (String work : List.of(SoakLedger.FILE, SoakLedger.SMALL_JOB, SoakLedger.LARGE_SORT)) {
            text.append(String.format(
                    Locale.ROOT,
                    "| %s | %,d | %,d |%n",
                    work,
                    ledger.medianMillis(work, end - 3 * quarter, end - 2 * quarter),
                    ledger.medianMillis(work, end - quarter, end)));
        }
        return text.toString();
    }

    private static String line(String kind, int[] numbers) {
        return String.format(
                Locale.ROOT, "| %s | %d | %d | %d | %d |%n", kind, numbers[0], numbers[1], numbers[2], numbers[3]);
    }
}
