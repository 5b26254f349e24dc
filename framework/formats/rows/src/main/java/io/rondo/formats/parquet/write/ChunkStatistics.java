package io.rondo.formats.parquet.write;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** The bounds and the number of nulls of a chunk, and of each of its pages. Bounds are in their stored form. */
final class ChunkStatistics {
    private static final int UNORDERED = 0;
    private static final int ASCENDING = 1;
    private static final int DESCENDING = 2;

    /** A chunk with longer bounds has none, so that the footer stays small. */
    private static final int MAX_BOUNDS_BYTES = 4096;
    /** The bounds of a page's text or bytes are cut to this length. */
    private static final int PAGE_BOUND_BYTES = 64;

    /** Too long for a footer, so that no reader takes a bound that was cut for a value. */
    private static final int KEPT_BOUND_BYTES = 2 * MAX_BOUNDS_BYTES;

    private static final byte[] NO_BOUND = {};

    private record Page(byte[] min, byte[] max, int nulls, boolean onlyNulls) {}

    private final Comparator<byte[]> order;
    private final boolean lexical;
    private final List<Page> pages = new ArrayList<>();
    private byte[] min;
    private byte[] max;
    private long nulls;
    private long nans;

    /** @param lexical whether the order is that of unsigned bytes */
    ChunkStatistics(Comparator<byte[]> order, boolean lexical) {
        this.order = order;
        this.lexical = lexical;
    }

    void addPage(byte[] least, byte[] greatest, int pageNulls) {
        include(least, greatest);
        nulls += pageNulls;
        pages.add(new Page(
                lexical ? below(least, PAGE_BOUND_BYTES) : least,
                lexical ? above(greatest, PAGE_BOUND_BYTES) : greatest,
                pageNulls,
                false));
    }

    private void include(byte[] least, byte[] greatest) {
        min = min == null || order.compare(least, min) < 0 ? least : min;
        max = max == null || order.compare(greatest, max) > 0 ? greatest : max;
    }

    /** Adds a whole chunk, without its pages. */
    void addChunk(ChunkStatistics chunk) {
        if (chunk.min != null) {
            include(chunk.min, chunk.max);
        }
        nulls += chunk.nulls;
        nans += chunk.nans;
    }

    ColumnMetrics metrics(Leaf leaf, long storedBytes, long entries) {
        boolean repeated = leaf.maxRepetition() > 0;
        boolean hasNaN = nans > 0;
        return new ColumnMetrics(
                leaf.field().id(),
                repeated,
                storedBytes,
                entries,
                nulls,
                hasNaN,
                hasNaN ? null : min,
                hasNaN ? null : max);
    }

    void addPageOfNulls(int pageNulls) {
        nulls += pageNulls;
        pages.add(new Page(NO_BOUND, NO_BOUND, pageNulls, true));
    }

    /** Readers disagree on the place of NaN in the order, so its chunk has no bounds. */
    void addPageWithNaN(int pageNulls, int pageNaNs) {
        nulls += pageNulls;
        nans += pageNaNs;
    }

    /** A bound of a text or of bytes, for which a long value is not copied whole. */
    static byte[] bound(byte[] bytes, int start, int length, boolean upper) {
        if (length > KEPT_BOUND_BYTES) {
            byte[] head = Arrays.copyOfRange(bytes, start, start + KEPT_BOUND_BYTES + 1);
            byte[] bound = upper ? above(head, KEPT_BOUND_BYTES) : below(head, KEPT_BOUND_BYTES);
            if (bound.length >= MAX_BOUNDS_BYTES && bound.length <= KEPT_BOUND_BYTES) {
                return bound;
            }
        }
        return Arrays.copyOfRange(bytes, start, start + length);
    }

    /** A prefix, which does not end within a character of UTF-8. */
    private static byte[] below(byte[] value, int most) {
        if (value.length <= most) {
            return value;
        }
        int length = most;
        while (length > 0 && continues(value[length])) {
            length--;
        }
        return Arrays.copyOf(value, length);
    }

    /** A prefix whose last byte is raised, where that leaves valid UTF-8; else the value. */
    private static byte[] above(byte[] value, int most) {
        if (value.length <= most) {
            return value;
        }
        for (int length = most; length > 0; length--) {
            int last = value[length - 1] & 0xFF;
            if (!continues(value[length]) && last != 0x7F && last != 0xBF && last != 0xFF) {
                byte[] bound = Arrays.copyOf(value, length);
                bound[length - 1]++;
                return bound;
            }
        }
        return value;
    }

    private static boolean continues(byte value) {
        return (value & 0xC0) == 0x80;
    }

    /** The structure Statistics. Its first two fields are for older readers, which compare all as signed. */
    byte[] ofChunk(PhysicalType physical) {
        boolean bounded = min != null && nans == 0 && min.length + max.length < MAX_BOUNDS_BYTES;
        ThriftOutput out = new ThriftOutput();
        if (bounded && physical.isNumber()) {
            out.binary(1, max).binary(2, min);
        }
        out.i64(3, nulls);
        if (bounded) {
            out.binary(5, max).binary(6, min);
        }
        if (physical.isFloating()) {
            out.i64(9, nans);
        }
        return out.finish();
    }

    /** The structure ColumnIndex, or no bytes if the chunk has none. */
    byte[] columnIndex(PhysicalType physical) {
        if (nans > 0 || pages.stream().anyMatch(page -> page.min.length + page.max.length >= MAX_BOUNDS_BYTES)) {
            return NO_BOUND;
        }
        // With loops of its own, this method would keep the JIT compiler busy for a third of a second.
        ThriftOutput out = new ThriftOutput().list(1, ThriftOutput.BOOL, pages.size());
        pages.forEach(page -> out.bool(ThriftOutput.ELEMENT, page.onlyNulls));
        out.list(2, ThriftOutput.BINARY, pages.size());
        pages.forEach(page -> out.binary(ThriftOutput.ELEMENT, page.min));
        out.list(3, ThriftOutput.BINARY, pages.size());
        pages.forEach(page -> out.binary(ThriftOutput.ELEMENT, page.max));
        out.i32(4, boundaryOrder()).list(5, ThriftOutput.I64, pages.size());
        pages.forEach(page -> out.i64(ThriftOutput.ELEMENT, page.nulls));
        if (physical.isFloating()) { // without counts, a reader must expect NaN on each page
            out.list(8, ThriftOutput.I64, pages.size());
            pages.forEach(page -> out.i64(ThriftOutput.ELEMENT, 0));
        }
        return out.finish();
    }

    private int boundaryOrder() {
        boolean rises = false;
        boolean falls = false;
        Page before = null;
        for (Page page : pages) {
            if (page.onlyNulls) {
                continue;
            }
            if (before != null) {
                int ofMin = order.compare(page.min, before.min);
                int ofMax = order.compare(page.max, before.max);
                rises |= ofMin > 0 || ofMax > 0;
                falls |= ofMin < 0 || ofMax < 0;
            }
            before = page;
        }
        return !falls ? ASCENDING : rises ? UNORDERED : DESCENDING;
    }
}
