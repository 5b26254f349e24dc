package io.rondo.commit.run;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.fault.FaultPoint;
import io.rondo.base.log.Warnings;
import io.rondo.base.text.Quantities;
import io.rondo.base.time.Backoff;
import io.rondo.commit.output.DirectoryOutput;
import io.rondo.commit.output.ForeignOutput;
import io.rondo.commit.output.Obstacle;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.executed.connector.OutputLost;
import io.rondo.engine.planned.io.ConnectorFailure;
import io.rondo.engine.planned.io.Memo;
import io.rondo.engine.planned.io.Participant;
import io.rondo.engine.recorded.CounterNames;
import io.rondo.jobmaster.client.protocol.BlockedNotes;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.TaskManifest;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;

/** Takes the steps of a run's outputs in this process, for the run itself or for its recovery. For one thread. */
final class RunOutputs {
    /** A master's calls have the ordinal of their step, which is below 4, in their upper half. */
    private static final long FIRST_ROUND = 4;

    private static final int SINK_TRIES = 3;
    /** Spark does not wait for the tasks that it kills, which can add files until their directory is gone. */
    private static final int CLEANING_TRIES = 10;

    private final RunRecord run;
    private final RunSites sites;
    private final Optional<Sinks> program;
    private final int recovery;
    private final boolean recovering;
    private final Map<Integer, Participant> sinks;
    /** The sinks whose reservation has not succeeded, as far as this process knows. */
    private final Set<Integer> unreserved = new HashSet<>();

    private long call;

    /** @param recovery its number, or 0 for the run itself; the calls of committers grow with it */
    RunOutputs(RunRecord run, RunSites sites, Optional<Sinks> program, int recovery) {
        this.run = run;
        this.sites = sites;
        this.program = program;
        this.recovery = recovery;
        this.recovering = recovery > 0;
        this.sinks = program.map(own -> own.actingFor(run)).orElse(Map.of());
        this.call = (FIRST_ROUND + recovery) << Integer.SIZE;
    }

    /** The names of the run's sinks that the program lacks. */
    List<String> missingSinks() {
        Map<Integer, RunRecord.SinkGroup> missing = new TreeMap<>(run.sinks());
        missing.keySet().removeAll(sinks.keySet());
        return missing.values().stream().map(RunRecord.SinkGroup::name).toList();
    }

    void reserveSinks(List<Memo.ForTable> memos) {
        unreserved.addAll(sinks.keySet());
        sinks.forEach((output, sink) -> {
            AtomicLong tries = new AtomicLong(); // from 1, as a master counts, so that a sink knows a repeated call
            run(unused -> sink.reserve(tries.incrementAndGet(), "", memos));
            unreserved.remove(output);
        });
    }

    /** Returns the decision that may now be proposed. */
    Decision prepare(List<TaskManifest> chosen, Map<String, Long> counters) throws IOException {
        List<Map<Integer, String>> written =
                chosen.stream().map(TaskManifest::receipts).toList();
        Map<Integer, String> receipts = new TreeMap<>();
        for (int i = 0; i < run.outputs().size(); i++) {
            int output = i;
            if (sinks.containsKey(output)) {
                receipts.put(output, call(number -> sinks.get(output).prepare(number, written)));
            } else if (RunRecord.isDirectory(run.outputs().get(output))) {
                String receipt = directory(run.outputs().get(output))
                        .prepare(
                                chosen.stream()
                                        .flatMap(manifest -> manifest.files(output).stream())
                                        .toList(),
                                counters);
                receipts.put(output, receipt);
            }
        }
        return new Decision(true, receipts, counters);
    }

    /** Publishes what is not published yet, however long that takes, and notes in the log that all is. */
    void publish(Decision decision, RunLog log, BlockedPublication blocked) throws IOException {
        if (log.isPublished()) {
            return; // what has been cleaned cannot tell that it was published
        }
        for (int output = 0; output < run.outputs().size(); output++) {
            publishUntilItHolds(output, decision, log, blocked);
        }
        log.markPublished(run);
    }

    /** Publishes only the sinks that it has. */
    void publishSinks(Decision decision, RunLog log, BlockedPublication blocked) throws IOException {
        for (int output : sinks.keySet()) {
            publishUntilItHolds(output, decision, log, blocked);
        }
    }

    private void publishUntilItHolds(int output, Decision decision, RunLog log, BlockedPublication blocked)
            throws IOException {
        Backoff.Streak pauses = new Backoff.Streak(sites.clock());
        while (true) {
            try {
                publish(output, decision);
                return;
            } catch (IOException | RondoException | ConnectorFailure e) {
                if (!mayPass(e) || isOvertaken(log)) {
                    throw e;
                }
                if (!awaitRetry(blocked, e, pauses.nextMillis())) {
                    throw e;
                }
            }
        }
    }

    /**
     * A sink is promised its calls whatever it throws, unless it tells a recovery that its output is lost. A recovery may
     * be on a machine that lacks a directory.
     */
    private boolean mayPass(Exception e) {
        return (e instanceof ConnectorFailure && !(recovering && e.getCause() instanceof OutputLost))
                || (!recovering && !(e instanceof RondoException known && known.kind() != ErrorKind.RETRYABLE));
    }

    /** A sink refuses all calls that are older than a recovery's. */
    private boolean isOvertaken(RunLog log) {
        try {
            return log.isTakenOverFrom(recovery);
        } catch (IOException e) {
            return false; // what blocks the output may block the log too
        }
    }

    private static boolean awaitRetry(BlockedPublication blocked, Exception e, long millis) {
        try {
            return blocked.awaitRetry(BlockedNotes.PUBLICATION + reason(e) + ". Trying again.", millis);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void publish(int output, Decision decision) throws IOException {
        if (sinks.containsKey(output)) {
            run(number ->
                    sinks.get(output).publish(number, decision.committed(output).orElseThrow()));
            FaultPoint.SINK_PUBLISHED.reached();
        } else if (isOutOfReach(run.outputs().get(output))) {
            long rows = decision.counters().getOrDefault(CounterNames.REJECTED_ROWS, 0L);
            if (rows > 0) {
                Warnings.notice(
                        "The dead run has rejected " + Quantities.count(rows, "bad row") + ", and its directory "
                                + Recovery.readable(run.outputs().get(output).uri()) + " is not here to be published.");
            }
        } else if (RunRecord.isDirectory(run.outputs().get(output))) {
            publish(
                    directory(run.outputs().get(output)),
                    decision.committed(output).orElseThrow());
        }
    }

    /**
     * Rejects may have gone with the dead run's container, and must not keep its other outputs from being published. Their
     * reservation also proves that they are the run's, whoever has written its record.
     */
    private boolean isOutOfReach(OutputTarget output) throws IOException {
        return recovering
                && RunRecord.isDirectory(output)
                && run.rejects().contains(output.uri())
                && !directory(output).holder().equals(Optional.of(run.owner()));
    }

    private void publish(DirectoryOutput output, String receipt) throws IOException {
        try {
            output.publish(receipt);
        } catch (NoSuchFileException e) {
            // A recovery may find that the run has published and cleaned, and that the output was removed since.
            if (!recovering
                    || !run.writesOneDirectory()
                    || !(output instanceof ForeignOutput files && files.ready().equals(e.getFile()))) {
                throw e;
            }
        }
    }

    /** Cleans all sinks that it has, and returns the failures. */
    List<String> cleanSinks(Decision decision) {
        List<String> failures = new ArrayList<>();
        sinks.forEach((output, sink) -> {
            try {
                run(number -> sink.clean(number, decision.committed(output)));
                FaultPoint.SINK_CLEANED.reached();
            } catch (ConnectorFailure e) {
                // An unreserved sink may never be reached, and holds no rows, but it may hold a claim to an id.
                if (!unreserved.contains(output) || !run.runId().isEmpty()) {
                    failures.add(e.getMessage());
                }
            }
        });
        return failures;
    }

    /** Removes the links to the run from the tables that it has. */
    void unlink() {
        program.ifPresent(own -> new Ledgers(own, sinks.values(), sites, false).unlink(run.place()));
    }

    /** Cleans all directories, which releases their reservations, and returns the failures. */
    List<String> cleanDirectories() {
        List<String> failures = new ArrayList<>();
        for (OutputTarget target : run.outputs()) {
            if (RunRecord.isDirectory(target)) {
                clean(target).ifPresent(failures::add);
            }
        }
        return failures;
    }

    private Optional<String> clean(OutputTarget target) {
        for (int tries = 1; ; tries++) {
            try {
                if (!isOutOfReach(target)) {
                    directory(target).clean();
                }
                return Optional.empty();
            } catch (IOException | RondoException e) {
                if (tries == CLEANING_TRIES) {
                    return Optional.of(target.uri() + ": " + e);
                }
            }
        }
    }

    private DirectoryOutput directory(OutputTarget target) {
        return sites.output(target, run.owner());
    }

    private void run(LongConsumer step) {
        call(number -> {
            step.accept(number);
            return "";
        });
    }

    private String call(LongFunction<String> step) {
        for (int tries = 1; ; tries++) {
            JobStorages.Use storages = sites.useStorages();
            try (storages) {
                return program.orElseThrow().call(() -> step.apply(++call));
            } catch (ConnectorFailure e) {
                if (!e.isTransient() || tries == SINK_TRIES) {
                    throw e;
                }
            }
        }
    }

    /** Why a step has failed, as a clause. */
    static String reason(Exception e) {
        if (e instanceof RondoException known
                && known.code().equals("destination-in-the-way")
                && known.getCause() instanceof Obstacle obstacle) {
            return obstacle.getMessage(); // the caller gives its own advice
        }
        boolean inWords =
                e instanceof ConnectorFailure || e instanceof RondoException || e.getClass() == IOException.class;
        return (inWords ? e.getMessage() : e.toString()).replaceFirst("\\.$", "");
    }
}
