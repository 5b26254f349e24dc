package io.rondo.dfs.node;

import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.coordination.Membership;
import io.rondo.dfs.protocol.PeerProtocol;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Keeps two processes from running as one node, which happens when a data directory is copied, as with a cloned
 * machine. A node that has only moved to another address is told apart by asking its former address.
 */
final class DuplicateCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Comparator<PeerProtocol.Incarnation> BY_START = Comparator.comparingLong(
                    PeerProtocol.Incarnation::started)
            .thenComparingLong(PeerProtocol.Incarnation::nonce);

    private final PeerProtocol.Incarnation self;
    private final List<Path> directories;
    private final RpcNetwork rpc;

    DuplicateCheck(String node, List<Path> directories, RpcNetwork rpc) {
        this.self = new PeerProtocol.Incarnation(
                node, System.currentTimeMillis(), ThreadLocalRandom.current().nextLong());
        this.directories = directories;
        this.rpc = rpc;
    }

    PeerProtocol.Incarnation self() {
        return self;
    }

    /** Throws USER {@code wrong-volume} if this node runs already. Call it before the node announces itself. */
    void requireFirst(Membership membership) {
        for (Membership.Member member : membership.members()) {
            if (member.id().equals(self.node()) && twinAt(member.rpc()).isPresent()) {
                throw refusal(member.rpc());
            }
        }
    }

    /** For twins that missed each other at their start: returns why this one must stop, if it is the later one. */
    Optional<RondoException> yieldTo(String address) {
        return twinAt(address).filter(twin -> BY_START.compare(twin, self) < 0).map(twin -> refusal(address));
    }

    private Optional<PeerProtocol.Incarnation> twinAt(String address) {
        try {
            return Optional.of(rpc.client(Address.parse(address))
                            .await(PeerProtocol.IDENTIFY, new PeerProtocol.Identify(), TIMEOUT))
                    .filter(other -> other.node().equals(self.node()) && !other.equals(self));
        } catch (RondoException e) {
            return Optional.empty(); // nothing runs there that is known to be this node
        }
    }

    private RondoException refusal(String address) {
        return RondoException.user(
                "wrong-volume",
                "The storage node " + self.node() + " runs already at " + address + ", so " + directories.get(0)
                        + " is a copy of its directory. To add a node, start it with an empty directory."
                        + " To move the node, stop it first.");
    }
}
