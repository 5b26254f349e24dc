package io.rondo.api;

/**
 * How many rejects a job tolerates. With more, it fails and commits nothing.
 *
 * @param count the most rejects
 * @param share the largest part of an input's rows, or of a function's records, that may be rejects: from 0 to 1
 */
public record RejectLimit(long count, double share) {
    /** Any number. */
    public static final RejectLimit NONE = new RejectLimit(Long.MAX_VALUE, 1);

    public RejectLimit {
        if (count < 0) {
            throw new IllegalPlan("A limit of rejects must be 0 or more, not " + count + ".");
        }
        if (!(share >= 0 && share <= 1)) {
            throw new IllegalPlan("A share of rejects must be from 0 to 1, not " + share + ". One per cent is 0.01.");
        }
    }

    /** At most this many. */
    public static RejectLimit ofCount(long count) {
        return new RejectLimit(count, 1);
    }

    /** At most this part of the rows, such as 0.01 for one in a hundred. */
    public static RejectLimit ofShare(double share) {
        return new RejectLimit(Long.MAX_VALUE, share);
    }
}
