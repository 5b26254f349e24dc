package io.rondo.engine.executed.segment;

import io.rondo.api.codec.ByteView;
import io.rondo.base.lifecycle.Closer;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the chunks of several segments bucket by bucket. Within a bucket they come in the order of the segments. Any
 * number of segments takes one pass: those that may not stay open are opened again for each bucket. For one thread.
 */
public final class BucketReader implements Closeable {
    private final List<SegmentCursor> cursors = new ArrayList<>();
    private final int maxOpen;
    private final ByteView chunk = new ByteView();
    private int bucket;
    private int cursor;

    /** The first bucket after the present one that the cursors before the present one have. */
    private int following = SegmentCursor.NO_BUCKET;

    public BucketReader(List<? extends SegmentSource> sources, int maxOpen) {
        this.maxOpen = maxOpen;
        for (SegmentSource source : sources) {
            cursors.add(new SegmentCursor(source));
        }
    }

    /** Moves to the next chunk. Returns false after the last. */
    public boolean next() throws IOException {
        while (bucket != SegmentCursor.NO_BUCKET) {
            for (; cursor < cursors.size(); cursor++) {
                SegmentCursor segment = cursors.get(cursor);
                if (segment.bucket() == bucket) {
                    return segment.next(chunk);
                }
                following = Math.min(following, segment.bucket());
                if (cursor >= maxOpen) {
                    segment.close();
                }
            }
            bucket = following;
            following = SegmentCursor.NO_BUCKET;
            cursor = 0;
        }
        return false;
    }

    public int bucket() {
        return bucket;
    }

    /** Valid until the next chunk. */
    public ByteView chunk() {
        return chunk;
    }

    @Override
    public void close() {
        try (Closer all = new Closer()) {
            cursors.forEach(all::add);
        }
    }
}
