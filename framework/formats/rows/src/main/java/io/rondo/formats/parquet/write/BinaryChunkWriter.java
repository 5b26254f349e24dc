package io.rondo.formats.parquet.write;

import io.rondo.engine.data.batch.Column;
import io.rondo.formats.file.RefusedRow;
import io.rondo.formats.file.ValueText;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ScalarType;
import io.rondo.plan.bytes.ByteOutput;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * A column of text, bytes or long decimals. Values are looked up in the dictionary as they come, by a String, so that a
 * text is encoded only once. In plain form a value is its length in four bytes, and then its bytes.
 */
final class BinaryChunkWriter extends ChunkWriter {
    private static final VarHandle PREFIXES = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    /** The objects of an entry of {@link #idsByKey}, without the characters. */
    private static final int ENTRY_MEMORY = 100;

    private static final int RECENT_BITS = 8;
    private static final int GOLDEN_RATIO = 0x9E3779B9;

    private final ScalarType type;
    private final boolean text;
    private final int fixedBytes;
    /** The open page's values, unless it has their ids. */
    private final ByteOutput plain = new ByteOutput(64);

    /** Bytes have one character each in a key. */
    private Map<String, Integer> idsByKey = new HashMap<>();
    /** The dictionary in plain form. */
    private ByteOutput entries = new ByteOutput(64);
    /** Where each entry begins. */
    private int[] starts = new int[16];

    /** A cache in front of the map, since readers give a repeated text as one object. */
    private final Object[] recentKeys = new Object[1 << RECENT_BITS];

    private final int[] recentIds = new int[1 << RECENT_BITS];

    BinaryChunkWriter(Leaf leaf, PageCompressor compressor) {
        super(leaf, compressor);
        type = leaf.type();
        fixedBytes = leaf.field().fixedBytes();
        text = fixedBytes == 0 && (type.kind() == ScalarType.Kind.STRING || type.kind() == ScalarType.Kind.FORMATTED);
    }

    @Override
    void add(Column column, int[] rows, int from, int to) {
        boolean mayBeRecent = usesDictionary() && type.kind() == ScalarType.Kind.STRING;
        for (int i = from; i < to; i++) {
            if (mayBeRecent) {
                i = addRecent(column.objects, rows, i, to);
                if (i == to) {
                    return;
                }
            }
            Object value = column.get(rows[i], Character.class);
            if (value == null) {
                addNull(0, 0);
                continue;
            }
            try {
                addValue(value);
            } catch (RuntimeException e) {
                throw new RefusedRow(i, e);
            }
        }
    }

    /** Adds texts while they are the very objects that came a short while ago. Returns where it stopped. */
    private int addRecent(Object[] objects, int[] rows, int from, int to) {
        int end = Math.min(to, from + ids.length - values);
        int i = from;
        while (i < end && objects[rows[i]] instanceof String key) {
            int slot = recentSlot(key);
            if (recentKeys[slot] != key) {
                break;
            }
            ids[values + i - from] = recentIds[slot];
            i++;
        }
        values += i - from;
        return i;
    }

    private static int recentSlot(String key) {
        return key.hashCode() * GOLDEN_RATIO >>> (Integer.SIZE - RECENT_BITS);
    }

    @Override
    void addValue(Object value) {
        if (!usesDictionary()) {
            append(value, plain);
        } else {
            String key = text ? ScalarType.format(value) : new String(bytes(value), StandardCharsets.ISO_8859_1);
            Integer id = idsByKey.get(key);
            if (values == ids.length) {
                ids = Arrays.copyOf(ids, 2 * values + 16);
            }
            ids[values] = id != null ? id : addEntry(key, value);
            recentKeys[recentSlot(key)] = key;
            recentIds[recentSlot(key)] = ids[values];
        }
        values++;
    }

    private byte[] bytes(Object value) {
        if (value instanceof UUID uuid) {
            return ByteBuffer.allocate(fixedBytes)
                    .putLong(uuid.getMostSignificantBits())
                    .putLong(uuid.getLeastSignificantBits())
                    .array();
        } else if (type.kind() == ScalarType.Kind.BYTES) {
            return (byte[]) value;
        }
        byte[] shortest = type.unscaled(value).toByteArray();
        if (shortest.length >= fixedBytes) {
            return shortest;
        }
        byte[] padded = new byte[fixedBytes];
        Arrays.fill(padded, (byte) (shortest[0] < 0 ? -1 : 0));
        System.arraycopy(shortest, 0, padded, fixedBytes - shortest.length, shortest.length);
        return padded;
    }

    private void append(Object value, ByteOutput out) {
        int start = beginSized(out);
        if (text) {
            ValueText.writeUnicode(ScalarType.format(value), out);
        } else {
            byte[] bytes = bytes(value);
            if (fixedBytes > 0 && bytes.length != fixedBytes) {
                throw new BadValue("there are " + bytes.length + " bytes, and the column takes exactly " + fixedBytes);
            }
            out.write(bytes, 0, bytes.length);
        }
        endSized(out, start);
    }

    private int addEntry(String key, Object value) {
        int id = idsByKey.size();
        if (id == starts.length) {
            starts = Arrays.copyOf(starts, 2 * id);
        }
        starts[id] = entries.position;
        append(value, entries);
        idsByKey.put(key, id);
        return id;
    }

    /** The length of the value whose plain form begins here. */
    private static int length(byte[] bytes, int at) {
        return (int) RunsAndBits.INTS.get(bytes, at);
    }

    @Override
    int pendingBytes() {
        return usesDictionary() ? values * Integer.BYTES : plain.position;
    }

    @Override
    void measure(ChunkStatistics target, int pageNulls) {
        Bounds bounds;
        if (usesDictionary()) {
            bounds = new Bounds(entries, starts[ids[0]]);
            boolean[] used = new boolean[dictionarySize()];
            for (int i = 0; i < values; i++) {
                used[ids[i]] = true;
            }
            for (int id = 0; id < used.length; id++) {
                if (used[id]) {
                    bounds.include(starts[id]);
                }
            }
        } else {
            bounds = new Bounds(plain, 0);
            for (int at = 0; at < plain.position; at += Integer.BYTES + length(plain.bytes, at)) {
                bounds.include(at);
            }
        }
        target.addPage(bounds.value(bounds.min), bounds.value(bounds.max), pageNulls);
    }

    /** Finds the least and the greatest of values in plain form. Their first eight bytes rule out most. */
    private final class Bounds {
        private final byte[] bytes;
        private final boolean lexical = lexical();
        private int min;
        private int max;
        private long minPrefix;
        private long maxPrefix;

        Bounds(ByteOutput source, int first) {
            source.ensure(Long.BYTES); // for the prefix of the last value
            bytes = source.bytes;
            min = first;
            max = first;
            minPrefix = prefix(first);
            maxPrefix = minPrefix;
        }

        void include(int at) {
            long prefix = prefix(at);
            if (prefix <= minPrefix && compareAt(at, min) < 0) {
                min = at;
                minPrefix = prefix;
            } else if (prefix >= maxPrefix && compareAt(at, max) > 0) {
                max = at;
                maxPrefix = prefix;
            }
        }

        /** A number that is lower only for a lower value. */
        private long prefix(int at) {
            int length = length(bytes, at);
            long word = lexical ? (long) PREFIXES.get(bytes, at + Integer.BYTES) : 0;
            return (length < Long.BYTES ? word & ~(-1L >>> length * Byte.SIZE) : word) + Long.MIN_VALUE;
        }

        private int compareAt(int one, int other) {
            return compare(
                    bytes, one + Integer.BYTES, length(bytes, one), bytes, other + Integer.BYTES, length(bytes, other));
        }

        byte[] value(int at) {
            return Arrays.copyOfRange(bytes, at + Integer.BYTES, at + Integer.BYTES + length(bytes, at));
        }
    }

    @Override
    public int compare(byte[] one, byte[] other) {
        return compare(one, 0, one.length, other, 0, other.length);
    }

    /** A decimal is in two's complement and as short as can be or of a fixed length, so its sign and its length come before its bytes. */
    private int compare(byte[] one, int from, int length, byte[] other, int otherFrom, int otherLength) {
        if (!lexical()) {
            int bySize = Integer.compare(
                    one[from] < 0 ? -length : length, other[otherFrom] < 0 ? -otherLength : otherLength);
            if (bySize != 0) {
                return bySize;
            }
        }
        return Arrays.compareUnsigned(one, from, from + length, other, otherFrom, otherFrom + otherLength);
    }

    @Override
    boolean lexical() {
        return type.kind() != ScalarType.Kind.DECIMAL;
    }

    /** They were found as the values came. */
    @Override
    void findIds() {}

    @Override
    long plainBytes() {
        long sum = 0;
        for (int i = 0; i < values; i++) {
            sum += Integer.BYTES + length(entries.bytes, starts[ids[i]]);
        }
        return sum;
    }

    @Override
    void writePlain(ByteOutput page) {
        if (fixedBytes == 0) {
            page.write(plain.bytes, 0, plain.position);
            return;
        }
        for (int at = Integer.BYTES; at < plain.position; at += Integer.BYTES + fixedBytes) {
            page.write(plain.bytes, at, fixedBytes); // without the length before it
        }
    }

    @Override
    void clearValues() {
        super.clearValues();
        plain.position = 0;
    }

    @Override
    int dictionarySize() {
        return idsByKey.size();
    }

    @Override
    int dictionaryBytes() {
        return entries.position;
    }

    @Override
    long dictionaryMemory() {
        return 2L * entries.position + (long) ENTRY_MEMORY * idsByKey.size();
    }

    @Override
    void writeDictionary(ByteOutput page) {
        page.write(entries.bytes, 0, entries.position);
    }

    @Override
    void dropDictionary() {
        for (int i = 0; i < values; i++) {
            int start = starts[ids[i]];
            plain.write(entries.bytes, start, Integer.BYTES + length(entries.bytes, start));
        }
        Arrays.fill(recentKeys, null);
        idsByKey = new HashMap<>();
        entries = new ByteOutput(64);
        starts = new int[16];
    }
}
