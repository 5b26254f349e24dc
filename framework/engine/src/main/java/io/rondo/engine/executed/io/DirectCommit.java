package io.rondo.engine.executed.io;

import io.rondo.engine.planned.io.Participant;
import io.rondo.engine.recorded.graph.JobPlan;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Commits a job's sinks from one process, for an engine without a journal. The engine calls {@link #reserve}, runs the
 * tasks, calls {@link #prepare} and {@link #publish}, and closes it in any case. No step is repeated.
 */
public final class DirectCommit implements AutoCloseable {
    /** As with a master, so that a sink can tell that its reservation is no repetition. */
    private static final long FIRST_CALL = 1;

    private final List<Participant> participants;
    private final Map<Participant, String> prepared = new HashMap<>();
    private final Deque<Participant> toClean = new ArrayDeque<>();
    private boolean committed;
    private long call = FIRST_CALL;

    /** @param job as {@link io.rondo.api.io.Attempt#job} */
    public DirectCommit(JobPlan plan, String job) {
        this.participants = Participant.of(plan, job);
    }

    public void reserve() {
        for (Participant participant : participants) {
            toClean.add(participant);
            participant.reserve(FIRST_CALL, "", List.of());
        }
    }

    /** @param receipts of each task's chosen attempt, as {@link TaskOutputs#prepare} returns them */
    public void prepare(List<Map<Integer, String>> receipts) {
        for (Participant participant : participants) {
            prepared.put(participant, participant.prepare(++call, receipts));
        }
    }

    /** Decides to commit. If a sink fails now, it and the later ones stay prepared, for a person to publish. */
    public void publish() {
        committed = true;
        toClean.clear();
        for (Participant participant : participants) {
            participant.publish(++call, prepared.get(participant));
            toClean.add(participant);
        }
    }

    /** Cleans the sinks, all of them even if one fails. Before {@link #publish}, that aborts the job. */
    @Override
    public void close() {
        Participant next = toClean.poll();
        if (next != null) {
            try {
                next.clean(++call, committed ? Optional.of(prepared.get(next)) : Optional.empty());
            } finally {
                close();
            }
        }
    }
}
