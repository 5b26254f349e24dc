package io.rondo.engine.recorded.graph;

/** Which records without a match a join keeps, and what it makes of those with matches. */
public enum JoinType {
    INNER,
    LEFT,
    RIGHT,
    FULL,
    /** Keeps all, and gives one result for each key. */
    COGROUP,
    /** Passes on each left record that has a match, once. */
    SEMI,
    /** Passes on each left record that has no match. */
    ANTI;

    /** Whether left records without a match are kept. */
    public boolean keepsLeft() {
        return this == LEFT || this == FULL || this == COGROUP || this == ANTI;
    }

    /** Whether right records without a match are kept. */
    public boolean keepsRight() {
        return this == RIGHT || this == FULL || this == COGROUP;
    }

    /** Whether the join only chooses among the left records. It then calls no function, and its sides stay. */
    public boolean filters() {
        return this == SEMI || this == ANTI;
    }

    JoinType swapped() {
        return switch (this) {
            case LEFT -> RIGHT;
            case RIGHT -> LEFT;
            case SEMI, ANTI -> throw new IllegalStateException("the sides of a " + this + " join cannot be exchanged");
            default -> this;
        };
    }
}
