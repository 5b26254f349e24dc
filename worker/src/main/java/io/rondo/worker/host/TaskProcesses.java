package io.rondo.worker.host;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.security.Secrets;
import io.rondo.dfs.client.StoreSettings;
import io.rondo.jobmaster.client.protocol.TaskMemory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How to start processes for users' code.
 *
 * @param cluster addresses of the masters and the store
 * @param store settings for writing to the store
 * @param secrets the worker's; a process gets only the credential of its job
 * @param users empty to run jobs as the worker's user
 * @param buckets empty if jobs may use the worker's own credentials for buckets
 * @param machine empty unless tasks get the files and options of the worker's process
 */
public record TaskProcesses(
        HeapSizes heaps,
        List<Address> cluster,
        StoreSettings store,
        Secrets secrets,
        Optional<TaskUsers> users,
        Optional<BucketFile> buckets,
        Optional<OwnMachine> machine) {
    private static final Duration STORE_TIMEOUT = Duration.ofSeconds(60);

    /** How a worker starts processes for users' code. */
    public static TaskProcesses of(Settings settings, List<Address> cluster, Secrets secrets) {
        boolean certified = secrets.certificates(PeerRole.WORKER).isPresent();
        Optional<TaskUsers> users = TaskUsers.of(settings.text(SettingKey.TASK_USERS), certified);
        return new TaskProcesses(
                HeapSizes.of(settings),
                cluster,
                new StoreSettings(
                        settings.number(SettingKey.REPLICATION),
                        settings.number(SettingKey.WRITE_QUORUM),
                        settings.bytes(SettingKey.CHUNK_SIZE),
                        STORE_TIMEOUT),
                secrets,
                users,
                BucketFile.of(settings.text(SettingKey.BUCKETS), certified || users.isPresent()),
                Optional.empty());
    }

    /** For a minicluster in one process, whose jobs have the rights of that process. */
    public static TaskProcesses onOwnMachine(
            Settings settings,
            List<Address> cluster,
            StoreSettings store,
            Secrets secrets,
            Optional<OwnMachine> machine) {
        return new TaskProcesses(
                HeapSizes.of(settings), cluster, store, secrets, Optional.empty(), Optional.empty(), machine);
    }

    /** The same for one of several workers in this process. */
    public TaskProcesses sharedBy(int workers) {
        return new TaskProcesses(heaps.sharedBy(workers), cluster, store, secrets, users, buckets, machine);
    }

    /** What a worker with so many slots has for its tasks. */
    public TaskMemory memory(int slots) {
        return heaps.memory(slots, new UserOptions(System.getenv(), users.isEmpty(), List.of()));
    }

    public TaskProcesses {

        cluster = List.copyOf(cluster);
    }
}
