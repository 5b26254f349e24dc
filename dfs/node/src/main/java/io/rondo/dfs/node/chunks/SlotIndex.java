package io.rondo.dfs.node.chunks;

import io.rondo.dfs.chunk.ChunkFile;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.placement.SlotTable;
import io.rondo.dfs.protocol.SlotDigest;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/** Counts chunks and bytes by slot. Does not keep the chunks' names in memory. Thread-safe. */
final class SlotIndex {
    private final int[] counts = new int[SlotTable.SLOTS];
    private final long[] hashes = new long[SlotTable.SLOTS];
    private final long[] bytes = new long[SlotTable.SLOTS];

    synchronized void add(ChunkId id, long fileBytes) {
        counts[id.slot()]++;
        hashes[id.slot()] ^= ChunkFile.nameHash(id);
        bytes[id.slot()] += fileBytes;
    }

    synchronized void remove(ChunkId id, long fileBytes) {
        counts[id.slot()]--;
        hashes[id.slot()] ^= ChunkFile.nameHash(id);
        bytes[id.slot()] -= fileBytes;
    }

    synchronized Map<Integer, SlotDigest> digests() {
        Map<Integer, SlotDigest> digests = new HashMap<>();
        for (int slot = 0; slot < counts.length; slot++) {
            if (counts[slot] > 0) {
                digests.put(slot, new SlotDigest(counts[slot], hashes[slot]));
            }
        }
        return digests;
    }

    /** Whether these slots count exactly the given chunks, whose values are the sizes of their files. */
    synchronized boolean matches(IntStream slots, Map<ChunkId, Long> files) {
        long count = 0;
        long hash = 0;
        long size = 0;
        for (int slot : slots.toArray()) {
            count += counts[slot];
            hash ^= hashes[slot];
            size += bytes[slot];
        }
        for (Map.Entry<ChunkId, Long> file : files.entrySet()) {
            hash ^= ChunkFile.nameHash(file.getKey());
            size -= file.getValue();
        }
        return count == files.size() && hash == 0 && size == 0;
    }

    /** Counts the given chunks in place of those that the slots had. */
    synchronized void replace(IntStream slots, Map<ChunkId, Long> files) {
        forget(slots);
        files.forEach(this::add);
    }

    /** Resets the counts of slots whose chunks are lost. */
    synchronized void forget(IntStream slots) {
        slots.forEach(slot -> {
            counts[slot] = 0;
            hashes[slot] = 0;
            bytes[slot] = 0;
        });
    }

    synchronized long chunks() {
        return Arrays.stream(counts).asLongStream().sum();
    }

    synchronized long bytes() {
        return Arrays.stream(bytes).sum();
    }
}
