package io.rondo.tests.simulation;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.Core;
import io.rondo.base.rpc.ClientSessions;
import io.rondo.base.time.Clock;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.namespace.core.NamespaceCommand;
import io.rondo.dfs.namespace.core.NamespaceCore;
import io.rondo.dfs.namespace.core.NamespaceEffect;
import io.rondo.dfs.namespace.core.NamespaceRecord;
import io.rondo.dfs.namespace.core.NamespaceSettings;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.UserIdentity;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.jobmaster.server.core.JobCommand;
import io.rondo.jobmaster.server.core.JobCore;
import io.rondo.jobmaster.server.core.JobEffect;
import io.rondo.jobmaster.server.core.JobRecord;
import io.rondo.testing.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * One history of both leaders with clients that send random changes, several at a time, and one client that keeps
 * replacing a file by its next version. Leaders fail, the retry cache is tiny, and sessions expire within seconds or
 * displace each other.
 */
final class LateCopies {
    private static final int BUSY_MILLIS = 30_000;
    private static final int CACHED_REPLIES = 3;
    private static final int SILENCE_MILLIS = 3_000;
    private static final int CALLS_AT_ONCE = 3;
    private static final Duration CLIENT_IDLE = Duration.ofSeconds(2);
    private static final UserIdentity ANN = new UserIdentity("ann", List.of());

    private final Simulation simulation;
    private final RandomChanges changes;
    private final WatchedLeader<NamespaceCommand, NamespaceRecord, NamespaceEffect> namespace;
    private final WatchedLeader<JobCommand, JobRecord, JobEffect> master;
    private final List<WatchedRequest> requests = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private final Map<String, Integer> lateCopies = new TreeMap<>();
    private int unknown;
    private long sessions;

    /** Counts the directories of the file that is replaced. */
    private int swapped;

    private final Clock clock = new Clock() {
        @Override
        public long millis() {
            return simulation.now();
        }

        @Override
        public long nanos() {
            return TimeUnit.MILLISECONDS.toNanos(simulation.now());
        }
    };

    /**
     * @param lateCopies by kind of request: the copies that arrived when their client no longer waited
     * @param unknown the requests that failed with {@code outcome-unknown}
     */
    record Result(List<String> violations, int requests, Map<String, Integer> lateCopies, int unknown, long terms) {}

    /** @param level the cluster's feature level */
    LateCopies(long seed, int level) {
        simulation = new Simulation(seed, 0);
        changes = new RandomChanges(simulation);
        NamespaceSettings settings = new NamespaceSettings(1, SILENCE_MILLIS, "rondo", 0, false, CACHED_REPLIES);
        namespace = new WatchedLeader<>(
                simulation,
                clock,
                level,
                new WatchedLeader.Cores<>(
                        epoch -> new NamespaceCore(epoch, settings),
                        Wire.of(NamespaceRecord.class),
                        record -> !(record instanceof NamespaceRecord.RequestDone),
                        this::checkSwappedFile));
        master = new WatchedLeader<>(
                simulation,
                clock,
                level,
                new WatchedLeader.Cores<>(
                        epoch -> new JobCore(epoch, 4, SILENCE_MILLIS, 100),
                        Wire.of(JobRecord.class),
                        record -> true,
                        (core, request) -> {}));
    }

    Result run() {
        heartbeats();
        failNowAndThen(namespace);
        failNowAndThen(master);
        for (int i = 0; i < 3; i++) {
            CopyingClient<NamespaceCommand> ofStore = client(namespace);
            CopyingClient<JobCommand> ofMaster = client(master);
            for (int call = simulation.below(CALLS_AT_ONCE); call >= 0; call--) {
                later(() -> changeStore(ofStore));
            }
            later(() -> changeJobs(ofMaster));
        }
        swap(client(namespace));
        simulation.run(() -> false, Long.MAX_VALUE, () -> {});
        requests.forEach(request -> request.violation().ifPresent(violations::add));
        return new Result(violations, requests.size(), lateCopies, unknown, namespace.terms() + master.terms());
    }

    private <C> CopyingClient<C> client(WatchedLeader<C, ?, ?> leader) {
        return new CopyingClient<>(
                simulation,
                leader,
                new ClientSessions(clock, CLIENT_IDLE, () -> new UUID(0, ++sessions)),
                request -> lateCopies.merge(request.kind, 1, Integer::sum));
    }

    /** Goes on after a pause, which sometimes outlasts a session. */
    private void later(Runnable next) {
        if (simulation.now() < BUSY_MILLIS) {
            simulation.between(1, simulation.onceIn(40) ? 8_000 : 150, next);
        }
    }

    private void failNowAndThen(WatchedLeader<?, ?, ?> leader) {
        simulation.between(1, BUSY_MILLIS, () -> {
            leader.fail();
            if (simulation.now() < BUSY_MILLIS) {
                failNowAndThen(leader);
            }
        });
    }

    /** The first node falls silent, and the first worker comes late. */
    private void heartbeats() {
        boolean early = simulation.now() < BUSY_MILLIS / 3;
        for (int i = early ? 0 : 1; i < RandomChanges.NODES; i++) {
            NodeInfo node = new NodeInfo("n" + i, "h:1", "h:2", "h" + i, "rack", 1);
            NamespaceRequest.NodeHealth health = new NamespaceRequest.NodeHealth(0, 0, 0, 0, 0, "");
            NamespaceRequest report = new NamespaceRequest.NodeReport(node, "c", false, 0, 0, List.of(), health, 0);
            namespace.submit(new NamespaceCommand.ClientRequest(report), null, null);
        }
        for (int i = early ? 1 : 0; i < RandomChanges.WORKERS; i++) {
            WorkerProtocol.Poll poll = new WorkerProtocol.Poll(
                    "w" + i, "h", "h:3", simulation.now(), true, 0, List.of(), List.of(), List.of(), false, false);
            master.submit(new JobCommand.Poll(poll), null, null);
        }
        master.submit(new JobCommand.Tick(), null, null);
        if (simulation.now() < BUSY_MILLIS) {
            simulation.after(1_000, this::heartbeats);
        }
    }

    private <C> void call(CopyingClient<C> client, Class<?> kind, C command, Consumer<Object> then) {
        WatchedRequest request = new WatchedRequest(kind.getSimpleName());
        requests.add(request);
        client.call(command, request, outcome -> {
            if (outcome instanceof RondoException failure) {
                unknown += failure.is(ErrorCode.OUTCOME_UNKNOWN) ? 1 : 0;
                if (failure.kind() == ErrorKind.INTERNAL || failure.code().equals("bad-request")) {
                    violations.add(command + " failed: " + failure);
                }
            }
            then.accept(outcome);
        });
    }

    private void call(CopyingClient<NamespaceCommand> client, NamespaceRequest request, Consumer<Object> then) {
        call(client, request.getClass(), new NamespaceCommand.ClientRequest(request), then);
    }

    private void changeStore(CopyingClient<NamespaceCommand> client) {
        NamespaceRequest request = changes.ofStore();
        NamespaceRequest sent = simulation.onceIn(6) ? new NamespaceRequest.AsUser(ANN, request) : request;
        call(client, request.getClass(), new NamespaceCommand.ClientRequest(sent), outcome -> {
            changes.learn(outcome);
            later(() -> changeStore(client));
        });
    }

    private void changeJobs(CopyingClient<JobCommand> client) {
        JobCommand command = changes.ofMaster();
        call(client, command.getClass(), command, outcome -> {
            changes.learn(outcome);
            later(() -> changeJobs(client));
        });
    }

    /** Finishes a swap that may have been interrupted, writes the next version, and swaps it in. */
    private void swap(CopyingClient<NamespaceCommand> client) {
        String next = "/t" + swapped + "/new";
        String current = "/t" + swapped + "/cur";
        Runnable again = () -> later(() -> swap(client));
        Runnable elsewhere = () -> {
            swapped++; // a request whose outcome is unknown may still take effect, or the next version is empty
            again.run();
        };
        call(client, new NamespaceRequest.Replace(changes.id(), next, current), finished -> {
            if (finished instanceof RondoException failure && !failure.is(ErrorCode.NO_SUCH_PATH)) {
                elsewhere.run();
                return;
            }
            step(client, changes.create(next), elsewhere, created -> {
                NamespaceRequest fill = changes.fill(((NamespaceReply.File) created).status());
                step(client, fill, elsewhere, filled -> {
                    NamespaceRequest replace = new NamespaceRequest.Replace(changes.id(), next, current);
                    step(client, replace, elsewhere, replaced -> again.run());
                });
            });
        });
    }

    private void step(
            CopyingClient<NamespaceCommand> client, NamespaceRequest request, Runnable failed, Consumer<Object> then) {
        call(client, request, outcome -> {
            if (outcome instanceof RondoException) {
                failed.run();
            } else {
                later(() -> then.accept(outcome));
            }
        });
    }

    private void checkSwappedFile(Core<NamespaceCommand, NamespaceRecord, NamespaceEffect> core, WatchedRequest cause) {
        NamespaceRequest stat = new NamespaceRequest.Stat("/t" + swapped + "/cur");
        Object reply = core.decide(new NamespaceCommand.ClientRequest(stat), simulation.now())
                .reply();
        if (((NamespaceReply.Status) reply)
                .status()
                .filter(file -> file.length() == 0)
                .isPresent()) {
            violations.add("the current version is empty after " + cause);
        }
    }
}
