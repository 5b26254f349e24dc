package io.rondo.engine.planned.targets;

import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import io.rondo.engine.planned.io.TrackedSource;
import io.rondo.engine.planned.position.Position;

/**
 * Notices that a program's mirror has rows which its source has deleted. A cursor shows no such row, but the mirror then outgrows the
 * source. New rows can hide that for one run, so the position notes the source's size for the next, which finds them in the mirror too.
 */
final class DeletedRows {
    /** Before the mirror's name, among the targets of a position. */
    private static final String NOTE = "rows of the source of ";

    private DeletedRows() {}

    /**
     * @param mirrored how many rows the mirror has before this run
     * @param refills whether the job reads its source from the start if the mirror is empty
     */
    static void refuse(
            String mirror,
            long mirrored,
            String source,
            TrackedSource.Size size,
            Position last,
            Position next,
            boolean refills) {
        String key = NOTE + mirror;
        long before = Long.parseLong(last.targets().getOrDefault(key, Long.toString(size.rows())));
        if (mirrored > Math.min(before, size.rows())) {
            Warnings.refuse(
                    Finding.MIRROR_KEEPS_ROWS,
                    "The mirror " + mirror + " has " + mirrored + " rows, but " + source
                            + (size.rows() <= before
                                    ? " has only " + size.rows()
                                    : " had only " + before + " at the last run")
                            + ". An upsert keeps the rows that its source deletes. Nothing was touched. Delete those rows from the mirror"
                            + (refills
                                    ? ", or empty it, and the next run fills it with the rows that the source still has"
                                    : "")
                            + ". To follow deletions in each run, keep the mirror with bin/rondo copy --incremental.");
        }
        if (size.asRead()) {
            next.targets().put(key, Long.toString(size.rows()));
        }
    }
}
