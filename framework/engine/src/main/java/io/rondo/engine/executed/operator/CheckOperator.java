package io.rondo.engine.executed.operator;

import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.reject.TooManyRejects;

/** Fails at the first row that does not pass a test. Only that row is decoded whole, for the message. */
final class CheckOperator implements BatchOperator {
    private final Form.Check check;
    private final Shape values;
    private final Cursor cursor;
    private final BatchOperator filter;

    /** How many rows from the start of the batch have passed. */
    private int passed;

    CheckOperator(Form.Check check, Shape values, Cursor cursor) {
        this.check = check;
        this.values = values;
        this.cursor = cursor;
        this.filter = new NarrowSteps(cursor).filter(check.test(), values, true, kept -> passed = kept.count());
    }

    @Override
    public void accept(Batch batch) throws Exception {
        int[] rows = batch.rows();
        passed = 0;
        filter.accept(batch);
        if (passed < batch.count()) {
            batch.enter(cursor).row = rows[passed];
            throw TooManyRejects.byCheck(check.claim(), batch.value(values, rows[passed]));
        }
    }
}
