package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.server.core.JobRecord.OutputStep;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The progress of a job's commit.
 *
 * @param outcome the decision, as far as it is known
 * @param store the last step of the transaction in Rondo's store; each job has one, also for its tasks' manifests
 * @param outputs the last step of each output on a foreign store
 * @param receipts what the committers of sinks have returned from preparing, by output; empty texts are left out
 */
record JobCommit(Outcome outcome, OutputStep store, List<OutputStep> outputs, Map<Integer, String> receipts) {
    /** A job's decision. It is stored in snapshots, so constants are appended, never reordered. */
    enum Outcome {
        OPEN,
        COMMITTED,
        ABORTED;

        /** The transitions. A decision may be recorded again. */
        boolean mayBecome(Outcome next) {
            return switch (this) {
                case OPEN -> next == COMMITTED || next == ABORTED;
                case COMMITTED, ABORTED -> next == this;
            };
        }

        static Outcome of(boolean commit) {
            return commit ? COMMITTED : ABORTED;
        }
    }

    static JobCommit open(int outputs) {
        return new JobCommit(Outcome.OPEN, OutputStep.NONE, Collections.nCopies(outputs, OutputStep.NONE), Map.of());
    }

    JobCommit decided(Outcome known) {
        return new JobCommit(known, store, outputs, receipts);
    }

    /** Records a step of the store. A late report of an earlier step changes nothing. */
    JobCommit storeAt(OutputStep step) {
        return new JobCommit(outcome, later(store, step), outputs, receipts);
    }

    /** Records a step of an output on a foreign store. */
    JobCommit outputAt(int output, OutputStep step) {
        List<OutputStep> changed = new ArrayList<>(outputs);
        changed.set(output, later(outputs.get(output), step));
        return new JobCommit(outcome, store, List.copyOf(changed), receipts);
    }

    JobCommit withReceipt(int output, String receipt) {
        Map<Integer, String> changed = new TreeMap<>(receipts);
        changed.put(output, receipt);
        return new JobCommit(outcome, store, outputs, Collections.unmodifiableMap(changed));
    }

    /** The receipt of what a sink is to publish; empty unless the job is committed. */
    Optional<String> committed(int output) {
        return outcome == Outcome.COMMITTED ? Optional.of(receipts.getOrDefault(output, "")) : Optional.empty();
    }

    private static OutputStep later(OutputStep one, OutputStep other) {
        return one.compareTo(other) < 0 ? other : one;
    }
}
