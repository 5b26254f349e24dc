package io.rondo.base.wire;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The feature levels that a version of Rondo supports. A level defines which records, snapshot pages and messages
 * exist. A cluster writes only those of its finalised level. So daemons of two neighbouring versions can run together
 * and take over from each other, until {@code bin/ring upgrade} finalises the next level.
 *
 * <p>Each call states its levels: a handshake would cost short-lived clients a round trip, and go stale when the peer
 * is upgraded. The receiver checks them before it authenticates or decodes, since both can change between versions.
 *
 * @param oldest the lowest level that can be read and written
 * @param newest the highest level that can be read and written
 */
public record FeatureLevels(int oldest, int newest) {
    /**
     * The levels of stored data that this version reads, and of clusters that it leads. Its {@code oldest} never rises. A new
     * kind of record needs a higher {@code newest}, and the annotation {@link Since}.
     */
    public static final FeatureLevels SUPPORTED = new FeatureLevels(1, 9);

    /** The levels of the daemons and clients with which this version talks: its own, and that of the release before it. */
    public static final FeatureLevels PEERS = SUPPORTED.from(8);

    /** What nearly every request announces. */
    private static final String OWN = PEERS.announced();

    private static final Pattern ANNOUNCED = Pattern.compile("(\\d{1,5})-(\\d{1,5})");
    /** Stands for versions without feature levels. */
    private static final FeatureLevels NONE = new FeatureLevels(0, 0);

    /** Older formats have a length in the place of the mark, and no length is negative. */
    private static final int MARK = 0xFEA7_0000;

    private static final int MARKED = 0xFFFF;

    /** Returns the text that daemons and clients send to their peers. */
    public String announced() {
        return oldest + "-" + newest;
    }

    /** Parses {@link #announced}. Null and any other text come from versions without feature levels. */
    public static FeatureLevels parse(String announced) {
        if (OWN.equals(announced)) {
            return PEERS;
        }
        Matcher levels = ANNOUNCED.matcher(announced == null ? "" : announced);
        return levels.matches()
                ? new FeatureLevels(Integer.parseInt(levels.group(1)), Integer.parseInt(levels.group(2)))
                : NONE;
    }

    /** Returns the int32 that precedes stored data with this level. */
    public static int mark(int level) {
        return MARK | level;
    }

    /**
     * Returns true if stored data begins with a {@link #mark}, and false if a version without feature levels wrote
     * it.
     */
    public static boolean isMark(int first) {
        return (first & ~MARKED) == MARK;
    }

    /**
     * Throws USER {@code wrong-version} if this version cannot read stored data with this mark.
     *
     * @param subject the data; the message begins with it
     */
    public void requireMarked(String subject, int mark) {
        require(subject, mark & MARKED);
    }

    public boolean has(int level) {
        return level >= oldest && level <= newest;
    }

    /** Returns the levels that can read a message which needs {@code level}. */
    public FeatureLevels from(int level) {
        return new FeatureLevels(Math.max(oldest, level), newest);
    }

    /** Throws USER {@code wrong-version} if this version does not support the cluster's level. */
    public void require(int level) {
        require("This cluster", level);
    }

    /**
     * Throws USER {@code wrong-version} if this version does not support the level.
     *
     * @param subject has the level; the message begins with it
     */
    public void require(String subject, int level) {
        if (!has(level)) {
            throw RondoException.user(
                    ErrorCode.WRONG_VERSION,
                    subject + " has the feature level " + level + ", and this version of Rondo supports " + this
                            + ". Start a version that supports it: see docs/operate/upgrade.md.");
        }
    }

    /** Throws USER {@code wrong-version} if a caller has no level in common with this version. */
    public void requireCommon(FeatureLevels callers) {
        if (callers.newest < oldest || callers.oldest > newest) {
            throw RondoException.user(
                    ErrorCode.WRONG_VERSION,
                    "The caller needs the feature levels " + callers
                            + ", and the version that was called supports the feature levels " + this + ". Upgrade the "
                            + (callers.newest < oldest ? "caller" : "daemon that was called")
                            + ": see docs/operate/upgrade.md.");
        }
    }

    /** Returns the levels for use in messages. */
    @Override
    public String toString() {
        return oldest == newest ? String.valueOf(oldest) : oldest + " to " + newest;
    }
}
