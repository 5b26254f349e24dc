package io.rondo.tests.faults.machines;

import io.rondo.dfs.client.FileStore;
import io.rondo.examples.TeraGen;
import io.rondo.examples.TeraSort;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** A client that sorts 100 MB again and again, and checks their order and their digest. */
final class SoakSorts implements Runnable {
    static final int ROWS = 1_000_000;
    private static final int KEY_CHARACTERS = 10;
    private static final int REDUCERS = 2;
    private static final long SPLIT_BYTES = 16 << 20;
    private static final String INPUT = "/in/many-rows";

    private final MachineRoom room;
    private final SoakLedger ledger;
    private final BooleanSupplier over;
    private final OutputDigest expected;

    /** Writes the input, which must happen before the faults begin. */
    SoakSorts(MachineRoom room, SoakLedger ledger, BooleanSupplier over) {
        this.room = room;
        this.ledger = ledger;
        this.over = over;
        JobStatus made = end(TeraGen.class, Integer.toString(ROWS), "rondo:" + INPUT);
        expected = OutputDigest.of(parts(INPUT));
        if (expected.lines() != ROWS) {
            throw new AssertionError(made + " has written " + expected);
        }
    }

    @Override
    public void run() {
        for (int number = 0; !over.getAsBoolean(); number++) {
            try {
                sort("/sorted/" + number);
            } catch (RuntimeException e) {
                ledger.wrong("the large sort " + number + " broke: " + e);
            }
        }
    }

    private void sort(String output) {
        long start = System.nanoTime();
        ledger.submitted(SoakLedger.LARGE_SORT);
        JobStatus end = end(TeraSort.class, "rondo:" + INPUT, "rondo:" + output);
        if (end.state() != JobState.SUCCEEDED) {
            ledger.wrong("the large sort " + end.job() + " ended as " + end.state() + ": " + end.failure());
            return;
        }
        ledger.took(SoakLedger.LARGE_SORT, start);
        ledger.succeeded(SoakLedger.LARGE_SORT);
        Map<String, String> parts = parts(output);
        List<String> keys = parts.values().stream()
                .flatMap(String::lines)
                .map(row -> row.substring(0, KEY_CHARACTERS))
                .toList();
        if (!OutputDigest.of(parts).equals(expected)
                || !keys.equals(keys.stream().sorted().toList())) {
            ledger.wrong(output + " does not hold the input's rows in order");
        }
        SoakClient.answered(() -> room.remote.store().delete(output, true));
    }

    private JobStatus end(Class<?> program, String... arguments) {
        JobSubmission submission =
                SoakClient.answered(() -> room.prepare(program, REDUCERS, SPLIT_BYTES, List.of(arguments)));
        String job = SoakClient.answered(() -> room.jobs.submit(submission));
        return SoakClient.answered(() -> room.jobs.await(job, status -> {}));
    }

    private Map<String, String> parts(String directory) {
        FileStore store = room.remote.store();
        Map<String, String> parts = new TreeMap<>();
        for (var file : SoakClient.answered(() -> store.list(directory))) {
            if (file.path().contains("/part-")) {
                byte[] bytes = SoakClient.answered(() -> store.readAll(file.path()));
                parts.put(file.path(), new String(bytes, StandardCharsets.ISO_8859_1));
            }
        }
        return parts;
    }
}
