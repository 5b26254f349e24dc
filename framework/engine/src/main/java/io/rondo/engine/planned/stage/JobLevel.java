package io.rondo.engine.planned.stage;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.wire.FeatureLevels;

/**
 * The feature level of a job, which a submission states in its fingerprint. It is the newest level of the client that planned
 * the job, until a master moves the job to its own. Only workers of exactly that level run its tasks, since they must all
 * write the same map outputs. So a change to plans or shuffles raises the newest level of {@link FeatureLevels#SUPPORTED}.
 */
public final class JobLevel {
    /** The level of the jobs that this version plans. */
    public static final int CURRENT = FeatureLevels.SUPPORTED.newest();

    /** Stands for a stored submission that states no level, as up to 0.4.0. */
    public static final int LAST_UNSTATED = 5;

    private static final char SEPARATOR = ':';

    private JobLevel() {}

    /** Returns the fingerprint of a plan or of a submission with this version's level. */
    public static String stamp(String fingerprint) {
        return Integer.toString(CURRENT) + SEPARATOR + unstamp(fingerprint);
    }

    /** Returns the fingerprint of a submission's plan. Throws USER {@code wrong-version} if the job is too new. */
    public static String unstamp(String fingerprint) {
        requireSupported(of(fingerprint));
        return fingerprint.substring(fingerprint.indexOf(SEPARATOR) + 1);
    }

    /** Throws USER {@code wrong-version} if this version cannot run jobs of the level. */
    public static void requireSupported(int level) {
        FeatureLevels.SUPPORTED.require("The job", level);
    }

    /** The failure of an undecided job whose plan this version cannot run. */
    public static RondoException tooOld() {
        return RondoException.user(
                ErrorCode.WRONG_VERSION,
                "The job was submitted with a release whose jobs this version cannot run, and has committed nothing."
                        + " Submit it again with this version.");
    }

    /** Returns the level that a submission's fingerprint states, or else {@link #LAST_UNSTATED}. */
    public static int of(String fingerprint) {
        int end = fingerprint.indexOf(SEPARATOR);
        try {
            return end < 0 ? LAST_UNSTATED : Integer.parseInt(fingerprint, 0, end, 10);
        } catch (NumberFormatException e) {
            return LAST_UNSTATED;
        }
    }
}
