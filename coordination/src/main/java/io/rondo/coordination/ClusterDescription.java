package io.rondo.coordination;

import io.rondo.base.rpc.Address;
import io.rondo.coordination.Membership.Member;
import java.util.List;

/** Describes the cluster as ZooKeeper knows it. Addresses may be out of date. Calls block. */
public final class ClusterDescription {
    private ClusterDescription() {}

    /** Makes a description of addresses. A leader's address is empty while there is none. */
    public interface View<V> {
        V of(List<String> masters, List<String> storage, String leadingMaster, String namespaceLeader);
    }

    public static <V> V of(Coordination coordination, View<V> view) {
        List<Member> members = coordination.membership().members();
        return view.of(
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
