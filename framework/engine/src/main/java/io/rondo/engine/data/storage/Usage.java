package io.rondo.engine.data.storage;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;

/**
 * What a file or a tree takes, and its quotas, which are negative if it has none.
 *
 * @param names of files and directories, its own included
 * @param space the bytes of all replicas
 */
public record Usage(long names, long space, long nameQuota, long spaceQuota) {
    public static final Usage NOTHING = new Usage(0, 0, -1, -1);

    /** A file of one byte: a job for which there is less room need not begin. */
    public static final Usage LEAST = new Usage(1, 1, -1, -1);

    public boolean hasQuota() {
        return nameQuota >= 0 || spaceQuota >= 0;
    }

    public Usage plus(Usage added) {
        return new Usage(names + added.names, space + added.space, nameQuota, spaceQuota);
    }

    public Usage minus(Usage removed) {
        return new Usage(names - removed.names, space - removed.space, nameQuota, spaceQuota);
    }

    /** That of the same directory with nothing in it. */
    public Usage emptied() {
        return new Usage(1, 0, nameQuota, spaceQuota);
    }

    /** Throws a USER error if a quota is exceeded. */
    public void requireWithinQuota(String directory) {
        require(ErrorCode.NAME_QUOTA_EXCEEDED, directory, names, nameQuota, "names");
        require(ErrorCode.SPACE_QUOTA_EXCEEDED, directory, space, spaceQuota, "bytes, replicas included");
    }

    private static void require(ErrorCode code, String directory, long needed, long quota, String unit) {
        if (quota >= 0 && needed > quota) {
            throw RondoException.user(
                    code,
                    "The directory " + directory + " may hold " + quota + " " + unit + ", and with the job's files it"
                            + " would hold at least " + needed + ". Remove something, or have the quota raised.");
        }
    }
}
