package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.StateScope;
import io.rondo.engine.recorded.graph.Step;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Refuses records from the {@code cleanup} of a class that is declared stateless. It does so with and without lent cores,
 * so that a test finds the fault.
 */
final class StatelessCleanup {
    private StatelessCleanup() {}

    interface Cleanup {
        void run(Emitter<Object, Object> out) throws Exception;
    }

    /** A declaration also covers steps such as a combiner's, whose mapper is the engine's and emits at its end. */
    static boolean appliesTo(Step step) {
        return step.state() == StateScope.STATELESS
                && step.form() instanceof Form.Opaque opaque
                && (opaque.mapperClass().isPresent() || step.verb().equals("reduce"));
    }

    static void run(Step step, Cleanup cleanup, TaskHost host) throws Exception {
        long named = host.namedRecords();
        AtomicBoolean emitted = new AtomicBoolean();
        StrictEmitter<Object, Object> out = new StrictEmitter<>((key, value) -> emitted.set(true));
        cleanup.run(out);
        out.end(host);
        if (emitted.get() || host.namedRecords() > named) {
            Object given = step.functions().get(0);
            throw new EmittedInCleanup(given instanceof Class<?> type ? type : given.getClass(), step.verb());
        }
    }
}
