package io.rondo.engine.data.shuffle;

import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** Cuts a sample of keys into the ranges of a total order. */
public final class KeyRanges {
    private KeyRanges() {}

    /**
     * An encoded key, or its beginning.
     *
     * @param weight the number of records that it stands for
     */
    public record Sample(byte[] key, double weight) {}

    /**
     * The upper bounds (exclusive) of all ranges but the last, ascending. There are fewer if the sample has few
     * distinct keys, and none only if it is empty or there is one range.
     */
    public static List<byte[]> boundaries(List<Sample> samples, int ranges) {
        List<Sample> sorted = new ArrayList<>(samples);
        sorted.sort(Comparator.comparing(Sample::key, Arrays::compareUnsigned));
        double share = sorted.stream().mapToDouble(Sample::weight).sum() / ranges;
        List<byte[]> bounds = new ArrayList<>();
        double before = 0;
        for (int i = 1; i < sorted.size() && bounds.size() < ranges - 1; i++) {
            before += sorted.get(i - 1).weight;
            int common = Arrays.mismatch(sorted.get(i - 1).key, sorted.get(i).key);
            if (common >= 0 && before >= share * (bounds.size() + 1)) {
                bounds.add(Arrays.copyOf(sorted.get(i).key, common + 1));
            }
        }
        if (bounds.isEmpty() && ranges > 1 && !sorted.isEmpty()) {
            bounds.add(sorted.get(sorted.size() - 1).key);
        }
        return bounds;
    }

    /** Encodes each boundary by what it does not share with the one before. */
    public static byte[] encode(List<byte[]> boundaries) {
        ByteOutput out = new ByteOutput(256);
        byte[] last = {};
        for (byte[] bound : boundaries) {
            int shared = Math.max(0, Arrays.mismatch(last, bound));
            out.writeLength(shared);
            out.writeLength(bound.length);
            out.write(bound, shared, bound.length - shared);
            last = bound;
        }
        return Arrays.copyOf(out.bytes, out.position);
    }

    /** Reads what {@link #encode} wrote. */
    public static List<byte[]> decode(byte[] encoded) {
        List<byte[]> bounds = new ArrayList<>();
        byte[] bound = {};
        for (ByteInput in = new ByteInput().reset(encoded, 0, encoded.length); in.remaining() > 0; ) {
            int shared = in.readLength();
            bound = Arrays.copyOf(bound, in.readLength());
            System.arraycopy(encoded, in.position, bound, shared, bound.length - shared);
            in.position += bound.length - shared;
            bounds.add(bound);
        }
        return bounds;
    }
}
