package io.rondo.api.io;

import java.util.List;

/**
 * A part of an input that one task reads. It must be a record without type parameters, whose components could be a
 * dataset's values. It is stored with the job and shown in messages, so it holds no secrets.
 */
public interface Split {
    /**
     * About how many bytes it has. The sum decides the number of reducers, and which side of a join is taken for small.
     */
    default long length() {
        return 1;
    }

    /** The hosts that hold its bytes, the best first. Empty if it can be read equally well everywhere. */
    default List<String> hosts() {
        return List.of();
    }
}
