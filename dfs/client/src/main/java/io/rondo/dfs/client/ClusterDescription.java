package io.rondo.dfs.client;

import io.rondo.base.rpc.Address;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.Membership.Member;
import io.rondo.coordination.Role;
import io.rondo.dfs.client.ClusterProtocol.ClusterView;
import java.util.List;

/** Describes the cluster as ZooKeeper knows it. Addresses may be out of date. Calls block. */
public final class ClusterDescription {
    private ClusterDescription() {}

    public static ClusterView of(Coordination coordination) {
        List<Member> members = coordination.membership().members();
        return new ClusterView(
                addresses(members, Member.MASTER),
                addresses(members, Member.STORAGE),
                leader(coordination, Role.JOBMASTER),
                leader(coordination, Role.NAMESPACE));
    }

    /** The masters and storage nodes. */
    public static List<Address> servers(Coordination coordination) {
        return coordination.membership().members().stream()
                .map(member -> Address.parse(member.rpc()))
                .toList();
    }

    public static List<Address> masters(Coordination coordination) {
        return addresses(coordination.membership().members(), Member.MASTER).stream()
                .map(Address::parse)
                .toList();
    }

    /** Returns the cluster's feature level, after raising it if the request says so. */
    public static ClusterProtocol.Level upgrade(Coordination coordination, ClusterProtocol.Upgrade upgrade) {
        int newest = FeatureLevels.SUPPORTED.newest();
        if (upgrade.finalise()) {
            coordination.finalise(newest);
        }
        return new ClusterProtocol.Level(coordination.level(), newest);
    }

    private static List<String> addresses(List<Member> members, String kind) {
        return members.stream()
                .filter(member -> member.kind().equals(kind))
                .map(Member::rpc)
                .toList();
    }

    private static String leader(Coordination coordination, Role role) {
        return coordination
                .leader(role)
                .map(Coordination.LeaderHint::advertised)
                .orElse("");
    }
}
