package io.rondo.engine.planned.stage;

import io.rondo.base.wire.FeatureLevels;

/**
 * The feature level of a job, which is the newest level of the client that planned it. Only a worker that has this level
 * may run the job, and it must write the same map outputs as every other such worker. So a change to plans or shuffles
 * raises the newest level of {@link FeatureLevels#SUPPORTED}.
 *
 * <p>A submission states its level in its fingerprint. Masters of all releases keep the fingerprint, and workers of all
 * releases compare it, so an older worker refuses the job even if an older master assigns it.
 */
public final class JobLevel {
    /** The level of the jobs that this version plans. */
    public static final int CURRENT = FeatureLevels.SUPPORTED.newest();

    /** Up to this level, that of 0.4.0, jobs state no level, and shuffles have a format that this version lacks. */
    public static final int LAST_UNSTATED = 5;

    /** The level of 0.3.0. Earlier workers encode shuffles differently, so they get no job. */
    private static final int OLDEST = 4;

    private static final char SEPARATOR = ':';

    private JobLevel() {}

    /** Returns the fingerprint with which this version submits a plan. */
    public static String stamp(String planFingerprint) {
        return stamp(CURRENT, planFingerprint);
    }

    /** Returns the fingerprint of a job that needs workers of this level. */
    public static String stamp(int level, String planFingerprint) {
        return Integer.toString(level) + SEPARATOR + planFingerprint;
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

    /** Returns the level that a submission's fingerprint states, or else {@link #LAST_UNSTATED}. */
    public static int of(String fingerprint) {
        int end = fingerprint.indexOf(SEPARATOR);
        try {
            return end < 0 ? LAST_UNSTATED : Integer.parseInt(fingerprint, 0, end, 10);
        } catch (NumberFormatException e) {
            return LAST_UNSTATED;
        }
    }

    /** Returns the exact level of a job that states none. */
    public static int ofUnstated(EarlierSizes sizes) {
        return sizes.sinceLevel5() ? LAST_UNSTATED : OLDEST;
    }
}
