package io.rondo.formats.parquet.write;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.formats.file.RefusedRow;
import io.rondo.formats.file.ValueText;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ScalarType;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.bytes.ByteScan;
import io.rondo.plan.bytes.Utf8;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.UUID;

/**
 * A column of text, bytes or long decimals. Values are looked up in the dictionary as they come. In plain form a value is its length in four bytes, and then its bytes.
 */
final class BinaryChunkWriter extends ChunkWriter {
    private static final int MAX_DIGITS_OF_ANY_LENGTH = 38;

    private static final VarHandle PREFIXES = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final long MAX_CHAR_BYTES = 3;
    private static final int AT_ONCE = 64;

    private final ScalarType type;
    private final boolean text;
    private final int fixedBytes;

    /** Whether the values are strings or enums, of which equal ones are often one object. */
    private final boolean sharesObjects;
    /** The open page's values, unless it has their ids. */
    private final PageBuffer plain = new PageBuffer();

    private BinaryDictionary dictionary = new BinaryDictionary();

    // For the texts that are looked up at once.
    private final int[] found = new int[AT_ONCE];
    private final long[] words = new long[2 * AT_ONCE];

    BinaryChunkWriter(Leaf leaf, PageCompressor compressor) {
        super(leaf, compressor);
        type = leaf.type();
        sharesObjects =
                type.kind() == ScalarType.Kind.STRING || type.javaClass().isEnum();
        fixedBytes = leaf.field().fixedBytes();
        text = fixedBytes == 0 && (type.kind() == ScalarType.Kind.STRING || type.kind() == ScalarType.Kind.FORMATTED);
    }

    @Override
    void add(Column column, int[] rows, int from, int to) {
        makeRoom(to - from);
        int done = from;
        if (text && column.compact == Compact.TEXT) {
            done = usesDictionary() ? addIds(column, rows, from, to) : addPlain(column, rows, from, to);
        }
        if (done < to) {
            addObjects(column, rows, done, to);
        }
    }

    @Override
    long maxBytes(Column column, int[] rows, int from, int to) {
        long bytes = (long) (to - from) * Integer.BYTES;
        if (text && column.compact == Compact.TEXT) {
            for (int i = from; i < to; i++) {
                bytes += column.isNull(rows[i]) ? 0 : column.length(rows[i]);
            }
            return bytes;
        } else if (column.objects == null || !sharesObjects) {
            return Integer.MAX_VALUE;
        }
        boolean mayBeRecent = usesDictionary() && column.codes != null;
        for (int i = from; i < to; i++) {
            Object value = column.objects[rows[i]];
            if (value != null && !(mayBeRecent && dictionary.isRecent(column, rows[i]))) {
                bytes += MAX_CHAR_BYTES * ScalarType.format(value).length();
            }
        }
        return bytes;
    }

    /** Stops at a text that is not UTF-8, and returns where. Only a text that the dictionary lacks is checked and copied. */
    private int addIds(Column texts, int[] rows, int from, int to) {
        int[] known = dictionary.idsByCode(texts);
        byte[] bytes = texts.packed.bytes;
        for (int i = from; i < to; i++) {
            if (known != null && texts.nulls == null) {
                i = addKnown(known, texts.codes, rows, i, to);
                if (i == to) {
                    break;
                }
            }
            int row = rows[i];
            int place = (i - from) % AT_ONCE;
            if (known == null && place == 0) {
                dictionary.findAll(texts, rows, i, Math.min(AT_ONCE, to - i), found, words);
            }
            if (texts.isNull(row)) {
                addNull(0, 0);
                continue;
            } else if (known == null && found[place] >= 0) {
                ids[values++] = found[place];
                continue;
            } else if (known != null && known[(int) texts.codes[row]] > 0) {
                ids[values++] = known[(int) texts.codes[row]] - 1;
                continue;
            }
            int id = dictionary.find(bytes, texts.start(row), texts.length(row));
            if (id < 0) {
                if (!isValid(texts, row)) {
                    return i;
                }
                appendText(bytes, texts.start(row), texts.length(row), dictionary.entries);
                id = dictionary.addLast();
            }
            ids[values++] = id;
            if (known != null) {
                known[(int) texts.codes[row]] = id + 1;
            }
        }
        return to;
    }

    /** Adds rows as long as their codes are known, and returns where it has stopped. */
    private int addKnown(int[] known, long[] codes, int[] rows, int from, int to) {
        int[] target = ids;
        int shift = values - from;
        int i = from;
        for (; i < to && known[(int) codes[rows[i]]] > 0; i++) {
            target[i + shift] = known[(int) codes[rows[i]]] - 1;
        }
        values = i + shift;
        return i;
    }

    /** Returns the place of a text that is not UTF-8, which fails the file. Short texts in ASCII are checked all at once. */
    private int addPlain(Column texts, int[] rows, int from, int to) {
        byte[] bytes = texts.packed.bytes;
        int first = plain.position;
        for (int i = from; i < to; i++) {
            if (texts.isNull(rows[i])) {
                addNull(0, 0);
            } else {
                appendText(bytes, texts.start(rows[i]), texts.length(rows[i]), plain);
                values++;
            }
        }
        int valid = ByteScan.isAscii(plain.bytes, first, plain.position) ? to : from;
        while (valid < to && (texts.isNull(rows[valid]) || isValid(texts, rows[valid]))) {
            valid++;
        }
        return valid;
    }

    private static boolean isValid(Column texts, int row) {
        return Utf8.isValid(texts.packed.bytes, texts.start(row), texts.start(row) + texts.length(row));
    }

    private void addObjects(Column column, int[] rows, int from, int to) {
        boolean mayBeRecent = usesDictionary() && sharesObjects && column.objects != null;
        for (int i = from; i < to; i++) {
            if (mayBeRecent) {
                int known = dictionary.findRecent(column, rows, i, to, ids, values);
                values += known;
                i += known;
                if (i == to) {
                    return;
                }
            }
            if (column.isNull(rows[i])) {
                addNull(0, 0);
            } else {
                try {
                    addValue(column.get(rows[i], Character.class));
                } catch (RuntimeException e) {
                    throw new RefusedRow(i, e);
                }
                if (mayBeRecent) {
                    dictionary.remember(column, rows[i], ids[values - 1]);
                }
            }
        }
    }

    private void makeRoom(int count) {
        if (usesDictionary() && values + count > ids.length) {
            ids = Arrays.copyOf(ids, 2 * (values + count));
        }
    }

    private void appendText(byte[] bytes, int start, int length, ByteOutput out) {
        longest = Math.max(longest, length);
        int first = beginSized(out);
        RunsAndBits.INTS.set(out.bytes, first - Integer.BYTES, length);
        out.write(bytes, start, length);
    }

    @Override
    void addValue(Object value) {
        if (!usesDictionary()) {
            append(value, plain);
        } else {
            makeRoom(1);
            append(value, dictionary.entries);
            ids[values] = dictionary.idOfLast();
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
        // Above 38 digits, DuckDB decodes only values whose length is a multiple of eight bytes.
        int length = fixedBytes > 0 || type.precision() <= MAX_DIGITS_OF_ANY_LENGTH
                ? fixedBytes
                : (shortest.length + Long.BYTES - 1) / Long.BYTES * Long.BYTES;
        if (shortest.length >= length) {
            return shortest;
        }
        byte[] padded = new byte[length];
        Arrays.fill(padded, (byte) (shortest[0] < 0 ? -1 : 0));
        System.arraycopy(shortest, 0, padded, length - shortest.length, shortest.length);
        return padded;
    }

    private void append(Object value, ByteOutput out) {
        int start = beginSized(out);
        if (text) {
            String formatted = ScalarType.format(value);
            longest = Math.max(longest, formatted.length());
            ValueText.writeUnicode(formatted, out);
        } else {
            byte[] bytes = bytes(value);
            longest = Math.max(longest, bytes.length);
            if (fixedBytes > 0 && bytes.length != fixedBytes) {
                throw new BadValue("there are " + bytes.length + " bytes, and the column takes exactly " + fixedBytes);
            }
            out.write(bytes, 0, bytes.length);
        }
        endSized(out, start);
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
            bounds = new Bounds(dictionary.entries, dictionary.start(ids[0]));
            boolean[] used = new boolean[dictionarySize()];
            for (int i = 0; i < values; i++) {
                used[ids[i]] = true;
            }
            for (int id = 0; id < used.length; id++) {
                if (used[id]) {
                    bounds.include(dictionary.start(id));
                }
            }
        } else {
            bounds = new Bounds(plain, 0);
            for (int at = 0; at < plain.position; at += Integer.BYTES + length(plain.bytes, at)) {
                bounds.include(at);
            }
        }
        target.addPage(bounds.value(bounds.min, false), bounds.value(bounds.max, true), pageNulls);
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

        byte[] value(int at, boolean upper) {
            return ChunkStatistics.bound(bytes, at + Integer.BYTES, length(bytes, at), upper);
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
            sum += Integer.BYTES + length(dictionary.entries.bytes, dictionary.start(ids[i]));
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
        plain.clear();
    }

    @Override
    int dictionarySize() {
        return dictionary.size();
    }

    @Override
    int dictionaryBytes() {
        return dictionary.entries.position;
    }

    @Override
    long dictionaryMemory() {
        return dictionary.memory();
    }

    @Override
    void writeDictionary(ByteOutput page) {
        page.write(dictionary.entries.bytes, 0, dictionary.entries.position);
    }

    @Override
    void dropDictionary() {
        for (int i = 0; i < values; i++) {
            int start = dictionary.start(ids[i]);
            plain.write(dictionary.entries.bytes, start, dictionary.start(ids[i] + 1) - start);
        }
        dictionary = new BinaryDictionary();
    }
}
