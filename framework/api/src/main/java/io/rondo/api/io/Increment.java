package io.rondo.api.io;

import java.util.List;
import java.util.Objects;

/**
 * What is new in an {@link IncrementalSource}.
 *
 * @param splits none if nothing is new. If no incremental input of a job has any, the job does not run, and no position
 *     is stored, unless its source {@linkplain IncrementalSource#movesWithoutRows asks for that}.
 * @param position where the next run begins if this one commits. It is shown to users, so it holds no secrets.
 */
public record Increment<S extends Split>(List<S> splits, String position) {
    public Increment {
        splits = List.copyOf(splits);
        Objects.requireNonNull(position, "position");
    }
}
