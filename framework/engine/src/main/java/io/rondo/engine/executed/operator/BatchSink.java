package io.rondo.engine.executed.operator;

import java.util.List;

/** A step that takes batches. None is empty. */
interface BatchSink {
    void accept(Batch batch) throws Exception;

    /** Gives each batch to all sinks, in their order. */
    static BatchSink toAll(List<BatchSink> all) {
        if (all.size() == 1) {
            return all.get(0);
        }
        return batch -> {
            batch.load();
            for (BatchSink sink : all) {
                sink.accept(batch);
            }
        };
    }
}
