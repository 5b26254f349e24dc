package io.rondo.api;

/**
 * Steps that were added to a released interface have a default, so that a user's own implementation of it, such as a
 * wrapper, still compiles. Rondo's implementations override them all.
 */
final class LaterSteps {
    private LaterSteps() {}

    static IllegalPlan missing(Object implementation, String step) {
        return new IllegalPlan(implementation.getClass().getName() + " does not have the step " + step
                + ". Override that method, or call it on the object that Rondo has made.");
    }
}
