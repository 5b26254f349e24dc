package io.rondo.tests.simulation;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.SnapshotPages;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One call of a client: what its copies did in a leader's core, and what the client was told. */
final class WatchedRequest {
    final String kind;
    private final List<Object> changes = new ArrayList<>();
    private final List<Object> withoutChange = new ArrayList<>();

    /** Null while the client waits. */
    private Object told;

    WatchedRequest(String kind) {
        this.kind = kind;
    }

    /** A copy has changed the state durably. */
    void tookEffect(Object reply) {
        changes.add(comparable(reply));
    }

    void changedNothing(Object reply) {
        withoutChange.add(comparable(reply));
    }

    /** @param reply a reply or a RondoException */
    void told(Object reply) {
        boolean unknown = reply instanceof RondoException failure && failure.kind() == ErrorKind.RETRYABLE;
        told = unknown ? Optional.empty() : comparable(reply);
    }

    boolean isOver() {
        return told != null;
    }

    /** The state in the reply to an export is not kept for copies, nor are the stages of a job. */
    private static Object comparable(Object reply) {
        if (reply instanceof RondoException refusal) {
            return refusal.code();
        }
        if (reply instanceof SnapshotPages) {
            return "export-interrupted";
        }
        return reply instanceof JobStatus status ? status.withoutStages() : reply;
    }

    /** Checks that at most one copy took effect, and that the client was told what happened, or nothing. */
    Optional<String> violation() {
        if (changes.size() > 1) {
            return Optional.of(kind + " took effect more than once");
        }
        boolean truthful = told instanceof Optional || (changes.isEmpty() ? withoutChange : changes).contains(told);
        return truthful ? Optional.empty() : Optional.of(this + (changes.isEmpty() ? " never ran" : " took effect"));
    }

    @Override
    public String toString() {
        return "a " + kind + " that was answered with " + told;
    }
}
