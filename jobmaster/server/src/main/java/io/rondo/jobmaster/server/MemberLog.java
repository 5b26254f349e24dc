package io.rondo.jobmaster.server;

import io.rondo.base.log.StateLog;
import io.rondo.base.log.StateLog.State;
import io.rondo.coordination.Membership;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerInfo;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the daemons that come and go: masters and storage nodes as ZooKeeper has them, workers as the leader does. */
final class MemberLog {
    private static final Logger LOG = LoggerFactory.getLogger(MemberLog.class);

    private final StateLog members = new StateLog(LOG);
    private final StateLog workers = new StateLog(LOG);
    private long epoch;

    void members(List<Membership.Member> all) {
        Map<String, State> states = new TreeMap<>();
        for (Membership.Member member : all) {
            String kind = member.kind().equals(Membership.Member.MASTER) ? "Master " : "Storage node ";
            states.put(kind + member.id() + " at " + member.rpc(), State.fine("has joined"));
        }
        members.update(states);
    }

    /** A new term begins without workers, which does not mean that they have gone. */
    synchronized void workers(long ofEpoch, List<WorkerInfo> all) {
        if (ofEpoch != epoch) {
            epoch = ofEpoch;
            workers.reset();
        }
        Map<String, State> states = new TreeMap<>();
        all.forEach(worker -> states.put("Worker " + worker.worker() + " on " + worker.host(), state(worker)));
        workers.update(states);
    }

    private static State state(WorkerInfo worker) {
        return switch (worker.state()) {
            case ACTIVE -> State.fine("takes work, slots: " + worker.slots());
            case SUSPECT -> State.trouble("gets no work for now, since too many attempts have failed there");
            case DRAINING -> State.fine("is being drained");
            case DRAINED -> State.fine("is drained and can be stopped");
        };
    }
}
