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
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Tells all masters again and again which settings a daemon runs with, for {@code bin/settings}. Daemons are not asked
 * instead, since workers and web servers take no calls. Failures are ignored, since the next round follows.
 */
public final class SettingsAnnouncer implements AutoCloseable {
    public static final Duration INTERVAL = Duration.ofSeconds(10);

    private static final Duration LEAVE_TIMEOUT = Duration.ofMillis(500);

    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("settings"));
    private final DaemonSettings own;
    private final RpcNetwork network;
    private volatile List<Address> told = List.of();

    /** @param masters read in each round; may block */
    public SettingsAnnouncer(
            PeerRole role, String name, Settings settings, RpcNetwork network, Supplier<List<Address>> masters) {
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
                .map(master -> network.client(master).call(ClusterProtocol.ANNOUNCE_SETTINGS, settings, deadline))
                .toArray(CompletableFuture<?>[]::new));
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
