package io.rondo.jobmaster.client.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rondo.base.text.ControlCharacters;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A key that has many of a task's records. It travels in the task's counters, as values under fixed names: names with its text
 * would differ from task to task, and a job with too many names fails. Like all {@link ShuffleCounters}, these are
 * no part of a job's totals.
 *
 * @param text as it is shown, without control characters; empty if the key has no text
 * @param records an estimate
 */
public record FrequentKey(String text, long records, Use use) {
    /** The most bytes of the text, in UTF-8. */
    public static final int MAX_BYTES = 64;

    private static final String PREFIX = ShuffleCounters.PREFIX + "key-";
    private static final String RECORDS = PREFIX + "records";
    private static final String TEXT = PREFIX + "text-";
    private static final String USE = PREFIX + "of-";

    /** What the task does with its keys. */
    public enum Use {
        GROUPS,
        JOIN,
        SORT,
        WINDOW
    }

    /** Empty unless the counters of a task have a key. A job's own code can report any counters. */
    public static Optional<FrequentKey> in(Map<String, Long> counters) {
        for (Use use : Use.values()) {
            if (counters.containsKey(USE + use)) {
                return Optional.of(new FrequentKey(textIn(counters), counters.getOrDefault(RECORDS, 0L), use));
            }
        }
        return Optional.empty();
    }

    private static String textIn(Map<String, Long> counters) {
        ByteBuffer bytes = ByteBuffer.allocate(MAX_BYTES);
        while (bytes.hasRemaining()) {
            bytes.putLong(counters.getOrDefault(TEXT + bytes.position(), 0L));
        }
        return ControlCharacters.escaped(new String(bytes.array(), UTF_8).replace("\0", ""));
    }

    /** Whether a counter is a part of a key, and means nothing alone or in a sum. */
    public static boolean isPart(String counter) {
        return counter.startsWith(PREFIX);
    }

    /** Ten at most. */
    public Map<String, Long> counters() {
        Map<String, Long> counters = new HashMap<>(Map.of(RECORDS, records, USE + use, 1L));
        byte[] encoded = text.getBytes(UTF_8);
        ByteBuffer bytes = ByteBuffer.allocate(MAX_BYTES).put(encoded, 0, Math.min(encoded.length, MAX_BYTES));
        for (int at = 0; at < bytes.position(); at += Long.BYTES) {
            counters.put(TEXT + at, bytes.getLong(at));
        }
        return counters;
    }
}
