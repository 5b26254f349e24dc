package io.rondo.engine.executed.merge;

import io.rondo.api.Combiner;
import io.rondo.engine.data.codec.LongValueCodec;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.segment.SegmentCursor;
import io.rondo.engine.recorded.aggregate.Accumulator;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
import java.util.Arrays;

/**
 * Merges segments and folds the values of equal keys. A value that is alone with its key is decoded only on request.
 * For one thread.
 */
final class FoldedMerge<K, V> {
    private final ShuffleShape<K, V> shape;
    private final Combiner<V> fold;
    private final Merger merger;
    private final ByteInput input = new ByteInput();
    private final ByteOutput encoded = new ByteOutput(64);
    private boolean started;
    private boolean more;
    private boolean decoded;
    private V value;
    private long merged;

    private final ByteOutput keyBytes = new ByteOutput(64);

    byte[] key = keyBytes.bytes;
    int keyLength;

    FoldedMerge(ShuffleShape<K, V> shape, Merger merger) {
        this.shape = shape;
        this.fold = shape.fold().orElseThrow();
        this.merger = merger;
    }

    /** Moves to the next key. */
    boolean next() throws IOException {
        return next(Long.MAX_VALUE);
    }

    /** The same, but an accumulator that outgrows this many bytes is left as it is, and its key comes again. */
    boolean next(long maxMemory) throws IOException {
        if (!started) {
            started = true;
            more = merger.next();
        }
        if (!more) {
            return false;
        }
        SegmentCursor record = merger.current();
        keyLength = record.keyLength;
        keyBytes.position = 0;
        keyBytes.write(record.key, 0, keyLength);
        key = keyBytes.bytes;
        encoded.position = 0;
        encoded.write(record.valueBytes(), record.valueOffset, record.valueLength);
        decoded = false;
        advance();
        while (more && merger.mayRepeatKey() && hasKey(merger.current())) {
            SegmentCursor equal = merger.current();
            V left = value();
            V right = read(equal.valueBytes(), equal.valueOffset, equal.valueLength);
            value = fold.combine(left, right);
            decoded = true;
            advance();
            if (value instanceof Accumulator grown && grown.memory() > maxMemory) {
                break;
            }
        }
        return true;
    }

    private boolean hasKey(SegmentCursor record) {
        return Arrays.equals(key, 0, keyLength, record.key, 0, record.keyLength);
    }

    private void advance() throws IOException {
        merged++;
        more = merger.next();
    }

    /** The current key; after a failure of the fold, the key whose values it was given. */
    K decodedKey() {
        return shape.keys().read(new ByteInput().reset(Arrays.copyOf(key, keyLength), 0, keyLength));
    }

    /** The current key's value. */
    V value() {
        if (!decoded) {
            value = read(encoded.bytes, 0, encoded.position);
            decoded = true;
        }
        return value;
    }

    /** The current key's value, encoded; valid until the next key. */
    ByteOutput encoded() {
        if (decoded) {
            encoded.position = 0;
            shape.values().write(value, encoded);
        }
        return encoded;
    }

    /** Number of records so far, before folding. */
    long merged() {
        return merged;
    }

    /** Decodes a copy of the bytes unless they are a long, since a view must stay valid after the move to the next record. */
    private V read(byte[] bytes, int offset, int length) {
        if (shape.values() instanceof LongValueCodec) {
            return shape.values().read(input.reset(bytes, offset, length));
        }
        byte[] own = Arrays.copyOfRange(bytes, offset, offset + length);
        return shape.values().read(input.reset(own, 0, length));
    }
}
