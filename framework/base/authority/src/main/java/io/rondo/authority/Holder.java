package io.rondo.authority;

import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.Principal;
import io.rondo.base.security.WorkerPool;
import io.rondo.base.text.Json;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A person, a host or a pool of workers that has a bundle.
 *
 * @param hosts all names and addresses of a host; empty for a person
 * @param zooKeeper whether it has a certificate of ZooKeeper's authority
 */
public record Holder(String name, List<String> hosts, Set<PeerRole> roles, boolean zooKeeper) {

    private static final Pattern PERSON = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.@-]{0,63}");
    private static final Pattern POOL = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?");
    private static final Pattern HOST = Pattern.compile(
            "(?=.{1,253}$)[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?(\\.[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?)*");

    /** Throws USER {@code bad-name}. */
    public static Holder person(String name) {
        if (!PERSON.matcher(name).matches() || name.equals(Principal.ENGINE)) {
            throw RondoException.user(
                    "bad-name",
                    Json.quote(name)
                            + " cannot be a user's name. It has up to 64 of the characters A-Z a-z 0-9 _ . @ -, and "
                            + Principal.ENGINE + " is the engine's own.");
        }
        return new Holder(name, List.of(), Set.of(PeerRole.CLIENT), false);
    }

    /** Throws USER {@code bad-name}. */
    public static Holder host(List<String> names, Set<PeerRole> roles, boolean zooKeeper) {
        for (String name : names) {
            if (!(HOST.matcher(name).matches() || (Address.isIpv6(name) && !name.contains("%")))) {
                throw RondoException.user(
                        "bad-name", Json.quote(name) + " is neither a host's name nor an IP address.");
            }
            if (name.toLowerCase(Locale.ROOT).endsWith(WorkerPool.DOMAIN)) {
                throw RondoException.user(
                        "bad-name", "Names that end in " + WorkerPool.DOMAIN + " are for bin/secrets pool.");
            }
        }
        List<String> hosts = names.stream().map(Address::canonical).toList();
        return new Holder(hosts.get(0), hosts, Set.copyOf(roles), zooKeeper);
    }

    /** Workers on any host. Throws USER {@code bad-name}. */
    public static Holder pool(String name) {
        if (!POOL.matcher(name).matches()) {
            throw RondoException.user(
                    "bad-name",
                    Json.quote(name) + " cannot be a pool's name. It has up to 63 letters, digits and inner hyphens.");
        }
        return new Holder(name, List.of(name + WorkerPool.DOMAIN), Set.of(PeerRole.WORKER), false);
    }

    public boolean isPool() {
        return hosts.equals(List.of(name + WorkerPool.DOMAIN));
    }
}
