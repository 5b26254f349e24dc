package io.rondo.coordination;

import static org.junit.jupiter.api.Assertions.assertSame;

import io.rondo.base.leader.SnapshotStore;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** A candidate that records the beginnings and ends of its terms. */
public final class RecordingCandidate implements Coordination.TermListener {

    private final BlockingQueue<Term> granted = new LinkedBlockingQueue<>();
    private final BlockingQueue<Term> ended = new LinkedBlockingQueue<>();
    private Coordination.Candidacy candidacy;

    private RecordingCandidate() {}

    public static RecordingCandidate campaign(
            Coordination session, Role role, String advertised, SnapshotStore snapshots) {
        RecordingCandidate recorder = new RecordingCandidate();
        recorder.candidacy = session.campaign(role, advertised, snapshots, recorder);
        return recorder;
    }

    public void withdraw() {
        candidacy.close();
    }

    @Override
    public void granted(Term term) {
        granted.add(term);
    }

    @Override
    public void ended(Term term) {
        ended.add(term);
    }

    public Term awaitGranted() throws InterruptedException {
        return granted.take();
    }

    public void awaitEnded(Term expected) throws InterruptedException {
        assertSame(expected, ended.take());
    }

    /** Returns the next term; null if none has begun. */
    public Term pollGranted() {
        return granted.poll();
    }
}
