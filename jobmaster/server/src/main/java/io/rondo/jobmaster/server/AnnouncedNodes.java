package io.rondo.jobmaster.server;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.StartupWait;
import io.rondo.base.rpc.Address;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.Membership;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The storage nodes that are registered in ZooKeeper now or, if ZooKeeper is unreachable or none is registered, at the
 * last successful look. So a master finds nodes that started after it.
 */
final class AnnouncedNodes implements Supplier<List<Address>> {
    private static final Logger LOG = LoggerFactory.getLogger(AnnouncedNodes.class);

    private final Coordination coordination;
    private volatile List<Address> last = List.of();

    private AnnouncedNodes(Coordination coordination) {
        this.coordination = coordination;
    }

    /** Waits for the first node, since a master cannot work without one. */
    static AnnouncedNodes await(Coordination coordination) {
        AnnouncedNodes nodes = new AnnouncedNodes(coordination);
        return new StartupWait(LOG, "a storage node").retrying(() -> {
            if (nodes.get().isEmpty()) {
                throw RondoException.retryable(
                        ErrorCode.NO_CLUSTER, "None has announced itself in ZooKeeper. Start one with bin/storage.");
            }
            return nodes;
        });
    }

    @Override
    public List<Address> get() {
        try {
            List<Address> now = coordination.membership().members().stream()
                    .filter(member -> member.kind().equals(Membership.Member.STORAGE))
                    .map(member -> Address.parse(member.rpc()))
                    .toList();
            if (!now.isEmpty()) {
                last = now;
            }
        } catch (RondoException e) {
            LOG.debug("the storage nodes cannot be asked for now", e);
        }
        return last;
    }
}
