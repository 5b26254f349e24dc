package io.rondo.dfs.client;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.lifecycle.RepeatedTask;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.dfs.client.ClusterProtocol.DaemonSettings;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Tells all masters again and again which settings a daemon runs with, for {@code bin/settings}. Daemons are not asked
 * instead, since workers and web servers take no calls. Failures are ignored, since the next round follows. The replies bring the orders of {@code bin/check}: see {@link CheckProtocol}.
 */
public final class SettingsAnnouncer implements AutoCloseable {
    public static final Duration INTERVAL = Duration.ofSeconds(10);

    /** The name under which a minicluster in one process speaks for all its daemons of a role. */
    public static final String ALL_IN_ONE = "minicluster";

    private static final int REMEMBERED_CHECKS = 16;
    private static final Duration LEAVE_TIMEOUT = Duration.ofMillis(500);

    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("settings"));
    private final DaemonSettings own;
    private final RpcNetwork network;
    private final AddressProbe probe;
    private final Executor checking = new DaemonThreads("check-order").atMost(1);

    /** Each master passes an order on. For the thread that checks. */
    private final Deque<String> lastChecks = new ArrayDeque<>();

    private volatile List<Address> told = List.of();

    /** @param masters read in each round; may block */
    public SettingsAnnouncer(
            PeerRole role, String name, Settings settings, RpcNetwork network, Supplier<List<Address>> masters) {
        this(role, name, settings, network, masters, AddressProbe.of(role, settings, network));
    }

    /** The same for a daemon whose credentials are not those that its settings name. */
    public SettingsAnnouncer(
            PeerRole role,
            String name,
            Settings settings,
            RpcNetwork network,
            Supplier<List<Address>> masters,
            AddressProbe probe) {
        this.probe = probe;
        this.own = new DaemonSettings(
                role,
                name,
                Stream.of(SettingKey.values())
                        .filter(key -> uses(role, key))
                        .map(settings::inForce)
                        .toList());
        this.network = network;
        Runnable round = RepeatedTask.loggingFailures(() -> {
            told = masters.get();
            tell(own, INTERVAL);
        });
        timer.execute(round);
        // The second round comes early, since masters start after the storage nodes.
        timer.scheduleWithFixedDelay(round, 2, INTERVAL.toSeconds(), TimeUnit.SECONDS);
    }

    /** Whether daemons of this role read the setting. */
    public static boolean uses(PeerRole role, SettingKey key) {
        return switch (key) {
            case CLUSTER -> role == PeerRole.WORKER || role == PeerRole.WEB;
            case ZOOKEEPER, SESSION -> role == PeerRole.MASTER || role == PeerRole.STORAGE;
            case GROUPS, AUDIT_LOG -> role != PeerRole.WORKER;
            case REPLICATION, WRITE_QUORUM -> role != PeerRole.WEB;
            case CHUNK_SIZE -> role == PeerRole.MASTER || role == PeerRole.WORKER;
            case DATA_PORT,
                    RACK,
                    WEIGHT,
                    DURABILITY,
                    DISK_RESERVE,
                    DEAD_AFTER,
                    REPAIR_RATE,
                    SCRUB_RATE,
                    TRASH_INTERVAL -> role == PeerRole.STORAGE;
            case TASK_USERS, BUCKETS, SLOTS, WORKER_MEMORY, DRAIN_TIMEOUT, TASK_HEAP -> role == PeerRole.WORKER;
            case MAX_ATTEMPTS, WORKER_TIMEOUT, KEEP_JOBS, HISTORY -> role == PeerRole.MASTER;
            case RUN_DIRECTORY -> false;
            default -> !Settings.isOfJobs(key);
        };
    }

    private CompletableFuture<Void> tell(DaemonSettings settings, Duration deadline) {
        return CompletableFuture.allOf(told.stream()
                .map(master -> network.client(master)
                        .call(ClusterProtocol.ANNOUNCE_SETTINGS, settings, deadline)
                        .thenAccept(reply -> reply.checks()
                                .forEach(order -> checking.execute(RepeatedTask.loggingFailures(() -> check(order))))))
                .toArray(CompletableFuture<?>[]::new));
    }

    private void check(CheckProtocol.Order order) {
        if (lastChecks.contains(order.id())) {
            return;
        }
        lastChecks.addFirst(order.id());
        if (lastChecks.size() > REMEMBERED_CHECKS) {
            lastChecks.removeLast();
        }
        CheckProtocol.Result result = probe.run(order, own.role(), own.name());
        for (Address master : told) {
            network.client(master).call(CheckProtocol.REPORT, result, INTERVAL).exceptionally(failure -> null);
        }
    }

    /** Takes the daemon off the masters' lists. Call it before the network is closed. */
    @Override
    public void close() {
        timer.shutdownNow();
        tell(new DaemonSettings(own.role(), own.name(), List.of()), LEAVE_TIMEOUT)
                .exceptionally(failure -> null)
                .join();
    }
}
