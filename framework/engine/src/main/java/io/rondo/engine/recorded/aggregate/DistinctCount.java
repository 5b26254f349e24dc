package io.rondo.engine.recorded.aggregate;

import com.dynatrace.hash4j.distinctcount.HyperLogLog;
import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Counts different values by their hashes. It keeps up to 256 hashes in an array, so that small groups take little
 * memory. Beyond that it uses a HyperLogLog sketch (Flajolet et al., 2007). The result does not depend on the order of
 * the merges.
 */
final class DistinctCount implements Accumulator {
    private static final int MAX_HASHES = 256;
    /**
     * The sketch has 2^12 registers in 3 KiB, more than the hashes ever take. So the length of an encoding tells which
     * of the two it holds.
     */
    private static final int PRECISION = 12;

    private static final int SKETCH_BYTES = 3 << 10;

    private static final Hasher64 HASHER = Hashing.komihash5_0();

    /** Sorted; empty if there is a sketch. */
    private long[] hashes = {};

    private HyperLogLog sketch;

    static DistinctCount of(ByteOutput value) {
        DistinctCount one = new DistinctCount();
        one.hashes = new long[] {HASHER.hashBytesToLong(value.bytes, 0, value.position)};
        return one;
    }

    DistinctCount merge(DistinctCount other) {
        if (other.sketch != null) {
            sketch().add(other.sketch);
        }
        for (long hash : other.hashes) {
            add(hash);
        }
        return this;
    }

    private void add(long hash) {
        int place = -Arrays.binarySearch(hashes, hash) - 1;
        if (place < 0) {
            return;
        }
        if (sketch != null || hashes.length == MAX_HASHES) {
            sketch().add(hash);
        } else {
            hashes = Arrays.copyOf(hashes, hashes.length + 1);
            System.arraycopy(hashes, place, hashes, place + 1, hashes.length - 1 - place);
            hashes[place] = hash;
        }
    }

    private HyperLogLog sketch() {
        if (sketch == null) {
            sketch = HyperLogLog.create(PRECISION);
            Arrays.stream(hashes).forEach(sketch::add);
            hashes = new long[0];
        }
        return sketch;
    }

    @Override
    public boolean knowsMemory() {
        return true;
    }

    @Override
    public long memory() {
        return OVERHEAD + (sketch == null ? (long) Long.BYTES * hashes.length : OVERHEAD + SKETCH_BYTES);
    }

    long estimate() {
        return sketch == null ? hashes.length : Math.round(sketch.getDistinctCountEstimate());
    }

    void write(ByteOutput out) {
        byte[] bytes = sketch == null ? new byte[hashes.length * Long.BYTES] : sketch.getState();
        ByteBuffer.wrap(bytes).asLongBuffer().put(hashes);
        out.write(bytes, 0, bytes.length);
    }

    static DistinctCount read(ByteInput in) {
        byte[] bytes = Arrays.copyOfRange(in.bytes, in.position, in.limit);
        DistinctCount count = new DistinctCount();
        if (bytes.length > MAX_HASHES * Long.BYTES) {
            count.sketch = HyperLogLog.wrap(bytes);
        } else {
            count.hashes = new long[bytes.length / Long.BYTES];
            ByteBuffer.wrap(bytes).asLongBuffer().get(count.hashes);
        }
        return count;
    }
}
