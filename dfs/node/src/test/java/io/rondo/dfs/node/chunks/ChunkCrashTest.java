package io.rondo.dfs.node.chunks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.disk.DiskOperations;
import io.rondo.base.error.RondoException;
import io.rondo.base.transfer.BulkSink;
import io.rondo.dfs.chunk.ChunkFile;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.protocol.ChunkRequest;
import io.rondo.testing.disk.CrashSimulation;
import io.rondo.testing.disk.DiskFaults;
import io.rondo.testing.disk.FaultyDisk;
import io.rondo.testing.disk.MemoryDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Simulates a loss of power at every moment of a chunk store's work, with every disk state that POSIX allows.
 * Afterwards acknowledged chunks must be there, others completely or not at all, and durably deleted ones must stay
 * deleted.
 */
@Tag("full")
class ChunkCrashTest {
    private static final Path ROOT = Path.of("/srv/rondo/storage");
    private static final ChunkId ONE = new ChunkId("i1", 0, 11, 77);
    private static final ChunkId NEIGHBOUR = new ChunkId("i1", 1, 12, 78); // in the same directory as ONE
    private static final ChunkId ELSEWHERE = new ChunkId("i2", 0, 13, 7_000);
    private static final int SMALL = 100;
    private static final int TWO_PAGES = 5_000;

    private final Map<ChunkId, byte[]> contents = new HashMap<>();
    private final Set<ChunkId> acknowledged = new HashSet<>();
    private final Set<ChunkId> deleted = new HashSet<>();
    private final Set<ChunkId> damaged = new HashSet<>();
    private CrashSimulation simulation = new CrashSimulation(this::recover);

    private byte[] content(ChunkId id, int length) {
        return contents.computeIfAbsent(id, any -> {
            byte[] bytes = new byte[length];
            new Random(id.nonce()).nextBytes(bytes);
            return bytes;
        });
    }

    private static ChunkStore open(DiskOperations disk) {
        return ChunkStore.open(List.of(ROOT), 0, disk, true);
    }

    private void recover(MemoryDisk left) throws IOException {
        ChunkStore store = open(left);
        assertEquals("", store.failures());
        List<ChunkId> found = store.list(owner -> true);
        assertEquals(found.size(), store.chunks());
        assertTrue(found.containsAll(acknowledged), () -> "lost: " + acknowledged + " of which are left " + found);
        for (ChunkId id : found) {
            assertFalse(deleted.contains(id), () -> id + " came back");
            try {
                byte[] expected = contents.get(id);
                byte[] read = new byte[expected.length];
                store.read(id, 0, expected.length).get(read);
                assertArrayEquals(expected, read);
            } catch (ChunkFile.CorruptChunk e) {
                assertTrue(damaged.contains(id), () -> "damaged: " + id);
            }
        }
        assertEquals(List.of(), left.list(ROOT.resolve("incoming")), "half-written files are removed");
        ChunkId next = new ChunkId("i9", 0, 19, 77);
        sink(store, next, SMALL).finish();
        assertEquals(SMALL, store.verify(next).length(), "the store accepts further chunks");
    }

    private BulkSink sink(ChunkStore store, ChunkId id, int length) throws IOException {
        BulkSink sink = store.put(id, () -> {});
        byte[] bytes = content(id, length);
        int half = length / 2;
        sink.accept(ByteBuffer.wrap(bytes, 0, half));
        sink.accept(ByteBuffer.wrap(bytes, half, length - half));
        return sink;
    }

    private void finish(BulkSink sink, ChunkId id) throws IOException {
        sink.finish();
        damaged.remove(id);
        acknowledged.add(id);
        simulation.promise();
    }

    private void put(ChunkStore store, ChunkId id, int length) throws IOException {
        finish(sink(store, id, length), id);
    }

    private void delete(ChunkStore store, ChunkId id) throws IOException {
        acknowledged.remove(id);
        simulation.promise();
        store.delete(List.of(id));
    }

    private void forceDeletions(ChunkStore store, ChunkId... ids) throws IOException {
        store.forceDeletions();
        deleted.addAll(List.of(ids));
        simulation.promise();
    }

    private void report(String what) {
        System.out.println(what + ": " + simulation.states() + " crash states, 0 acknowledged bytes lost");
        assertTrue(simulation.states() > 0);
    }

    @Test
    void chunksAreStored() throws IOException {
        simulation.through(disk -> {
            ChunkStore store = open(disk);
            put(store, ONE, TWO_PAGES);
            put(store, NEIGHBOUR, SMALL);
            put(store, ELSEWHERE, 0);
        });
        report("puts");
    }

    @Test
    void severalChunksAreStoredByOneWrite() throws IOException {
        ChunkId second = new ChunkId("i2", 0, 14, ONE.slot());
        ChunkRequest.PutSeveral both = new ChunkRequest.PutSeveral(
                List.of(new ChunkRequest.Part(ONE, SMALL), new ChunkRequest.Part(second, SMALL)), 1);
        simulation.through(disk -> {
            BulkSink sink = open(disk).put(both, id -> () -> {});
            sink.accept(ByteBuffer.allocate(2 * SMALL)
                    .put(content(ONE, SMALL))
                    .put(content(second, SMALL))
                    .flip());
            sink.finish();
            acknowledged.addAll(List.of(ONE, second));
            simulation.promise();
        });
        report("puts of several");
    }

    @Test
    void theSameChunkIsStoredSeveralTimes() throws IOException {
        simulation.through(disk -> {
            ChunkStore store = open(disk);
            BulkSink first = sink(store, ONE, SMALL);
            BulkSink second = sink(store, ONE, SMALL);
            finish(second, ONE);
            finish(first, ONE);
            put(store, ONE, SMALL);
        });
        report("second puts");
    }

    @Test
    void writesAreAborted() throws IOException {
        simulation.through(disk -> {
            ChunkStore store = open(disk);
            put(store, ONE, SMALL);
            sink(store, NEIGHBOUR, SMALL).abort();
            sink(store, ELSEWHERE, SMALL); // never finished
            open(disk);
        });
        report("writes that break off");
    }

    @Test
    void deletions() throws IOException {
        simulation.through(disk -> {
            ChunkStore store = open(disk);
            put(store, ONE, SMALL);
            put(store, NEIGHBOUR, SMALL);
            put(store, ELSEWHERE, SMALL);
            delete(store, ONE);
            forceDeletions(store, ONE);
            delete(store, NEIGHBOUR);
            delete(store, ELSEWHERE);
            forceDeletions(store, NEIGHBOUR, ELSEWHERE);
        });
        report("deletions");
    }

    @Test
    void aDamagedChunkIsQuarantinedAndStoredAgain() throws IOException {
        simulation.through(disk -> {
            ChunkStore store = open(disk);
            put(store, ONE, SMALL);
            put(store, NEIGHBOUR, SMALL);
            acknowledged.remove(ONE);
            damaged.add(ONE);
            simulation.promise();
            Path directory = ROOT.resolve("chunks").resolve(ChunkPaths.directoryOfSlot(ONE.slot()));
            Path file = directory.resolve(ChunkPaths.of(ONE));
            byte[] stored = disk.readAll(file);
            stored[12] ^= 8;
            disk.overwrite(file, stored);
            assertThrows(ChunkFile.CorruptChunk.class, () -> store.verify(ONE));
            put(store, ONE, SMALL);
            delete(store, ONE);
            forceDeletions(store, ONE);
        });
        report("quarantine");
    }

    /** A killed process may leave changes unforced. The next one must not take them for durable. */
    @Test
    void aProcessIsKilledAndTheNextOneLosesPower() throws IOException {
        long states = 0;
        boolean killed = true;
        for (int steps = 0; killed; steps++) {
            contents.clear();
            acknowledged.clear();
            deleted.clear();
            simulation = new CrashSimulation(this::recover);
            killed = simulation.killedAfter(steps, disk -> {
                ChunkStore store = open(disk);
                put(store, ONE, SMALL);
                put(store, NEIGHBOUR, SMALL);
                delete(store, ONE);
            });
            simulation.through(disk -> {
                ChunkStore store = open(disk);
                delete(store, ONE);
                put(store, NEIGHBOUR, SMALL);
                put(store, ELSEWHERE, SMALL);
            });
            states += simulation.states();
        }
        System.out.println("killed before: " + states + " crash states, 0 acknowledged bytes lost");
    }

    /** Writes are split, and each change of the disk fails in turn; then the power is lost. */
    @Test
    void anyOneChangeOfTheDiskFails() throws IOException {
        long states = 0;
        for (String message : List.of(DiskFaults.BROKEN, DiskFaults.FULL)) {
            for (int number = 0; number < 40; number++) {
                int failing = number;
                contents.clear();
                acknowledged.clear();
                deleted.clear();
                simulation = new CrashSimulation(this::recover);
                simulation.killedAfter(Integer.MAX_VALUE, disk -> {
                    DiskFaults faults = new DiskFaults();
                    ChunkStore store = open(new FaultyDisk(disk, faults));
                    faults.writeAtMost(41);
                    faults.failChange(failing, message);
                    for (ChunkId id : List.of(ONE, NEIGHBOUR, ELSEWHERE)) {
                        try {
                            put(store, id, SMALL);
                        } catch (IOException | RondoException e) {
                            faults.heal();
                        }
                    }
                });
                simulation.through(disk -> {}); // the power is lost
                states += simulation.states();
            }
        }
        System.out.println("failing disks: " + states + " crash states, 0 acknowledged bytes lost");
    }
}
