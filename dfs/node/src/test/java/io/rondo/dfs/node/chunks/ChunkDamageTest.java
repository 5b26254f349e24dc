package io.rondo.dfs.node.chunks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.base.transfer.BulkSink;
import io.rondo.dfs.chunk.ChunkFile;
import io.rondo.dfs.model.ChunkId;
import io.rondo.testing.disk.MemoryDisk;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Any damage to a chunk's file is noticed by readers and by the scrubber, and the file is moved to the quarantine. */
class ChunkDamageTest {
    private static final ChunkId ID = new ChunkId("f12", 3, -7, 77);
    private static final Path ROOT = Path.of("/data");
    private static final Path FILE =
            ROOT.resolve("chunks").resolve(ChunkPaths.directoryOfSlot(77)).resolve(ChunkPaths.of(ID));
    private static final int SMALL = 300;

    private final MemoryDisk disk = new MemoryDisk();
    private final ChunkStore store = ChunkStore.open(List.of(ROOT), 0, disk, true);
    private byte[] content;
    private byte[] stored;
    private int damages;

    private void put(int length) throws IOException {
        content = new byte[length];
        new Random(length).nextBytes(content);
        BulkSink sink = store.put(ID, () -> {});
        sink.accept(ByteBuffer.wrap(content));
        sink.finish();
        stored = disk.readAll(FILE);
    }

    private void assertNoticed(byte[] damaged, String what) throws IOException {
        disk.overwrite(FILE, damaged);
        assertThrows(ChunkFile.CorruptChunk.class, () -> store.read(ID, 0, content.length), what);
        assertFalse(disk.exists(FILE), what);
        assertTrue(store.damaged() > 0, "kept in the quarantine");
        RondoException missing = assertThrows(RondoException.class, () -> store.read(ID, 0, 1), what);
        assertEquals("no-such-chunk", missing.code());
        disk.overwrite(FILE, damaged);
        assertThrows(ChunkFile.CorruptChunk.class, () -> store.verify(ID), what);
        disk.overwrite(FILE, damaged);
        assertThrows(IOException.class, this::sent, what);
        damages++;
    }

    @Test
    void aDamagedFileStaysUntilThereIsAGoodReplica() throws IOException {
        put(SMALL);
        assertNoticed(Arrays.copyOf(stored, stored.length - 1), "cut");
        store.cleanQuarantine();
        store.cleanQuarantine();
        assertEquals(1, store.damaged());
        disk.overwrite(FILE, Arrays.copyOf(stored, stored.length - 1));
        store.cleanQuarantine();
        assertEquals(1, store.damaged(), "the new replica is damaged too");
        put(SMALL);
        store.cleanQuarantine();
        assertEquals(0, store.damaged());
    }

    @Test
    void aScanOfTheDirectoriesNoticesAFileThatWasCut() throws IOException {
        put(SMALL);
        assertFalse(store.recount());
        disk.overwrite(FILE, Arrays.copyOf(stored, 10));
        assertTrue(store.recount());
        assertEquals(List.of(0L, 0L, 1L), List.of(store.chunks(), store.bytes(), store.damaged()));
    }

    @Test
    void aDamagedFileIsDeletedWithItsChunk() throws IOException {
        put(SMALL);
        assertNoticed(Arrays.copyOf(stored, stored.length - 1), "cut");
        store.delete(List.of(ID));
        assertEquals(0, store.damaged());
    }

    /** Sends the whole chunk and returns the received bytes. */
    private byte[] sent() throws IOException {
        try (InputStream in = store.toSend(ID, 0, content.length, () -> {}).open()) {
            return in.readAllBytes();
        }
    }

    private void assertUndamaged() throws IOException {
        disk.overwrite(FILE, stored);
        byte[] read = new byte[content.length];
        store.read(ID, 0, read.length).get(read);
        assertArrayEquals(content, read);
        assertArrayEquals(content, sent());
        System.out.println(damages + " damages, all noticed");
    }

    /** A node with an earlier version must not quarantine chunks that it cannot read. */
    @Test
    void aChunkOfALaterVersionIsRefusedAndKept() throws IOException {
        put(SMALL);
        int tail = SMALL;
        ByteBuffer later = ByteBuffer.wrap(stored.clone());
        int version = later.capacity() - 32 + 7;
        later.put(version, (byte) (later.get(version) + 1));
        CRC32C sum = new CRC32C();
        sum.update(later.array(), tail, later.capacity() - tail - Integer.BYTES);
        later.putInt(later.capacity() - Integer.BYTES, (int) sum.getValue());
        disk.overwrite(FILE, later.array());
        RondoException refused = assertThrows(RondoException.class, () -> store.read(ID, 0, 1));
        assertEquals("wrong-version", refused.code());
        assertThrows(RondoException.class, () -> store.verify(ID));
        assertTrue(disk.exists(FILE));
        assertEquals(0, store.damaged());
    }

    @Test
    @Tag("full")
    void everyChangedBit() throws IOException {
        put(SMALL);
        for (int bit = 0; bit < stored.length * Byte.SIZE; bit++) {
            byte[] damaged = stored.clone();
            damaged[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
            assertNoticed(damaged, "bit " + bit);
        }
        assertEquals(stored.length * Byte.SIZE, damages);
        assertUndamaged();
    }

    @Test
    void truncatedAndExtendedFiles() throws IOException {
        put(SMALL);
        for (int length = 0; length < stored.length; length++) {
            assertNoticed(Arrays.copyOf(stored, length), "cut to " + length);
            assertNoticed(Arrays.copyOf(Arrays.copyOf(stored, length), stored.length), "zeros from " + length);
        }
        Random random = new Random(3);
        for (int more = 1; more <= 2 * SMALL; more++) {
            assertNoticed(Arrays.copyOf(stored, stored.length + more), more + " zeros appended");
            byte[] longer = Arrays.copyOf(stored, stored.length + more);
            for (int i = stored.length; i < longer.length; i++) {
                longer[i] = (byte) random.nextInt();
            }
            assertNoticed(longer, more + " bytes appended");
        }
        byte[] doubled = Arrays.copyOf(stored, 2 * stored.length);
        System.arraycopy(stored, 0, doubled, stored.length, stored.length);
        assertNoticed(doubled, "the file twice");
        assertUndamaged();
    }

    @Test
    void swappedRepeatedAndZeroBlocks() throws IOException {
        put(3 * ChunkFile.BLOCK + SMALL);
        for (int from = 0; from < 3; from++) {
            for (int to = 0; to < 3; to++) {
                byte[] damaged = stored.clone();
                if (from == to) {
                    Arrays.fill(damaged, from * ChunkFile.BLOCK, (from + 1) * ChunkFile.BLOCK, (byte) 0);
                } else {
                    System.arraycopy(stored, from * ChunkFile.BLOCK, damaged, to * ChunkFile.BLOCK, ChunkFile.BLOCK);
                }
                assertNoticed(damaged, "block " + from + " in place of " + to);
                System.arraycopy(stored, to * ChunkFile.BLOCK, damaged, from * ChunkFile.BLOCK, ChunkFile.BLOCK);
                if (from < to) {
                    assertNoticed(damaged, "blocks " + from + " and " + to + " swapped");
                }
            }
        }
        assertUndamaged();
    }

    @Test
    void filesOfOtherChunks() throws IOException {
        put(SMALL);
        ChunkId[] others = {
            new ChunkId("f12", 4, -7, 77), new ChunkId("f13", 3, -7, 77), new ChunkId("f12", 3, -8, 77),
        };
        for (ChunkId other : others) {
            BulkSink sink = store.put(other, () -> {});
            sink.accept(ByteBuffer.wrap(content));
            sink.finish();
            assertNoticed(disk.readAll(FILE.resolveSibling(ChunkPaths.of(other))), "the file of " + other);
        }
        assertUndamaged();
    }
}
