package io.rondo.engine.recorded.reject;

/** Marks an input format whose readers are {@link RejectingReader}s. */
public interface RejectingFormat {}
