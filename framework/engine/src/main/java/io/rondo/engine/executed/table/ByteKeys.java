package io.rondo.engine.executed.table;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.data.shuffle.TableHash;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.bytes.ByteScan;
import java.util.Arrays;

/**
 * Keys that are one string, or {@linkplain Column#packed packed}. They lie in one array, so the table holds no object.
 * A slot is three adjacent longs, so that a search for a key of up to 16 bytes reads one place in memory, and needs no
 * loop over the bytes:
 *
 * <pre>
 * tag     hash:27 length:5 number:32    length is at most 31; numbers count from 1, so a tag of 0 is a free slot
 * first   the key's first eight bytes, padded with zeros
 * second  the next eight bytes, padded likewise
 * </pre>
 *
 * The slots of a batch are first read in one short loop, so that the processor waits for all cache misses at once.
 */
public final class ByteKeys implements KeyTable {
    /** Longs in a slot, and their indexes. */
    private static final int SLOT = 3;

    private static final int FIRST = 1;
    private static final int SECOND = 2;
    /** The most bytes of a key in its slot. */
    private static final int INLINE = 16;
    /** The bits of a hash that are part of the tag. */
    private static final long HASH = -1L << 37;

    private static final int LONG_KEY = 31;
    /** Masks for the lower 0 to 8 bytes of a long. */
    private static final long[] MASKS = {
        0, 0xFFL, 0xFFFFL, 0xFFFFFFL, 0xFFFFFFFFL, 0xFFFFFFFFFFL, 0xFFFFFFFFFFFFL, 0xFFFFFFFFFFFFFFL, -1L
    };

    /** The bytes of a key besides its own: its start, and two slots on average. */
    private static final int OVERHEAD = 52;

    private static final int FIRST_SLOTS = 1 << 8;
    /** A table with this many slots for each key shrinks when it is cleared. */
    private static final int SPARSE = 64;
    /** A table of this size fits into a core's own cache. */
    private static final int CACHED_SLOTS = 1 << 14;
    /** The slots of this many rows are read ahead, and stay in the first cache until they are searched. */
    private static final int READ_AHEAD = 128;

    private final boolean strings;
    private final Codec<Object> text = Codecs.shuffleKey(DataType.of(String.class));
    private final ByteInput in = new ByteInput();
    private final ByteOutput known = SpareArrays.output(256);
    /** Where each key starts; the element after the last is the end of the last key. */
    private int[] starts = new int[FIRST_SLOTS];

    private int size;
    private long[] slots = new long[SLOT * FIRST_SLOTS];
    private int mask = FIRST_SLOTS - 1;

    /** The strings that are being searched, as they would be packed. */
    private final Column texts = Column.ofNumbers(Column.BATCH_ROWS);

    private final RecentStrings recent = new RecentStrings();
    /** The keys that are being searched, each as the slot that it would have without its number. */
    private final long[] wanted = new long[SLOT * READ_AHEAD];
    /** The sum of the slots that were read ahead. Without it, the compiler would not read them. */
    @SuppressWarnings("unused")
    private long touched;

    /** @param strings false for packed keys */
    public ByteKeys(boolean strings) {
        this.strings = strings;
        texts.packed = new ByteOutput(256);
    }

    static boolean holds(Shape shape) {
        return shape.type() == String.class || shape.isPacked();
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public Column[] columns() {
        return range(0, size);
    }

    @Override
    public Column[] range(int from, int count) {
        Column keys = Column.ofNumbers(count);
        keys.packed = known;
        boolean ownBytes = true;
        for (int key = from; key < from + count; key++) {
            keys.numbers[key - from] = Column.span(starts[key], starts[key + 1]);
            ownBytes &= isOwnEncoding(keys, key - from);
        }
        if (strings && !ownBytes) {
            Column decoded = Column.ofObjects(count);
            Arrays.setAll(decoded.objects, row -> text.read(in.reset(known.bytes, keys.start(row), keys.length(row))));
            return new Column[] {decoded};
        }
        keys.compact = strings ? Compact.TEXT : null;
        return new Column[] {keys};
    }

    /** Only null, and texts that may be all zeros, are encoded as something else than their bytes. */
    private static boolean isOwnEncoding(Column texts, int row) {
        return texts.length(row) > 0 && texts.packed.bytes[texts.start(row)] != 0;
    }

    @Override
    public void add(Column[] batch, int[] rows, int count, int[] found) {
        if (batch[0].objects != null && recent.isWorthAsking()) {
            recent.find(
                    batch[0].objects,
                    rows,
                    count,
                    found,
                    (others, some, numbers) -> search(batch[0], others, some, numbers));
        } else {
            search(batch[0], rows, count, found);
        }
    }

    private void search(Column batch, int[] rows, int count, int[] found) {
        for (int from = 0; from < count; from += READ_AHEAD) {
            int some = Math.min(READ_AHEAD, count - from);
            reserve(some);
            Column keys = packed(batch, rows, from, some);
            byte[] bytes = keys.packed.bytes;
            for (int i = 0; i < some; i++) {
                hash(i, bytes, keys.start(rows[from + i]), keys.length(rows[from + i]));
            }
            if (mask >= CACHED_SLOTS) {
                readAhead(some);
            }
            for (int i = 0; i < some; i++) {
                found[from + i] = search(i, bytes, keys.numbers[rows[from + i]]);
            }
        }
    }

    /** The encodings of some keys, with room for {@link #INLINE} bytes after the last. */
    private Column packed(Column keys, int[] rows, int from, int count) {
        if (!strings) {
            keys.packed.ensure(INLINE);
            return keys;
        } else if (keys.compact != null && canStayInPlace(keys, rows, from, count)) {
            return keys;
        }
        ByteOutput out = texts.packed;
        out.position = 0;
        for (int i = from; i < from + count; i++) {
            int start = out.position;
            int row = rows[i];
            if (keys.compact != null && !keys.isNull(row) && isOwnEncoding(keys, row)) {
                out.write(keys.packed.bytes, keys.start(row), keys.length(row));
            } else {
                text.write(keys.get(row, String.class), out);
            }
            texts.numbers[rows[i]] = Column.span(start, out.position);
        }
        out.ensure(INLINE);
        return texts;
    }

    private static boolean canStayInPlace(Column texts, int[] rows, int from, int count) {
        int lastEnd = texts.packed.bytes.length - INLINE;
        for (int i = from; i < from + count; i++) {
            int row = rows[i];
            if (texts.isNull(row) || !isOwnEncoding(texts, row) || texts.start(row) + texts.length(row) > lastEnd) {
                return false;
            }
        }
        return true;
    }

    /** A slot may lie in two lines of the cache. */
    private void readAhead(int count) {
        long sum = 0;
        for (int i = 0; i < count; i++) {
            int slot = SLOT * home(wanted[SLOT * i]);
            sum += slots[slot] + slots[slot + SECOND];
        }
        touched += sum;
    }

    /** @param span of the key that has this place in {@link #wanted} */
    private int search(int place, byte[] bytes, long span) {
        long mark = wanted[SLOT * place];
        long first = wanted[SLOT * place + FIRST];
        long second = wanted[SLOT * place + SECOND];
        int start = (int) (span >>> Integer.SIZE);
        int length = (int) span;
        for (int index = home(mark); ; index = index + 1 & mask) {
            int slot = SLOT * index;
            long tag = slots[slot];
            long different =
                    (tag ^ mark) >>> Integer.SIZE | slots[slot + FIRST] ^ first | slots[slot + SECOND] ^ second;
            int key = (int) tag - 1;
            if (tag == 0) {
                known.write(bytes, start, length);
                slots[slot] = mark | size + 1;
                slots[slot + FIRST] = first;
                slots[slot + SECOND] = second;
                return endKey();
            } else if (different == 0
                    && (length <= INLINE
                            || Arrays.equals(
                                    known.bytes, starts[key], starts[key + 1], bytes, start, start + length))) {
                return key;
            }
        }
    }

    /** Numbers the key whose bytes were written last. */
    private int endKey() {
        if (size + 1 == starts.length) {
            starts = Arrays.copyOf(starts, 2 * starts.length);
        }
        starts[size + 1] = known.position;
        return size++;
    }

    /** Up to eight bytes, padded with zeros. The array must have eight from the start on. */
    public static long word(byte[] bytes, int start, int length) {
        return ByteScan.word(bytes, start) & MASKS[Math.max(0, Math.min(length, Long.BYTES))];
    }

    /**
     * Fills a place in {@link #wanted}.
     *
     * @param bytes has {@link #INLINE} bytes from the key's start at least
     */
    private void hash(int place, byte[] bytes, int start, int length) {
        long first = word(bytes, start, length);
        long second = word(bytes, start + Long.BYTES, length - Long.BYTES);
        long hash = TableHash.add(TableHash.add(TableHash.SEED + length, first), second);
        hash = length <= INLINE ? hash : TableHash.add(hash, bytes, start + INLINE, length - INLINE);
        wanted[SLOT * place] = hash & HASH | (long) Math.min(length, LONG_KEY) << Integer.SIZE;
        wanted[SLOT * place + FIRST] = first;
        wanted[SLOT * place + SECOND] = second;
    }

    /** The first slot to try. Its bits are in the tag, so the table grows without reading a key. */
    private int home(long hashOrTag) {
        return (int) ((hashOrTag & HASH) >>> (Integer.SIZE + Integer.numberOfLeadingZeros(mask)));
    }

    /** At most five of eight slots are used. */
    private void reserve(int more) {
        if (size + more <= (mask + 1) / 8 * 5) {
            return;
        }
        long[] before = slots;
        int used = SLOT * (mask + 1);
        slots = SpareArrays.longs(2 * used);
        Arrays.fill(slots, 0, 2 * used, 0);
        mask = 2 * mask + 1;
        for (int from = 0; from < used; from += SLOT) {
            if (before[from] != 0) {
                int index = home(before[from]);
                while (slots[SLOT * index] != 0) {
                    index = index + 1 & mask;
                }
                System.arraycopy(before, from, slots, SLOT * index, SLOT);
            }
        }
        SpareArrays.offer(before);
    }

    @Override
    public void addUnsearched(Column[] batch, int[] rows, int count, int[] found) {
        Column keys = packed(batch[0], rows, 0, count);
        for (int i = 0; i < count; i++) {
            known.write(keys.packed.bytes, keys.start(rows[i]), keys.length(rows[i]));
            found[i] = endKey();
        }
    }

    @Override
    public long bytes() {
        return known.position + (long) OVERHEAD * size;
    }

    @Override
    public void clear() {
        mask = size < mask / SPARSE ? FIRST_SLOTS - 1 : mask;
        Arrays.fill(slots, 0, SLOT * (mask + 1), 0);
        recent.clear();
        known.position = 0;
        size = 0;
    }

    @Override
    public void release() {
        SpareArrays.offer(slots, size == 0 ? known.bytes : null); // keys stay readable
        slots = null;
    }
}
