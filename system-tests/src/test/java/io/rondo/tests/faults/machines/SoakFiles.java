package io.rondo.tests.faults.machines;

import io.rondo.base.error.RondoException;
import io.rondo.dfs.client.FileStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** A client of the store that writes, reads, lists and deletes files, and checks each one that was acknowledged. */
final class SoakFiles implements Runnable {
    private static final int KEPT_FILES = 200;
    private static final int MAX_BYTES = 600_000;
    private static final long PAUSE_NANOS = 200_000_000;

    private final FileStore store;
    private final String directory;
    private final SoakLedger ledger;
    private final Random random;
    private final BooleanSupplier over;

    /** Each file is named after the seed of its bytes. */
    private final List<Long> acknowledged = new ArrayList<>();

    SoakFiles(FileStore store, String directory, SoakLedger ledger, Random random, BooleanSupplier over) {
        this.store = store;
        this.directory = directory;
        this.ledger = ledger;
        this.random = random;
        this.over = over;
    }

    @Override
    public void run() {
        while (!over.getAsBoolean()) {
            try {
                write(random.nextLong(Long.MAX_VALUE));
                if (!acknowledged.isEmpty()) {
                    check(acknowledged.get(random.nextInt(acknowledged.size())));
                }
                if (acknowledged.size() > KEPT_FILES) {
                    long oldest = acknowledged.removeFirst();
                    check(oldest);
                    SoakClient.answered(() -> store.delete(path(oldest), false));
                    checkListing();
                }
            } catch (RuntimeException e) {
                ledger.wrong(directory + " broke: " + e);
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private void write(long seed) {
        byte[] bytes = bytesOf(seed);
        long start = System.nanoTime();
        try (FileStore.StoreOutput out = store.create(path(seed), false)) {
            out.write(bytes, 0, bytes.length);
        } catch (IOException | RondoException e) {
            ledger.notAcknowledged();
            SoakClient.answered(() -> store.delete(path(seed), false));
            return;
        }
        ledger.took(SoakLedger.FILE, start);
        acknowledged.add(seed);
    }

    /** Checks after the last fault that the files that were not deleted are whole. */
    void checkAll() {
        acknowledged.forEach(this::check);
        checkListing();
    }

    private void check(long seed) {
        if (!Arrays.equals(bytesOf(seed), SoakClient.answered(() -> store.readAll(path(seed))))) {
            ledger.wrong(path(seed) + " is not what was written");
        }
    }

    private void checkListing() {
        int listed = SoakClient.answered(() -> store.list(directory)).size();
        if (listed != acknowledged.size()) {
            ledger.wrong(directory + " lists " + listed + " files in place of " + acknowledged.size());
        }
    }

    private String path(long seed) {
        return directory + "/" + seed;
    }

    private static byte[] bytesOf(long seed) {
        var source = new Random(seed);
        byte[] bytes = new byte[source.nextInt(source.nextBoolean() ? MAX_BYTES : MAX_BYTES / 100)];
        source.nextBytes(bytes);
        return bytes;
    }
}
