package io.rondo.cli;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.security.Certificates;
import io.rondo.base.text.ControlCharacters;
import io.rondo.base.text.JsonObject;
import io.rondo.base.text.Quantities;
import io.rondo.command.Printout;
import io.rondo.dfs.client.CheckProtocol.Cause;
import io.rondo.dfs.client.CheckProtocol.Daemon;
import io.rondo.dfs.client.CheckProtocol.Failure;
import io.rondo.dfs.client.CheckProtocol.Port;
import io.rondo.dfs.client.CheckProtocol.Received;
import io.rondo.dfs.client.CheckProtocol.Result;
import io.rondo.dfs.client.CheckProtocol.Status;
import io.rondo.dfs.client.CheckProtocol.Target;
import io.rondo.dfs.client.SettingsAnnouncer;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.jobmaster.client.protocol.WorkerHealth;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Turns what the masters and this process have found into the problems that {@code bin/check} prints. */
final class CheckReport {
    /** As in the alert for clocks. */
    private static final long MAX_SKEW_MILLIS = 10_000;

    /** As in the alert for full disks. */
    private static final long MIN_FREE_BYTES = 32 << 20;

    private static final int MAX_NAMED = 6;
    private static final String HERE = "this host";

    private final Set<Daemon> daemons = new LinkedHashSet<>();
    private final Map<Daemon, Result> results = new LinkedHashMap<>();

    /** How far each clock is ahead of this host's, by the title of its daemon. */
    private final Map<String, Long> clocks = new TreeMap<>();

    private final Set<Target> announced = new LinkedHashSet<>();
    private final Set<Target> shared = new LinkedHashSet<>();
    private final List<Problem> ofStore = new ArrayList<>();
    private final List<Problem> ofWorkers = new ArrayList<>();
    private boolean anyMaster;
    private boolean anyLeads;
    private Result own;

    /**
     * @param address that it is about, or empty
     * @param daemons that have it
     */
    private record Problem(Cause cause, String address, List<String> daemons, String message) {}

    /** @param time when the status arrived, by this host's clock */
    void add(Status status, long time) {
        anyMaster = true;
        anyLeads |= status.leads();
        daemons.addAll(status.daemons());
        announced.addAll(status.targets());
        Set<Target> seen = new HashSet<>();
        status.targets().stream()
                .filter(target -> target.port() == Port.SHUFFLE && !seen.add(target))
                .forEach(shared::add);
        for (Received received : status.results()) {
            Daemon daemon =
                    new Daemon(received.result().role(), received.result().name());
            results.put(daemon, received.result());
            clocks.put(title(daemon), received.aheadMillis() + status.clock() - time);
        }
    }

    void addOwn(Result result) {
        own = result;
        clocks.put(HERE, 0L);
    }

    /** A size of 0 means that the worker could not measure its disk. */
    void addWorker(String name, String address, WorkerHealth health) {
        if (health.scratchSize() > 0 && health.scratchFree() < MIN_FREE_BYTES) {
            String title = title(new Daemon(PeerRole.WORKER, name));
            ofWorkers.add(new Problem(
                    Cause.FULL_DISK,
                    address,
                    List.of(title),
                    "The scratch disk of " + title + " is full: " + Quantities.bytes(health.scratchFree()) + " of "
                            + Quantities.bytes(health.scratchSize())
                            + " are free.\n  Make room there, or restart the worker with another --scratch."));
        }
    }

    void addStoreRefusal(String why) {
        ofStore.add(new Problem(Cause.REFUSED, "", List.of(), why));
    }

    void addStore(NamespaceReply.Ring ring) {
        if (!ring.lostJournal().isEmpty()) {
            addStoreRefusal(ring.lostJournal());
            return;
        }
        for (NamespaceReply.RingNode node : ring.nodes()) {
            long lag = Objects.requireNonNullElse(node.health().copyLagMillis(), 0L) + node.sinceReport();
            if (node.state() != NamespaceReply.NodeState.LOST
                    && lag > NamespaceRequest.NodeHealth.MAX_COPY_LAG_MILLIS) {
                String title = title(new Daemon(PeerRole.STORAGE, node.node().rpc()));
                ofStore.add(
                        new Problem(
                                Cause.LAGGING_COPY,
                                node.node().rpc(),
                                List.of(title),
                                "The copy of the namespace on " + title + " is " + Quantities.duration(lag)
                                        + " behind.\n  Check that the node runs and can write to its disk. The namespace leader's log has the reason."));
            }
        }
        if (ring.hasLostChunks()) {
            ofStore.add(new Problem(
                    Cause.LOST_CHUNKS,
                    "",
                    List.of(),
                    "No storage node has a whole replica of " + Quantities.count(ring.lostChunks(), "chunk")
                            + ".\n  bin/ring fsck names the files."));
        }
    }

    boolean hasLeader() {
        return anyLeads;
    }

    boolean awaitsResults() {
        return !silent().isEmpty();
    }

    /** A daemon that reaches no master is still known from ZooKeeper. A minicluster in one process speaks for all of a role. */
    private List<Daemon> silent() {
        Set<Daemon> expected = new LinkedHashSet<>(daemons);
        for (Target target : announced) {
            PeerRole role = target.port() == Port.MASTER
                    ? PeerRole.MASTER
                    : target.port() == Port.STORAGE ? PeerRole.STORAGE : null;
            if (role != null && !daemons.contains(new Daemon(role, SettingsAnnouncer.ALL_IN_ONE))) {
                expected.add(new Daemon(role, target.address()));
            }
        }
        return expected.stream().filter(daemon -> !results.containsKey(daemon)).toList();
    }

    /** Throws RETRYABLE {@code no-cluster}, with what this host has found, if no master has answered a client. */
    Printout printout() {
        Map<String, Result> byTitle = new TreeMap<>();
        results.forEach((daemon, result) -> byTitle.put(title(daemon), result));
        byTitle.put(HERE, own);
        List<Problem> problems = Stream.of(
                        failedTries(byTitle),
                        expiries(byTitle),
                        wrongClocks(),
                        missing(),
                        ofStore.stream(),
                        ofWorkers.stream())
                .flatMap(some -> some)
                .toList();
        int tried = byTitle.values().stream().mapToInt(Result::tried).sum();

        StringBuilder text = new StringBuilder();
        problems.forEach(problem -> text.append(problem.message()).append('\n'));
        text.append(problems.isEmpty() ? "No problem" : Quantities.count(problems.size(), "problem"))
                .append(" in ")
                .append(Quantities.count(tried, "connection"))
                .append(
                        results.isEmpty()
                                ? " from this host."
                                : " from this host and " + Quantities.count(results.size(), "daemon") + ".");
        if (own.role() == PeerRole.CLIENT && !anyMaster) {
            throw RondoException.retryable(
                    ErrorCode.NO_CLUSTER, "No master could be asked to check the daemons.\n" + text);
        }
        if (!anyMaster) {
            text.append(" With an administrator's bundle, bin/check has every daemon try its addresses.");
        }
        return Printout.checked(
                problems.isEmpty(),
                ControlCharacters.escapedLines(text.toString()),
                new JsonObject()
                        .with(
                                "daemons",
                                byTitle.keySet().stream()
                                        .filter(title -> !title.equals(HERE))
                                        .toList())
                        .with("connections", tried)
                        .with(
                                "problems",
                                problems.stream().map(CheckReport::fields).toList()));
    }

    /** One problem for all who fail at an address in the same way. */
    private static Stream<Problem> failedTries(Map<String, Result> byTitle) {
        Map<Failure, List<String>> who = new LinkedHashMap<>();
        byTitle.forEach((title, result) -> result.failures()
                .forEach(failure ->
                        who.computeIfAbsent(failure, any -> new ArrayList<>()).add(title)));
        return who.entrySet().stream().map(same -> {
            Failure failure = same.getKey();
            return new Problem(
                    failure.cause(),
                    failure.target().address(),
                    same.getValue(),
                    "Cannot reach " + failure.target().title() + " from " + named(same.getValue()) + ".\n  "
                            + failure.why());
        });
    }

    private static Stream<Problem> expiries(Map<String, Result> byTitle) {
        return byTitle.entrySet().stream()
                .filter(one -> one.getValue().expiry() != null
                        && one.getValue().expiry() - one.getValue().clock() < Certificates.EXPIRY_WARNING.toMillis())
                .map(one -> new Problem(
                        Cause.EXPIRY,
                        "",
                        List.of(one.getKey()),
                        "The certificate of " + one.getKey() + " is valid only until "
                                + Instant.ofEpochMilli(one.getValue().expiry())
                                + ".\n  An administrator renews it with bin/secrets renew."));
    }

    /** The median counts as the right time. */
    private Stream<Problem> wrongClocks() {
        long median = clocks.values().stream().sorted().toList().get(clocks.size() / 2);
        return clocks.entrySet().stream()
                .filter(clock -> Math.abs(clock.getValue() - median) > MAX_SKEW_MILLIS)
                .map(clock -> new Problem(
                        Cause.CLOCK,
                        "",
                        List.of(clock.getKey()),
                        "The clock of " + clock.getKey() + " is "
                                + Quantities.duration(Math.abs(clock.getValue() - median))
                                + (clock.getValue() > median ? " ahead of" : " behind")
                                + " the others.\n  Run NTP on that host (timedatectl set-ntp true)."));
    }

    private Stream<Problem> missing() {
        List<Problem> problems = new ArrayList<>();
        for (Daemon daemon : silent()) {
            problems.add(
                    new Problem(
                            Cause.SILENT_DAEMON,
                            "",
                            List.of(title(daemon)),
                            "No result came from " + title(daemon)
                                    + ".\n  It has just stopped, or reaches no master. Start it again, or run bin/check on its host, with its settings."));
        }
        for (Target target : shared) {
            problems.add(new Problem(
                    Cause.SHARED_ADDRESS,
                    target.address(),
                    List.of(),
                    "Several workers announce " + target.address() + ".\n  Give each its own rondo.host or --port."));
        }
        if (anyMaster && !anyLeads) {
            problems.add(
                    absent(
                            "No master that answers is the leader.\n  Check that most ZooKeeper servers run and reach each other."));
        }
        if (anyMaster && daemons.stream().noneMatch(daemon -> daemon.role() == PeerRole.WORKER)) {
            problems.add(absent(
                    "No worker has reached a master.\n  Start one, or run bin/check on its host, with its settings."));
        }
        return problems.stream();
    }

    private static Problem absent(String message) {
        return new Problem(Cause.MISSING_DAEMON, "", List.of(), message);
    }

    private static String title(Daemon daemon) {
        return daemon.role().name().toLowerCase(Locale.ROOT) + " " + daemon.name();
    }

    private static String named(List<String> titles) {
        return titles.size() <= MAX_NAMED
                ? String.join(", ", titles)
                : String.join(", ", titles.subList(0, MAX_NAMED)) + " and " + (titles.size() - MAX_NAMED) + " more";
    }

    private static JsonObject fields(Problem problem) {
        return new JsonObject()
                .with("cause", problem.cause())
                .with("address", problem.address())
                .with("daemons", problem.daemons())
                .with("message", problem.message().replace("\n ", ""));
    }
}
