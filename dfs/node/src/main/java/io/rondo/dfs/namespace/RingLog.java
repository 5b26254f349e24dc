package io.rondo.dfs.namespace;

import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.lifecycle.RepeatedTask;
import io.rondo.base.log.StateLog;
import io.rondo.base.log.StateLog.State;
import io.rondo.coordination.leader.LeaderHost;
import io.rondo.dfs.namespace.core.NamespaceCommand;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs how the namespace leader's view of the storage nodes changes. */
final class RingLog implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RingLog.class);

    private final StateLog nodes = new StateLog(LOG);
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("ring-log"));

    /** Looks every second while the host leads. */
    void watch(LeaderHost<NamespaceCommand, ?, ?> host) {
        thread.scheduleWithFixedDelay(RepeatedTask.loggingFailures(() -> look(host)), 1, 1, TimeUnit.SECONDS);
    }

    private void look(LeaderHost<NamespaceCommand, ?, ?> host) {
        if (host.term().isEmpty()) {
            nodes.reset();
            return;
        }
        Object reply = host.submit(new NamespaceCommand.ClientRequest(new NamespaceRequest.DescribeRing()))
                .exceptionally(refusal -> refusal)
                .join();
        if (reply instanceof NamespaceReply.Ring ring) {
            Map<String, State> states = new TreeMap<>();
            ring.nodes()
                    .forEach(one -> states.put(
                            "Storage node " + one.node().id() + " at "
                                    + one.node().rpc(),
                            state(one)));
            nodes.update(states);
        }
    }

    private static State state(NamespaceReply.RingNode node) {
        return switch (node.state()) {
            case UP ->
                node.health().volumeFailures().isEmpty()
                        ? State.fine("is up")
                        : State.trouble("has failed disks: " + node.health().volumeFailures());
            case SUSPECT -> State.trouble("does not report");
            case DRAINING -> State.fine("is being drained");
            case LOST -> State.trouble("is lost, so other nodes take its slots");
        };
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
