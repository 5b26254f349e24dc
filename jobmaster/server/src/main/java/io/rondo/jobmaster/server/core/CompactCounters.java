package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.ShuffleCounters;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A task's counters as an immutable sorted map. Thousands of tasks share one list of names. */
final class CompactCounters extends AbstractMap<String, Long> {
    static final CompactCounters NONE = new CompactCounters(List.of(), new long[0]);

    /** The most different names that a job's tasks may have. The master keeps the sums, and writes them to snapshots. */
    static final int MAX_NAMES = 1_000;

    /** Bounds the sums of journals in which tasks had more names. */
    private static final int MAX_SUMS = 2 * MAX_NAMES;

    private static final int MAX_VALUE_BYTES = 10;

    private final List<String> names;

    /** Zigzag varints, since most values are small and a job may have a million tasks. */
    private final byte[] packed;

    /** @param names sorted; shared, so never changed */
    CompactCounters(List<String> names, long[] values) {
        this(names, pack(values));
    }

    private CompactCounters(List<String> names, byte[] packed) {
        this.names = names;
        this.packed = packed;
    }

    private static byte[] pack(long[] values) {
        byte[] bytes = new byte[MAX_VALUE_BYTES * values.length];
        int at = 0;
        for (long value : values) {
            long rest = (value << 1) ^ (value >> 63);
            for (; (rest >>> 7) != 0; rest >>>= 7) {
                bytes[at++] = (byte) (rest | 0x80);
            }
            bytes[at++] = (byte) rest;
        }
        return Arrays.copyOf(bytes, at);
    }

    private long[] unpack() {
        long[] values = new long[names.size()];
        int at = 0;
        for (int i = 0; i < values.length; i++) {
            long zigzag = 0;
            int shift = 0;
            do {
                zigzag |= (packed[at] & 0x7FL) << shift;
                shift += 7;
            } while (packed[at++] < 0);
            values[i] = (zigzag >>> 1) ^ -(zigzag & 1);
        }
        return values;
    }

    /** The memory that the values take. */
    int valueBytes() {
        return packed.length;
    }

    static CompactCounters of(Map<String, Long> counters) {
        if (counters instanceof CompactCounters compact) {
            return compact;
        }
        if (counters.isEmpty()) {
            return NONE;
        }
        TreeMap<String, Long> sorted = new TreeMap<>(counters);
        return new CompactCounters(
                List.copyOf(sorted.keySet()),
                sorted.values().stream().mapToLong(Long::longValue).toArray());
    }

    List<String> names() {
        return names;
    }

    /** The same counters with an equal list of names, which is shared. */
    CompactCounters named(List<String> same) {
        return new CompactCounters(same, packed);
    }

    /** The values in the order of their names. */
    List<Long> inOrder() {
        return Arrays.stream(unpack()).boxed().toList();
    }

    /** Whether there would be too many different names with those of another task. The few that name skew fail no job. */
    boolean tooManyWith(Map<String, Long> others) {
        return names.size() + others.size() > MAX_NAMES
                && Stream.concat(keySet().stream(), others.keySet().stream())
                                .distinct()
                                .filter(name -> !ShuffleCounters.isOfSkew(name))
                                .count()
                        > MAX_NAMES;
    }

    /** Adds other counters, or subtracts them if {@code sign} is -1. */
    CompactCounters plus(Map<String, Long> others, int sign) {
        if (others.isEmpty()) {
            return this;
        }
        if (others instanceof CompactCounters compact && compact.names.equals(names)) {
            long[] sums = unpack();
            long[] more = compact.unpack();
            for (int i = 0; i < sums.length; i++) {
                sums[i] += sign * more[i];
            }
            return new CompactCounters(names, sums);
        }
        TreeMap<String, Long> sums = new TreeMap<>(this);
        others.forEach((name, value) -> {
            if (sums.size() < MAX_SUMS || sums.containsKey(name)) {
                sums.merge(name, sign * value, Long::sum);
            }
        });
        return of(sums);
    }

    @Override
    public int size() {
        return names.size();
    }

    @Override
    public boolean containsKey(Object name) {
        return name instanceof String text && Collections.binarySearch(names, text) >= 0;
    }

    @Override
    public Long get(Object name) {
        int index = name instanceof String text ? Collections.binarySearch(names, text) : -1;
        return index < 0 ? null : (Long) unpack()[index];
    }

    @Override
    public Set<Entry<String, Long>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return names.size();
            }

            @Override
            public Iterator<Entry<String, Long>> iterator() {
                return new Entries();
            }
        };
    }

    private final class Entries implements Iterator<Entry<String, Long>> {
        private final long[] values = unpack();
        private int next;

        @Override
        public boolean hasNext() {
            return next < values.length;
        }

        @Override
        public Entry<String, Long> next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            return new SimpleImmutableEntry<>(names.get(next), values[next++]);
        }
    }
}
