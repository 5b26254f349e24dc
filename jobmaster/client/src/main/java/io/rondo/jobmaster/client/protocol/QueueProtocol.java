package io.rondo.jobmaster.client.protocol;

import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcMethod;
import java.util.List;
import java.util.Set;

/** The jobmaster's RPC methods for queues. */
public final class QueueProtocol {
    private QueueProtocol() {}

    private static final Set<PeerRole> CLIENTS = Set.of(PeerRole.CLIENT, PeerRole.MASTER);

    public static final RpcMethod<ListQueues, QueueList> LIST =
            new RpcMethod<>("jobmaster/queues", ListQueues.class, QueueList.class, CLIENTS);

    /** Makes all of the changes or none, and replies when they are durable. It can be repeated. */
    public static final RpcMethod<ChangeQueues, WorkerProtocol.Acknowledged> CHANGE =
            new RpcMethod<>("jobmaster/change-queues", ChangeQueues.class, WorkerProtocol.Acknowledged.class, CLIENTS);

    public record ListQueues() {}

    /**
     * @param set rules to add; a rule that exists keeps the properties that are not given
     * @param remove names of rules to remove before that
     * @param replace whether all rules are removed before that
     */
    public record ChangeQueues(List<QueueRule> set, List<String> remove, boolean replace) {}

    /**
     * @param queues those with a rule or with unfinished jobs, sorted by name
     * @param slots of all workers that are given work
     */
    public record QueueList(List<QueueInfo> queues, int slots) {}

    /**
     * A queue at this moment.
     *
     * @param rule what is in force; no property is null
     * @param jobs its unfinished jobs
     * @param running the slots that they take; a prefetched map counts as one
     * @param waiting their tasks that have their inputs and no slot
     */
    public record QueueInfo(QueueRule rule, int jobs, int running, int waiting) {
        public String name() {
            return rule.name();
        }
    }
}
