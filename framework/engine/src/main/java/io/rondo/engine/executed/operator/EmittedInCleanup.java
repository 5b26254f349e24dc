package io.rondo.engine.executed.operator;

import io.rondo.api.IllegalPlan;

/** The {@code cleanup} of a class that is declared stateless has emitted a record. No retry can help. */
public final class EmittedInCleanup extends IllegalPlan {
    private static final long serialVersionUID = 1L;

    EmittedInCleanup(Class<?> type, String verb) {
        super("The cleanup of " + type.getName()
                + " emits a record, but its step is declared stateless(). Each thread has its own instance, so the"
                + " result would depend on the number of cores. Remove the declaration, or emit from " + verb + ".");
    }
}
