package io.rondo.engine.data.shuffle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyRangesTest {
    private static KeyRanges.Sample sample(String key, double weight) {
        return new KeyRanges.Sample(key.getBytes(StandardCharsets.UTF_8), weight);
    }

    private static List<String> boundaries(int ranges, KeyRanges.Sample... samples) {
        return KeyRanges.decode(KeyRanges.encode(KeyRanges.boundaries(List.of(samples), ranges))).stream()
                .map(bound -> new String(bound, StandardCharsets.UTF_8))
                .toList();
    }

    @Test
    void rangesHaveEqualWeightsAndShortBoundaries() {
        assertEquals(
                List.of("be", "bu"),
                boundaries(3, sample("bull", 2), sample("bat", 2), sample("bear", 1), sample("bee", 1)));
    }

    @Test
    void aSampleOfOneKeyStillGivesABoundarySoThatKeysAreNotHashed() {
        assertEquals(List.of(""), boundaries(4, sample("", 1), sample("", 1)));
    }
}
