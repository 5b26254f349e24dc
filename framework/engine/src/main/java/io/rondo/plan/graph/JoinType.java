package io.rondo.plan.graph;

/** Which records without a partner a join keeps. */
public enum JoinType {
    INNER,
    LEFT,
    RIGHT,
    FULL,
    /** Keeps all, and gives one result for each key. */
    COGROUP;

    public boolean keepsLeft() {
        return this != INNER && this != RIGHT;
    }

    public boolean keepsRight() {
        return this != INNER && this != LEFT;
    }

    JoinType swapped() {
        return switch (this) {
            case LEFT -> RIGHT;
            case RIGHT -> LEFT;
            default -> this;
        };
    }
}
