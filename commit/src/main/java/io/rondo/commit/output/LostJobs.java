package io.rondo.commit.output;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.text.ShellWords;
import io.rondo.commit.output.ForeignOutput.Owner;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.Storage;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Frees the outputs that a cluster's lost jobs had only reserved, and words the advice on all others. A job is lost if its
 * reservation names this cluster, and the master no longer runs it. A restore raises the epoch in the ids of jobs, so no later job has its id.
 */
public final class LostJobs {
    /** Stands for the job of a reservation that has lost its owner's name. */
    public static final String UNKNOWN = "unknown";

    private final Supplier<String> cluster;
    private final Predicate<Owner> hasEnded;

    /** @param hasEnded asks the master, which throws {@code no-such-job} for a job that it does not know */
    public LostJobs(Supplier<String> cluster, Predicate<Owner> hasEnded) {
        this.cluster = cluster;
        this.hasEnded = hasEnded;
    }

    /** Returns whether the holder was a lost job, and the output is free now. */
    public boolean free(Storage storage, String uri, Owner holder) throws IOException {
        Optional<ClusterClaim> claim = holder.claim().filter(any -> isSubmission(holder.submission()));
        return claim.isPresent()
                && isLost(holder, claim.get())
                && DirectoryOutput.of(storage, claim.get().target(uri), holder).freeIfOnlyReserved();
    }

    private boolean isLost(Owner holder, ClusterClaim claim) {
        try {
            return !claim.cluster().isEmpty() && claim.cluster().equals(cluster.get()) && hasEnded.test(holder);
        } catch (RondoException e) {
            return e.is(ErrorCode.NO_SUCH_JOB);
        }
    }

    /** An id becomes part of the paths that are deleted, so it must not be the name of anything else. */
    public static boolean isSubmission(String id) {
        return id.matches("[0-9a-f-]{36}");
    }

    /** Sentences on how to free an output whose holder has left no record. */
    public static String advice(Owner holder, String uri) {
        if (holder.claim().isEmpty()) {
            return "If that job runs no more, free the output with " + giveUpCommand(holder.submission(), uri) + ".";
        }
        return advice(holder.submission(), holder.claim().get());
    }

    /** Sentences on how to settle a job that has described itself. */
    public static String advice(String id, ClusterClaim claim) {
        return "If its cluster has lost that job or is gone, undo it with bin/rondo recover --abort "
                + ShellWords.quoted(id) + " "
                + Stream.concat(claim.directories().stream().map(LostJobs::word), claim.tableArguments().stream())
                        .collect(Collectors.joining(" "))
                + ", or finish it with --commit in place of --abort."
                + (claim.others().isEmpty()
                        ? ""
                        : " Commit only if its rows are in " + String.join(" and ", claim.others())
                                + ", and otherwise use --give-up.");
    }

    public static String giveUpCommand(String id, String uri) {
        return "bin/rondo recover --give-up " + ShellWords.quoted(id) + " " + word(uri);
    }

    private static String word(String uri) {
        return ShellWords.path(LocalStorage.readable(uri));
    }

    static RondoException reservedBy(Optional<Owner> holder, String destination) {
        return RondoException.user(
                "output-reserved",
                "The output " + destination + " is being written by "
                        + holder.map(of -> "the job " + of.job() + " (submission " + of.submission() + ")")
                                .orElse("another job")
                        + ". " + adviceOnAny(holder, destination));
    }

    private static String adviceOnAny(Optional<Owner> holder, String destination) {
        return holder.isEmpty() || holder.get().run().isEmpty()
                ? "Wait for its end, or stop it with bin/jobs kill. "
                        + advice(holder.orElse(new Owner(UNKNOWN, "?")), destination)
                : "Wait for its end. It runs without a cluster; if it dies, the next such run or bin/rondo recover"
                        + " cleans up after it, on HDFS or from another machine after two minutes.";
    }
}
