package io.rondo.jobmaster.client.protocol;

import io.rondo.base.wire.Since;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The inputs of a stage as sets of bits. Any join of a chain may be a broadcast, so each stage may read all earlier ones, and lists would
 * grow with the square of the chain's length.
 *
 * <p>An element stands for up to 48 stages of one kind. Its low bits are a stage's number, and the bits above them say which stages of that
 * kind, counted from there, belong to the set.
 */
@Since(9)
public record PackedInputs(List<Long> reads, List<Long> awaits) {
    private static final int NUMBER_BITS = 12;
    private static final int STAGES = 48;
    private static final int KINDS = StageKind.values().length;

    /** An element takes about as many bytes as this many listed stages. */
    private static final int LISTED_PER_ELEMENT = 4;

    static List<Long> pack(List<Integer> stages) {
        Map<Integer, Long> elements = new TreeMap<>();
        for (int stage : stages) {
            int place = stage / KINDS % STAGES;
            int first = stage - place * KINDS;
            elements.merge(first, first | 1L << (NUMBER_BITS + place), (one, other) -> one | other);
        }
        return List.copyOf(elements.values());
    }

    static List<Integer> unpack(List<Long> elements) {
        List<Integer> stages = new ArrayList<>();
        for (long element : elements) {
            int first = (int) element & ((1 << NUMBER_BITS) - 1);
            for (long bits = element >>> NUMBER_BITS; bits != 0; bits &= bits - 1) {
                stages.add(first + KINDS * Long.numberOfTrailingZeros(bits));
            }
        }
        return stages.stream().sorted().toList();
    }

    boolean isShorterThan(int listed) {
        return LISTED_PER_ELEMENT * (reads.size() + awaits.size()) < listed;
    }
}
