package io.rondo.dfs.namespace.core;

import io.rondo.base.wire.Wire;
import io.rondo.base.wire.WireException;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.testing.leader.CommandFuzz;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Random;

/**
 * {@link RandomRequests} as decoded from the wire, and the commands that the namespace leader sends to itself because
 * of them.
 */
final class RandomCommands implements CommandFuzz.Commands<NamespaceCommand> {
    private static final Wire<NamespaceRequest> REQUESTS = Wire.of(NamespaceRequest.class);
    private static final int MAX_WAITING = 100;

    private final RandomRequests requests = new RandomRequests();
    private final Deque<NamespaceCommand> own = new ArrayDeque<>();

    @Override
    public NamespaceCommand next(Random random) {
        if (!own.isEmpty() && random.nextBoolean()) {
            return own.remove();
        }
        while (true) {
            NamespaceRequest request = requests.next(random);
            try {
                return new NamespaceCommand.ClientRequest(withoutProgress(REQUESTS.decode(REQUESTS.encode(request))));
            } catch (WireException e) {
                continue; // the request cannot be sent
            }
        }
    }

    /** Removes the progress of nodes, which only the current leader knows: a successor would decide differently. */
    private static NamespaceRequest withoutProgress(NamespaceRequest request) {
        if (request instanceof NamespaceRequest.AsUser as && as.request() != null) {
            return new NamespaceRequest.AsUser(as.user(), withoutProgress(as.request()));
        }
        return request instanceof NamespaceRequest.NodeReport report
                ? new NamespaceRequest.NodeReport(
                        report.node(),
                        report.cluster(),
                        report.founded(),
                        report.deletedThrough(),
                        0,
                        report.misplacedSlots(),
                        report.health(),
                        report.failed())
                : request;
    }

    @Override
    public void answered(NamespaceCommand command, Object reply) {
        Object found = reply instanceof NamespaceSearch search ? search.run() : reply;
        if (found instanceof NamespaceCommand next) {
            own.add(next);
        }
        if (found instanceof NamespaceReply.Sealed sealed && own.size() < MAX_WAITING) {
            own.addAll(RandomRequests.answers(
                    new NamespaceEffect.ReadManifest(sealed.directory().inode(), sealed.manifest())));
        }
        requests.learn(found);
    }

    /** Nodes can tell a leader that its journal is an older copy. */
    @Override
    public boolean leadersHearMore() {
        return true;
    }

    /** Replies with arrays, functions or times cannot be compared. */
    @Override
    public boolean sameOfEachLeader(NamespaceCommand command) {
        NamespaceRequest request = command instanceof NamespaceCommand.ClientRequest asked
                ? RandomRequests.innermost(asked.request())
                : null;
        return !(request instanceof NamespaceRequest.Export // its reply is the whole state
                || request instanceof NamespaceRequest.GetTable
                || request instanceof NamespaceRequest.DescribeRing
                || request instanceof NamespaceRequest.FindLiveChunks
                || request instanceof NamespaceRequest.FenceIdleWriters
                || request instanceof NamespaceRequest.DiscardChunks
                || request instanceof NamespaceRequest.DeleteOrphans);
    }
}
