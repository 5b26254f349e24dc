package io.rondo.plan.reject;

/** Marks an input format whose readers are {@link RejectingReader}s. */
public interface RejectingFormat {}
