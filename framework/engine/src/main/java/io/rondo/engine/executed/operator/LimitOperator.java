package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.engine.recorded.graph.Form;

/** Gives records to a step only as long as a later step wants to show the results. */
final class LimitOperator extends ObjectOperator {
    private final OperatorContext context;
    private final Emitter<Object, Object> out;
    private final long most;

    LimitOperator(OperatorContext context) {
        this.context = context;
        this.out = context.objects();
        this.most = context.step().form() instanceof Form.First first ? first.count() : Long.MAX_VALUE;
    }

    @Override
    public void emit(Object key, Object value) {
        rows++;
        if (!context.hasShownEnough()) {
            out.emit(key, value);
            if (rows == most) {
                context.hasItsRows();
            }
        }
    }
}
