package io.rondo.engine.executed.shuffle;

import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.shuffle.Groups;
import io.rondo.engine.executed.morsel.Morsels;
import io.rondo.plan.bytes.ByteInput;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * The values of a group, for a lent thread that may not decode the keys of a {@link KeyRange}. They are objects, or encodings
 * that each follow their length. A group that was too large has only its first values, and takes the rest from the
 * partition. It can be iterated over once, by one thread.
 */
public final class DetachedGroup implements Iterable<Object>, Morsels.Group {
    private final byte[] encoded;
    private final List<Object> objects;
    private final int size;
    private final long bytes;
    private final Iterator<?> rest;
    private Codec<Object> codec;
    private boolean iterated;
    private int taken;

    /** Either {@code encoded} or {@code objects} is null. */
    DetachedGroup(byte[] encoded, Codec<Object> codec, List<Object> objects, int size, long bytes, Iterator<?> rest) {
        this.encoded = encoded;
        this.codec = codec;
        this.objects = objects;
        this.size = size;
        this.bytes = bytes;
        this.rest = rest;
    }

    public int size() {
        return size;
    }

    public long bytes() {
        return bytes;
    }

    @Override
    public int taken() {
        return taken;
    }

    /** Replaces the codec of the task's thread. */
    public DetachedGroup decodedBy(Codec<Object> ofThread) {
        codec = ofThread;
        return this;
    }

    @Override
    public Iterator<Object> iterator() {
        if (iterated) {
            throw Groups.iteratedTwice();
        }
        iterated = true;
        return new Iterator<>() {
            private final ByteInput in = new ByteInput();

            private int position;

            @Override
            public boolean hasNext() {
                return taken < size || rest.hasNext();
            }

            @Override
            public Object next() {
                if (!hasNext()) {
                    throw new NoSuchElementException("the group has no further value");
                } else if (taken == size) {
                    return rest.next();
                } else if (objects != null) {
                    return objects.get(taken++);
                }
                taken++;
                int length =
                        in.reset(encoded, position, encoded.length - position).readLength();
                position = in.position + length;
                return codec.read(in.reset(encoded, in.position, length));
            }
        };
    }
}
