package io.rondo.engine.recorded.graph;

/** What a join makes of records with and without a match. All operators that join follow this one table. */
public enum JoinType {
    // for a left record with a match, one without, and a right record without
    INNER(Result.PAIRS, Result.NOTHING, Result.NOTHING),
    LEFT(Result.PAIRS, Result.PAIR_WITH_NULL, Result.NOTHING),
    RIGHT(Result.PAIRS, Result.NOTHING, Result.PAIR_WITH_NULL),
    FULL(Result.PAIRS, Result.PAIR_WITH_NULL, Result.PAIR_WITH_NULL),
    COGROUP(Result.GROUPS, Result.GROUPS, Result.GROUPS),
    SEMI(Result.ITSELF, Result.NOTHING, Result.NOTHING),
    ANTI(Result.NOTHING, Result.ITSELF, Result.NOTHING);

    /** What becomes of a record. */
    public enum Result {
        NOTHING,
        /** The record is passed on once, as it is. */
        ITSELF,
        /** The function is called with the record and each match. */
        PAIRS,
        PAIR_WITH_NULL,
        /** The function is called once for the key, with all values of both sides. */
        GROUPS
    }

    private final Result matched;
    private final Result leftAlone;
    private final Result rightAlone;

    JoinType(Result matched, Result leftAlone, Result rightAlone) {
        this.matched = matched;
        this.leftAlone = leftAlone;
        this.rightAlone = rightAlone;
    }

    public Result ofLeft(boolean hasMatch) {
        return hasMatch ? matched : leftAlone;
    }

    /** Whether left records with a match are kept. */
    public boolean keepsMatches() {
        return matched != Result.NOTHING;
    }

    /** Whether left records without a match are kept. */
    public boolean keepsLeft() {
        return leftAlone != Result.NOTHING;
    }

    /** Whether right records without a match are kept. */
    public boolean keepsRight() {
        return rightAlone != Result.NOTHING;
    }

    /** Whether the join only chooses among the left records. It then calls no function, and its sides stay. */
    public boolean filters() {
        return matched == Result.ITSELF || leftAlone == Result.ITSELF;
    }

    /** Whether the function takes all values of a key at once. */
    public boolean groups() {
        return matched == Result.GROUPS;
    }

    /** The join that keeps only the matches, for a table that has only a part of the right side. */
    public JoinType onlyMatches() {
        return filters() ? SEMI : INNER;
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
