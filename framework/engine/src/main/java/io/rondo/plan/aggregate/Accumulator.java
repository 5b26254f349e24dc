package io.rondo.plan.aggregate;

/** A mutable partial result. User code never sees it, so a fold may keep and change it without a copy. */
public interface Accumulator {}
