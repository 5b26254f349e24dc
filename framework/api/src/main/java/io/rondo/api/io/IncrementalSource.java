package io.rondo.api.io;

import java.util.Optional;

/**
 * A source that can give only what no committed run has read. The engine keeps its position, a text of the source's own
 * making, and commits it by the same decision as the job's outputs.
 */
public interface IncrementalSource<K, V, S extends Split> extends Source<K, V, S> {
    /**
     * Where the position is kept: a path of its own, as that of an output. If empty, the source is read whole, by
     * {@link #splits}.
     */
    Optional<String> positionPath();

    /**
     * Says which input a position belongs to, without secrets. A position that was stored with another text is refused,
     * so leave out whatever may change between runs.
     */
    default String positionOwner() {
        return name();
    }

    /**
     * Whether the position of an increment without splits is stored although the job does not run. A source whose
     * history expires needs that, or its position would stay behind.
     */
    default boolean movesWithoutRows() {
        return false;
    }

    /**
     * Cuts what has come after a position. Called instead of {@link #splits}, once, on the client; any exception refuses
     * the job. Tasks get only the splits, so these must pin both ends of what they read.
     *
     * @param position what the last committed run returned; empty in the first run, and after a reset. Or
     *     the text that a user has given to {@code rondo position set}.
     * @param length as in {@link #splits}
     */
    Increment<S> splitsAfter(Optional<String> position, long length) throws Exception;
}
