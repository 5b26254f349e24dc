package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.engine.planned.physical.Layout;

/**
 * An operator that takes single records. It counts them itself, since a counting emitter that all operators share would
 * keep the JIT compiler from inlining the calls between them.
 */
abstract class ObjectOperator implements Operator, Emitter<Object, Object> {
    long rows;

    /** The emitter that the operators before it call. */
    Emitter<Object, Object> input() {
        return this;
    }

    /** Builds the records of batches and takes them, in one loop. */
    BatchOperator inputOf(Layout layout, NarrowSteps loops) {
        return loops.into(layout, input());
    }

    /** Whether user code may call {@link #input}: it refuses other threads, and keeps its first failure. */
    boolean isStrict() {
        return false;
    }

    /** After {@link #finish}, a {@linkplain #isStrict strict} operator has the host refuse all further records. */
    void endInput(TaskHost host) {}
}
