package io.rondo.commit.run;

import io.rondo.commit.output.ClusterClaim;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.planned.io.IdClaims;
import io.rondo.engine.planned.io.PendingCommit.Progress;
import io.rondo.engine.planned.io.PendingTables;
import io.rondo.engine.planned.io.RunLedger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A job's commit in one database or Iceberg table. Each step reads the job's state anew, and runs with the class loader that has
 * the driver.
 *
 * @param job as {@link io.rondo.api.io.Attempt#job}
 * @param found the state when the settlement began
 */
record LostTables(RunSites sites, Sinks program, RunLedger ledger, String job, PendingTables found) {
    private interface Step {
        void take() throws IOException;
    }

    /** The commits of all jobs that have not ended in the targets of these programs, alive or not. */
    static List<LostTables> in(RunSites sites, List<Sinks> programs) throws IOException {
        List<LostTables> all = new ArrayList<>();
        for (Sinks program : programs) {
            for (RunLedger ledger : program.ledgers(sites, false).all()) {
                take(
                        sites,
                        program,
                        () -> ledger.pendingCommits()
                                .forEach((job, found) -> all.add(new LostTables(sites, program, ledger, job, found))));
            }
        }
        return all;
    }

    Optional<ClusterClaim> claim() {
        return ClusterClaim.parse(found.claim());
    }

    void publish() throws IOException {
        take(
                sites,
                program,
                () -> read().orElseThrow(() -> new IOException("somebody else has just ended it"))
                        .publish());
    }

    /**
     * The run id is settled first, since nothing leads to it once the job has ended.
     *
     * @param committed whether the job has committed; a target without rows cannot show that
     */
    void abandon(boolean committed) throws IOException {
        take(sites, program, () -> {
            Optional<PendingTables> now = read(); // it is empty if the target was named twice
            if (now.isPresent()) {
                Progress progress = now.get().progress();
                IdClaims.settleAny(
                        ledger, job, progress == Progress.COMMITTED || (committed && progress == Progress.EMPTY));
                now.get().abandon();
            }
        });
    }

    private Optional<PendingTables> read() throws IOException {
        return Optional.ofNullable(ledger.pendingCommits().get(job));
    }

    private static void take(RunSites sites, Sinks program, Step step) throws IOException {
        JobStorages.Use storages = sites.useStorages();
        try (storages) {
            program.call(() -> {
                try {
                    step.take();
                    return null;
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
