package io.rondo.testing.graph;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A record of a random program. */
record Row(String key, long value) {
    /** A number below 1,000 that depends on both arguments and their order. Null counts as a number of its own. */
    static long mix(Long left, Long right) {
        return Math.floorMod(31 * (left == null ? 501 : left) + 7 * (right == null ? 777 : right) + 1, 1_000L);
    }

    static long sum(Iterable<Long> values) {
        long sum = 0;
        for (long value : values) {
            sum += value;
        }
        return sum;
    }

    /** A number that depends on the values and their order. */
    static long chain(Iterable<Long> values) {
        long chain = 0;
        for (long value : values) {
            chain = mix(chain, value);
        }
        return chain;
    }

    /** The ascending values of each key. */
    static Map<String, List<Long>> groups(List<Row> rows) {
        Map<String, List<Long>> groups = new TreeMap<>();
        rows.forEach(
                row -> groups.computeIfAbsent(row.key, key -> new ArrayList<>()).add(row.value));
        groups.values().forEach(Collections::sort);
        return groups;
    }
}
