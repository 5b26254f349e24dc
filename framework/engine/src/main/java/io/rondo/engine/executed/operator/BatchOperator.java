package io.rondo.engine.executed.operator;

import java.util.List;

/** An operator that takes batches. None is empty. */
interface BatchOperator extends Operator {
    void accept(Batch batch) throws Exception;

    /** Gives each batch to all operators, in their order. */
    static BatchOperator toAll(List<BatchOperator> all) {
        if (all.size() == 1) {
            return all.get(0);
        }
        return batch -> {
            batch.load();
            for (BatchOperator sink : all) {
                sink.accept(batch);
            }
        };
    }
}
