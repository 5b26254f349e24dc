package io.rondo.formats.parquet;

import io.rondo.plan.bytes.ByteScan;
import java.io.IOException;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.Type;

/**
 * Decodes the values of one page, which are asked for by ascending index, into raw longs. A number is as in a
 * {@link io.rondo.engine.data.batch.Column}, and bytes are a {@link #span} of {@link #bytes}. Damage is an IOException whose
 * message is a clause.
 */
abstract class Values {
    /** What the spans of the last call refer to. At first it is the page. */
    byte[] bytes;

    Values(byte[] bytes) {
        this.bytes = bytes;
    }

    /** The values from {@code at} up to {@code end} of a page that needs no dictionary. */
    static Values of(SchemaNode column, Encoding encoding, byte[] page, int at, int end) throws IOException {
        Type physical = column.physical;
        if (encoding == Encoding.PLAIN) {
            return PlainValues.of(column, page, at, end);
        } else if (encoding == Encoding.RLE && physical == Type.BOOLEAN) {
            return new RunValues(page, at + Integer.BYTES, endOfCounted(page, at, end), 1);
        } else if (encoding == Encoding.DELTA_BINARY_PACKED && (physical == Type.INT32 || physical == Type.INT64)) {
            return new DeltaValues(page, at, end, column.width() * Byte.SIZE);
        } else if (encoding == Encoding.DELTA_LENGTH_BYTE_ARRAY && column.holdsBytes()) {
            return new DeltaValues.Lengths(page, at, end);
        } else if (encoding == Encoding.DELTA_BYTE_ARRAY && column.holdsBytes()) {
            return new DeltaValues.Prefixes(page, at, end);
        } else if (encoding == Encoding.BYTE_STREAM_SPLIT) {
            return PlainValues.ofStreams(column, page, at, end);
        }
        throw new IOException(physical + " cannot have the encoding " + encoding);
    }

    /** The end of bytes that come after their number, and may go up to {@code limit}. */
    static int endOfCounted(byte[] page, int at, int limit) throws IOException {
        int length = (int) ByteScan.word(page, at);
        if (length < 0 || length > limit - at - Integer.BYTES) {
            throw tooFew();
        }
        return at + Integer.BYTES + length;
    }

    static long span(int start, int length) {
        return (long) start << Integer.SIZE | length;
    }

    static int start(long span) {
        return (int) (span >>> Integer.SIZE);
    }

    static int length(long span) {
        return (int) span;
    }

    /** Puts {@code count} values, from {@code index} on, into {@code out}, from {@code to} on. */
    abstract void range(int index, int count, long[] out, int to) throws IOException;

    /**
     * For each p of {@code picks} from {@code from} up to {@code to}, puts the value {@code p + shift} at
     * {@code out[p]}. The places between them may be overwritten.
     */
    final void read(int[] picks, int from, int to, int shift, long[] out) throws IOException {
        if (isDense(picks, from, to) || !pick(picks, from, to, shift, out)) {
            range(picks[from] + shift, picks[to - 1] - picks[from] + 1, out, picks[from]);
        }
    }

    /** Picking a value costs about three times as much as taking it with its neighbours. */
    static boolean isDense(int[] picks, int from, int to) {
        return 3 * (to - from) > picks[to - 1] - picks[from];
    }

    /** Does the work of {@link #read} value by value, or returns false if the encoding has no random access. */
    boolean pick(int[] picks, int from, int to, int shift, long[] out) throws IOException {
        return false;
    }

    static IOException tooFew() {
        return new IOException("it has fewer values than its header says");
    }
}
