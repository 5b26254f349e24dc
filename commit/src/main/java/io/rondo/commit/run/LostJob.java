package io.rondo.commit.run;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.base.text.ControlCharacters;
import io.rondo.commit.output.ClusterClaim;
import io.rondo.commit.output.ForeignOutput.Owner;
import io.rondo.commit.output.LostJobs;
import io.rondo.engine.planned.io.PendingCommit;
import io.rondo.engine.planned.io.PendingCommit.Progress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Commits or aborts a lost job, if its outputs allow that. Any one of them may be the only one to show that the job has
 * committed. So each has a {@link ClusterClaim} that lists the others, and all must be named.
 *
 * <p>A URL may lead to another schema or warehouse than the job's. So a table counts as seen only if it has the job's claim.
 * While one is unseen, nothing that is prepared is dropped, and no evidence of a commit is cleaned away.
 */
final class LostJob {
    private final String id;
    private final List<LostTables> tables;
    private final Map<PendingCommit, Progress> directories = new LinkedHashMap<>();

    /** The claims of tables come first, since only they tell which sinks share a committer. */
    private final List<ClusterClaim> claims = new ArrayList<>();

    private final Set<Integer> seenTables = new HashSet<>();
    private final Set<String> seenDirectories = new HashSet<>();

    /** The name of an output for each progress that was found. */
    private final Map<Progress, String> found = new EnumMap<>(Progress.class);

    LostJob(String id, List<LostTables> tables) throws IOException {
        this.id = id;
        this.tables = tables;
        for (LostTables table : tables) {
            found.putIfAbsent(table.found().progress(), table.found().place());
            table.claim().ifPresent(claims::add);
        }
        claims.forEach(claim -> seenTables.add(claim.output()));
    }

    /** Adds a directory that the job holds. */
    void add(RunSites sites, String uri, Owner holder) throws IOException {
        ClusterClaim claim = holder.claim()
                .filter(any -> LostJobs.isSubmission(holder.submission()))
                .orElseThrow(() -> refusal("The reservation of " + Recovery.readable(uri)
                        + " does not describe its job. Run " + Recovery.commandAt(uri) + ", or use --give-up."));
        PendingCommit directory = sites.output(claim.target(uri), holder);
        claims.add(claim);
        directories.put(directory, directory.progress());
        seenDirectories.add(claim.outputs().get(claim.output()).uri());
        found.putIfAbsent(directories.get(directory), Recovery.readable(uri));
    }

    boolean holdsNothing() {
        return found.isEmpty();
    }

    /** @param namedTables the number of databases and Iceberg tables */
    void requireAllNamed(Predicate<String> isNamedDirectory, int namedTables) {
        if (claims.isEmpty()) {
            throw refusal("The job has not listed its outputs in "
                    + tables.get(0).found().place()
                    + ", so it may have committed in others. To drop what it has not published here, use --give-up.");
        } else if (namedTables < claim().tableArguments().size()
                || !claim().directories().stream().allMatch(isNamedDirectory.or(seenDirectories::contains))) {
            throw refusal("The job has further outputs, and all must be named. " + LostJobs.advice(id, claim())
                    + (unseenTables().isEmpty()
                            ? ""
                            : " It also writes " + String.join(" and ", unseenTables()) + "."));
        }
    }

    private ClusterClaim claim() {
        return claims.get(0);
    }

    private List<String> unseenTables() {
        return claim().tablesExcept(seenTables);
    }

    void abort() throws IOException {
        if (found.containsKey(Progress.COMMITTED)) {
            throw refusal("The job has committed, since it has begun to publish " + found.get(Progress.COMMITTED)
                    + ". Finish it with --commit.");
        }
        requireClear();
        if (found.containsKey(Progress.PREPARED)) {
            requireTablesSeen();
            if (!claim().others().isEmpty()) {
                throw refusal(
                        "The job may have committed in " + String.join(" and ", claim().others())
                                + ", which this command cannot see. If the job's rows are there, use --commit, and otherwise --give-up.");
            }
        }
        clean(false);
        unseenTables()
                .forEach(table -> Warnings.notice(ControlCharacters.escaped(
                        "Nothing of the job was found in " + table + ", so that is unchanged.")));
    }

    private void requireClear() {
        if (found.containsKey(Progress.UNCLEAR)) {
            throw refusal(
                    "The job's files for " + found.get(Progress.UNCLEAR)
                            + " are gone, and may have been published. If that output was moved away, put it back. Otherwise check whether it has the job's rows, and free all outputs with --give-up.");
        }
    }

    private void requireTablesSeen() {
        if (!unseenTables().isEmpty()) {
            throw refusal(
                    "The job may have committed in " + unseenTables().get(0)
                            + ", whose reservation was not found. Give the URL, user and schema that the job had. If they are right and its rows are not there, use --give-up.");
        }
    }

    void commit() throws IOException {
        if (!found.containsKey(Progress.COMMITTED)) {
            requireClear();
            // A job with an output that this command cannot see is never aborted, so an empty table must not bar its
            // commit too.
            Set<Progress> ready =
                    claim().others().isEmpty() ? Set.of(Progress.PREPARED) : Set.of(Progress.PREPARED, Progress.EMPTY);
            if (!found.containsKey(Progress.PREPARED)
                    || !ready.containsAll(found.keySet())
                    || !seenDirectories.containsAll(claim().directories())) {
                throw refusal(
                        "Not all of these outputs are prepared, and none is published. Undo the job with --abort.");
            }
            requireTablesSeen();
        }
        for (LostTables table : tables) {
            if (canPublish(table.found().progress())) {
                table.publish();
            }
        }
        for (PendingCommit directory : directories.keySet()) {
            if (canPublish(directories.get(directory))) {
                directory.publish();
            }
        }
        Optional<String> doubtful = Optional.ofNullable(
                        found.getOrDefault(Progress.RESERVED, found.get(Progress.UNCLEAR)))
                .or(() -> unseenTables().stream().findFirst());
        if (doubtful.isPresent()) {
            throw RondoException.user(
                    ErrorCode.OUTPUT_RESERVED,
                    "The job has committed, and what it had prepared is published now. But nothing to publish was found in "
                            + doubtful.get()
                            + ". Check that it is named as the job had it, and whether it has the job's rows. Then free all outputs with --give-up.");
        }
        clean(true);
    }

    private static boolean canPublish(Progress progress) {
        return progress == Progress.PREPARED || progress == Progress.COMMITTED;
    }

    /** Tables go last, since a repeated settlement would miss their claims. */
    private void clean(boolean committed) throws IOException {
        for (PendingCommit directory : directories.keySet()) {
            directory.abandon();
        }
        for (LostTables table : tables) {
            table.abandon(committed);
        }
    }

    static RondoException refusal(String why) {
        return RondoException.user(ErrorCode.OUTPUT_RESERVED, why + " Nothing was changed.");
    }
}
