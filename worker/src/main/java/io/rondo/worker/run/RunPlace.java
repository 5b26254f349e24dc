package io.rondo.worker.run;

import java.io.IOException;
import java.util.Optional;

/**
 * The durable entries of one run. Nothing here needs a rename, so that a store with conditional writes can be such a
 * place too. Closing ends this process's hold, and leaves the entries.
 */
interface RunPlace extends AutoCloseable {
    String uri();

    /**
     * Takes the hold on the place if no living process has it. A wrong guess does not break the commit, since only the
     * write of the decision counts.
     */
    boolean takeOver() throws IOException;

    /** Whether the URI leads here, and not to a copy or to nothing. */
    boolean isAt(String uri) throws IOException;

    /** Writes an entry whole and durably. Of all writers of a name only the first gets true. */
    boolean writeOnce(String name, byte[] content) throws IOException;

    Optional<byte[]> read(String name) throws IOException;

    /** Writes an entry without content, durably. Returns false if it was there. For the holder alone. */
    boolean mark(String name) throws IOException;

    boolean has(String name) throws IOException;

    /** Removes all entries, and this one before the others. */
    void remove(String first) throws IOException;

    @Override
    void close();
}
