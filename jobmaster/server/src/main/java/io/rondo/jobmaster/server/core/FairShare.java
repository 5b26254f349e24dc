package io.rondo.jobmaster.server.core;

/**
 * The rule by which rivals share slots: the next free slot goes to the one with the fewest slots for its share.
 *
 * <p>That alone is unfair if slots are too few to divide, as with more people than slots. So a rival also has a
 * <i>lead</i>: the time for which it had slots while another waited with less. A lead counts like further slots, but at
 * most like {@value #MAX_LEAD}, so it decides whose turn it is and does not make large shares swing. Using slots that
 * nobody else wants gives no lead.
 */
final class FairShare {
    /** Having one slot too many for this long gives a lead of one slot. */
    private static final double LEAD_MILLIS = 60_000;

    private static final double MAX_LEAD = 2;

    /**
     * A lead counts in steps of ten seconds in one slot. Each change of jobs may start a process, so short tasks must
     * not take turns one by one.
     */
    private static final double TURN = 10_000 / LEAD_MILLIS;

    private FairShare() {}

    /** The rival with the lowest rank gets the next slot. */
    static double rank(int slots, double lead, int share) {
        return (slots + Math.floor(lead / TURN) * TURN) / share;
    }

    /** What a rival has received for each unit of its share, after it had these slots for some more time. */
    static double service(double lead, int slots, long millis, int share) {
        return (lead + slots * millis / LEAD_MILLIS) / share;
    }

    /** @param least the lowest service of the rivals that wait; infinite if none waits */
    static double lead(double service, double least, int share) {
        return Math.min(MAX_LEAD, Math.max(0, service - least) * share);
    }
}
