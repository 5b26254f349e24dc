package io.rondo.formats.text;

import io.rondo.plan.bytes.ByteScan;
import java.util.Arrays;

/**
 * Makes the value of a short text once, for a column in which texts repeat. The values must be immutable.
 *
 * <p>A key is three words: the text, and its length in the last byte. A full cache is emptied if it has had as many
 * hits as misses, and else turns itself off for good. So does one to which mostly long texts come.
 */
public final class ValueCache {
    /** Makes a value, or null, from its text. */
    public interface Parser {
        Object parse(byte[] bytes, int start, int end);
    }

    private static final int KEY_WORDS = 3;

    /** How many bytes the array must have from the start of a text on. */
    public static final int KEY_BYTES = KEY_WORDS * Long.BYTES;

    private static final int LENGTH_SHIFT = Long.SIZE - Byte.SIZE;
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    /** Enough for the days of eleven years. */
    private static final int MAX_ENTRIES = 1 << 12;

    private static final int MAX_ENTRIES_OF_ALL_COLUMNS = 1 << 17;
    private static final int FIRST_ENTRIES = 16;

    /** With so few slots in use, the first that is tried nearly always decides. */
    private static final int SLOTS_PER_ENTRY = 8;

    /** By the length of a text, the masks that leave it of the three words. */
    private static final long[] MASKS = new long[KEY_BYTES * KEY_WORDS];

    static {
        Arrays.setAll(MASKS, i -> {
            int bytes = Math.max(0, i / KEY_WORDS - i % KEY_WORDS * Long.BYTES);
            return bytes >= Long.BYTES ? -1 : (1L << Byte.SIZE * bytes) - 1;
        });
    }

    private final Parser parser;
    private final int maxEntries;

    /** Open addressing: the number of an entry plus 1, or 0. Null once the cache is off. */
    private char[] slots;

    private long[] keys = {};
    private Object[] values = {};
    private int size;
    private long hits;
    private long tooLong;

    /** @param columns how many caches share the memory */
    public ValueCache(Parser parser, int columns) {
        this.parser = parser;
        int share = Integer.highestOneBit(MAX_ENTRIES_OF_ALL_COLUMNS / columns);
        maxEntries = Math.max(FIRST_ENTRIES, Math.min(MAX_ENTRIES, share));
        resize(FIRST_ENTRIES);
    }

    public Object get(byte[] bytes, int start, int end) {
        int length = end - start;
        char[] table = slots;
        if (table == null || length >= KEY_BYTES) {
            if (table != null && ++tooLong > hits + maxEntries) {
                turnOff();
            }
            return parser.parse(bytes, start, end);
        }
        int masks = length * KEY_WORDS;
        long first = ByteScan.word(bytes, start) & MASKS[masks];
        long second = ByteScan.word(bytes, start + Long.BYTES) & MASKS[masks + 1];
        long third = (ByteScan.word(bytes, start + 2 * Long.BYTES) & MASKS[masks + 2]) | (long) length << LENGTH_SHIFT;
        for (int slot = hash(first, second, third); ; slot++) {
            int entry = table[slot & table.length - 1] - 1;
            if (entry < 0) {
                return add(first, second, third, parser.parse(bytes, start, end));
            }
            int key = entry * KEY_WORDS;
            if ((keys[key] ^ first | keys[key + 1] ^ second | keys[key + 2] ^ third) == 0) {
                hits++;
                return values[entry];
            }
        }
    }

    /** Takes the highest bits of a product, since only those depend on all bytes. */
    private static int hash(long first, long second, long third) {
        long mixed = (first * GOLDEN_RATIO + second) * GOLDEN_RATIO + third;
        return (int) ((mixed ^ mixed >>> Integer.SIZE) * GOLDEN_RATIO >>> (Long.SIZE - Character.SIZE));
    }

    private Object add(long first, long second, long third, Object value) {
        if (size == maxEntries) {
            if (hits < size) {
                turnOff();
                return value;
            }
            Arrays.fill(slots, (char) 0);
            size = 0;
            hits = 0;
            tooLong = 0;
        } else if (size == values.length) {
            resize(2 * size);
        }
        keys[size * KEY_WORDS] = first;
        keys[size * KEY_WORDS + 1] = second;
        keys[size * KEY_WORDS + 2] = third;
        values[size] = value;
        link(size++);
        return value;
    }

    private void turnOff() {
        slots = null;
        keys = null;
        values = null;
    }

    boolean isOff() {
        return slots == null;
    }

    private void resize(int entries) {
        keys = Arrays.copyOf(keys, entries * KEY_WORDS);
        values = Arrays.copyOf(values, entries);
        slots = new char[entries * SLOTS_PER_ENTRY];
        for (int entry = 0; entry < size; entry++) {
            link(entry);
        }
    }

    private void link(int entry) {
        int key = entry * KEY_WORDS;
        int slot = hash(keys[key], keys[key + 1], keys[key + 2]);
        while (slots[slot & slots.length - 1] != 0) {
            slot++;
        }
        slots[slot & slots.length - 1] = (char) (entry + 1);
    }
}
