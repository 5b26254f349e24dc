package io.rondo.tests.faults.machines;

import io.rondo.minicluster.Machines;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Gives each daemon of a cluster its own network namespace, connected by a bridge with this process, as if each ran on
 * its own machine. Only {@code ip} of iproute2 is used, as the superuser. The bridge is in a namespace of its own,
 * where this machine's firewall does not filter its traffic.
 *
 * <p>One direction of a link is cut by a wrong entry in the sender's neighbour table: packets go to an address that
 * does not exist, without an error. So the kernel only needs to support namespaces, veth and bridges.
 */
public final class NetworkNamespaces implements Machines, AutoCloseable {
    private static final String UNUSED_MAC = "02:00:00:00:00:01";
    private static final String BRIDGE = "bridge";
    private static final String SUBNET = Subnets.reserve(ProcessHandle.current().pid());

    /** Distinguishes this run from others on the same machine. */
    private final String tag = Long.toString(ProcessHandle.current().pid(), Character.MAX_RADIX);

    private final String hub = "rondo-" + tag;
    private final String ownWire = "rondo" + tag;
    private final Map<String, Integer> numbers = new LinkedHashMap<>();
    private final Set<String> isolated = new TreeSet<>();
    private final Map<String, Set<String>> cuts = new LinkedHashMap<>();

    private NetworkNamespaces() {}

    /**
     * Creates the networks. Returns empty without {@code ip}, without the right to use it, or with {@code
     * -Drondo.namespaces=false}.
     */
    public static Optional<NetworkNamespaces> make() {
        if (!Boolean.parseBoolean(System.getProperty("rondo.namespaces", "true"))) {
            return Optional.empty();
        }
        NetworkNamespaces made = new NetworkNamespaces();
        try {
            made.ip("netns add " + made.hub);
            made.ip("-n " + made.hub + " link add " + BRIDGE + " type bridge");
            made.ip("-n " + made.hub + " link set " + BRIDGE + " up");
            made.ip("link add " + made.ownWire + " type veth peer name self netns " + made.hub);
            made.ip("-n " + made.hub + " link set self master " + BRIDGE + " up");
            made.ip("addr add " + SUBNET + "254/24 dev " + made.ownWire);
            made.ip("link set " + made.ownWire + " up");
            return Optional.of(made);
        } catch (IOException e) {
            System.out.println("no network namespaces: " + e.getMessage());
            made.close();
            return Optional.empty();
        }
    }

    private void ip(String words) throws IOException {
        List<String> command = new ArrayList<>(List.of("ip"));
        command.addAll(List.of(words.split(" ")));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        try {
            if (process.waitFor() != 0) {
                throw new IOException("ip " + words + ": " + output.strip());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted at ip " + words, e);
        }
    }

    /** The daemon's address. Its network is created at the first call. */
    @Override
    public synchronized String address(String daemon) {
        if (!numbers.containsKey(daemon)) {
            numbers.put(daemon, numbers.size() + 1);
            try {
                ip("netns add " + space(daemon));
                ip("link add " + wire(daemon) + " netns " + hub + " type veth peer name eth0 netns " + space(daemon));
                ip("-n " + hub + " link set " + wire(daemon) + " master " + BRIDGE + " up");
                ip("-n " + space(daemon) + " addr add " + own(daemon) + "/24 dev eth0");
                ip("-n " + space(daemon) + " link set lo up");
                ip("-n " + space(daemon) + " link set eth0 up");
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        }
        return own(daemon);
    }

    private String own(String daemon) {
        return SUBNET + numbers.get(daemon);
    }

    private String space(String daemon) {
        return hub + "-" + numbers.get(daemon);
    }

    private String wire(String daemon) {
        return "wire" + numbers.get(daemon);
    }

    @Override
    public List<String> command(String daemon, List<String> words) {
        address(daemon);
        return Stream.concat(Stream.of("ip", "netns", "exec", space(daemon)), words.stream())
                .toList();
    }

    /** Cuts all links of a daemon. */
    synchronized void isolate(String daemon) throws IOException {
        ip("-n " + hub + " link set " + wire(daemon) + " down");
        isolated.add(daemon);
    }

    /** Cuts one direction between two daemons. */
    synchronized void cut(String from, String to) throws IOException {
        ip("-n " + space(from) + " neigh replace " + own(to) + " lladdr " + UNUSED_MAC + " dev eth0 nud permanent");
        cuts.computeIfAbsent(from, any -> new TreeSet<>()).add(to);
    }

    /** Restores all links. */
    synchronized void mend() throws IOException {
        for (String daemon : isolated) {
            ip("-n " + hub + " link set " + wire(daemon) + " up");
        }
        isolated.clear();
        for (Map.Entry<String, Set<String>> from : cuts.entrySet()) {
            for (String to : from.getValue()) {
                ip("-n " + space(from.getKey()) + " neigh del " + own(to) + " dev eth0");
            }
        }
        cuts.clear();
    }

    /** Deletes all networks. The processes in them must have ended. */
    @Override
    public synchronized void close() {
        for (String daemon : numbers.keySet()) {
            ipIfPossible("netns del " + space(daemon));
        }
        ipIfPossible("link del " + ownWire);
        ipIfPossible("netns del " + hub);
        numbers.clear();
    }

    private void ipIfPossible(String words) {
        try {
            ip(words);
        } catch (IOException e) {
            return; // it did not exist
        }
    }
}
