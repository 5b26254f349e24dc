package io.rondo.engine.executed.shuffle;

import io.rondo.engine.data.shuffle.Groups;
import io.rondo.engine.executed.morsel.Morsels;
import java.util.Iterator;
import java.util.List;

/**
 * The values of a group as objects, for a lent thread that may not decode a {@link KeyRange}. A group that was too large has only
 * its first values, and takes the rest from the partition. It can be iterated over once, by one thread.
 */
public final class DetachedGroup implements Iterable<Object>, Morsels.Group {
    private final List<Object> objects;
    private final long bytes;
    private final Iterator<?> rest;
    private boolean iterated;
    private int taken;

    DetachedGroup(List<Object> objects, long bytes, Iterator<?> rest) {
        this.objects = objects;
        this.bytes = bytes;
        this.rest = rest;
    }

    public int size() {
        return objects.size();
    }

    public long bytes() {
        return bytes;
    }

    @Override
    public int taken() {
        return taken;
    }

    @Override
    public Iterator<Object> iterator() {
        if (iterated) {
            throw Groups.iteratedTwice();
        }
        iterated = true;
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return taken < objects.size() || rest.hasNext();
            }

            @Override
            public Object next() {
                return taken < objects.size() ? objects.get(taken++) : rest.next();
            }
        };
    }
}
