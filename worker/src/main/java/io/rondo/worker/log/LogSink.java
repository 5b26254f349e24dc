package io.rondo.worker.log;

/** Takes what an attempt prints, from any thread. It neither throws nor keeps the array. */
@FunctionalInterface
public interface LogSink {
    void add(byte[] bytes, int offset, int length);
}
