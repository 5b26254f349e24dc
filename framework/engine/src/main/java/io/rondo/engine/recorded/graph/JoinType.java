package io.rondo.engine.recorded.graph;

/** Which records without a partner a join keeps, and what it makes of those with partners. */
public enum JoinType {
    INNER,
    LEFT,
    RIGHT,
    FULL,
    /** Keeps all, and gives one result for each key. */
    COGROUP,
    /** Passes on each left record that has a partner, once. */
    SEMI,
    /** Passes on each left record that has no partner. */
    ANTI;

    /** Whether left records without a partner are kept. */
    public boolean keepsLeft() {
        return this == LEFT || this == FULL || this == COGROUP || this == ANTI;
    }

    /** Whether right records without a partner are kept. */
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
