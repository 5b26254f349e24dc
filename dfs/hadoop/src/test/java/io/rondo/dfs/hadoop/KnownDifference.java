package io.rondo.dfs.hadoop;

import io.rondo.dfs.hadoop.Operations.Operation;
import org.apache.hadoop.hdfs.protocol.NSQuotaExceededException;
import org.apache.hadoop.security.AccessControlException;

/** Where the store differs from HDFS on purpose. Each constant is a row of the table in {@code docs/operate/store.md}. */
enum KnownDifference {
    /** {@link HdfsSubject} recovers a lease before it appends, and after a writer has failed. */
    LEASES("Leases"),

    /** {@link HdfsSubject} updates the length with each sync. {@link Subject} does not compare the time of a file with a stream. */
    OPEN_FILES("Status of an open file"),

    /** {@link HdfsSubject} removes the directories that a refused operation has made. */
    QUOTAS("Quotas") {
        @Override
        boolean ends(Object onHdfs, Subject hdfs) {
            return onHdfs instanceof NSQuotaExceededException && hdfs.hasTakenSnapshots();
        }
    },

    SUMMARIES("Content summaries") {
        @Override
        boolean excuses(Object onHdfs, Object inStore) {
            return says(onHdfs, "access=READ_EXECUTE") && inStore instanceof Operations.Count;
        }
    },

    /** {@link HdfsSubject} waits until a truncation is done. */
    TRUNCATE("Truncate"),

    /** {@link Subject} does not compare how such a stream ends. */
    OWN_REMOVAL("Removing an open file"),

    /** {@link Subject} lets the superuser make these. */
    NO_EFFECT("Changes without effect"),

    /** {@link HdfsSubject} narrows their mode. */
    NEW_PARENTS("New parent directories"),

    CONCAT("Concat") {
        @Override
        boolean skips(Operation operation, Object onHdfs) {
            return says(onHdfs, HdfsSubject.EMPTY_SOURCE);
        }
    },

    /** {@link Comparison} lists the classes that must agree. */
    EXCEPTIONS("Classes of exceptions"),

    BELOW_FILE("Paths below a file") {
        @Override
        boolean excuses(Object onHdfs, Object inStore) {
            return says(onHdfs, "(is not a directory)") && isRefusal(inStore);
        }
    },

    TWO_REASONS("Two reasons to refuse") {
        @Override
        boolean excuses(Object onHdfs, Object inStore) {
            return isRefusal(onHdfs)
                    && isRefusal(inStore)
                    && (onHdfs instanceof AccessControlException || inStore instanceof AccessControlException);
        }
    },

    /** {@link Subject} compares neither the times in a snapshot, which HDFS does not always keep, nor the time of its directory. */
    SNAPSHOTS("Snapshots") {
        @Override
        boolean skips(Operation operation, Object onHdfs) {
            return says(onHdfs, "Nested snapshottable")
                    || (operation.text().contains(" renames ")
                            && says(onHdfs, "snapshottable and already has snapshots"));
        }
    };

    final String row;

    KnownDifference(String row) {
        this.row = row;
    }

    /** Whether HDFS has refused what the store allows, so that the store must not be given the operation. */
    boolean skips(Operation operation, Object onHdfs) {
        return false;
    }

    /** Whether the trees may differ from now on, so that the rest of the sequence says nothing. */
    boolean ends(Object onHdfs, Subject hdfs) {
        return false;
    }

    /** Whether two outcomes differ, but leave equal trees. */
    boolean excuses(Object onHdfs, Object inStore) {
        return false;
    }

    private static boolean says(Object outcome, String words) {
        return outcome instanceof Exception refusal
                && String.valueOf(refusal.getMessage()).contains(words);
    }

    private static boolean isRefusal(Object outcome) {
        return outcome instanceof Exception || outcome.equals(false);
    }
}
