package io.rondo.coordination.zookeeper;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.base.wire.Wire;
import io.rondo.coordination.Membership;
import io.rondo.coordination.Membership.Member;
import java.util.List;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;

/** The node with the cluster's finalised feature level. A term begins in a transaction that checks this node. */
final class FeatureLevelNode {
    private static final Wire<Content> WIRE = Wire.of(Content.class);

    private final ZooKeeperSession session;
    private final Membership membership;
    private final FeatureLevels supported;

    private record Content(int level) {}

    /** @param version of the node */
    record Finalised(int level, int version) {}

    FeatureLevelNode(ZooKeeperSession session, Membership membership, FeatureLevels supported) {
        this.session = session;
        this.membership = membership;
        this.supported = supported;
    }

    /** Returns level 0 and version -1 if no process has ever led. */
    Finalised read() throws Exception {
        try {
            Stat stat = new Stat();
            Content content = WIRE.decode(session.readSynced(ZooKeeperPaths.level(), stat));
            return new Finalised(content.level(), stat.getVersion());
        } catch (KeeperException.NoNodeException e) {
            return new Finalised(0, -1);
        }
    }

    /** Returns the level for a new term. The first term finalises the highest level that all members support. */
    Finalised forTerm() throws Exception {
        Finalised known = read();
        if (known.level() == 0) {
            session.ensure(ZooKeeperPaths.level(), WIRE.encode(new Content(newestOfAll())));
            known = read();
        }
        supported.require(known.level());
        return known;
    }

    private int newestOfAll() {
        int newest = supported.newest();
        for (Member member : membership.members()) {
            FeatureLevels levels = FeatureLevels.parse(member.version());
            if (levels.newest() == 0) {
                throw RondoException.user(
                        ErrorCode.WRONG_VERSION,
                        "An older version of Rondo still runs at " + member.rpc()
                                + " and cannot read the data of this version. Stop it: see docs/operate/upgrade.md.");
            }
            newest = Math.min(newest, levels.newest());
        }
        return newest;
    }

    CuratorOp check(Finalised known) throws Exception {
        return session.client()
                .transactionOp()
                .check()
                .withVersion(known.version())
                .forPath(ZooKeeperPaths.level());
    }

    void finalise(int level) throws Exception {
        supported.require(level);
        List<String> others = membership.members().stream()
                .filter(member -> !FeatureLevels.parse(member.version()).has(level))
                .map(Member::rpc)
                .toList();
        if (!others.isEmpty()) {
            throw RondoException.user(
                    ErrorCode.WRONG_VERSION,
                    "The feature level " + level + " is not supported at " + String.join(", ", others)
                            + ". Start the new version there first.");
        }
        Finalised known = read();
        if (level < known.level()) {
            throw RondoException.user(
                    ErrorCode.WRONG_VERSION,
                    "The cluster has the feature level " + known.level() + " already, and there is no way back to "
                            + level + ".");
        }
        if (known.level() == 0) {
            session.ensure(ZooKeeperPaths.level(), WIRE.encode(new Content(level)));
        } else if (level > known.level()) {
            session.client()
                    .setData()
                    .withVersion(known.version())
                    .forPath(ZooKeeperPaths.level(), WIRE.encode(new Content(level)));
        }
    }
}
