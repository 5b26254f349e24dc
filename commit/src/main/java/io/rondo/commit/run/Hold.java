package io.rondo.commit.run;

/**
 * Shows others that a run's process is alive, until it is closed or the process dies. Process ids and host names could
 * not, since containers repeat them.
 */
interface Hold extends AutoCloseable {
    @Override
    void close();
}
