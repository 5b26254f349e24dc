package io.rondo.client.engine;

/** A directory for outputs that only later jobs of the same client read. It is closed to other users. Thread-safe. */
public interface TemporaryDirectory extends AutoCloseable {
    /** The URI for an output of this name. */
    String output(String name);

    /** Removes an output, if it exists. A failure is only logged. */
    void remove(String name);

    /** Removes the directory. A failure is only logged. */
    @Override
    void close();
}
