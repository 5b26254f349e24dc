package io.rondo.dfs.node;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.disk.DiskOperations;
import io.rondo.base.rpc.Address;
import io.rondo.dfs.node.repair.RepairSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The settings of one storage node. {@code data} are its directories, each meant to be on a disk of its own. {@code
 * host} is compared with clients' hosts to find near replicas. {@code deadAfter} and {@code trash} are used while this
 * node is the namespace leader: how long a node may be silent before its chunks are replicated again, and how long
 * removed files are kept. {@code remembered} lowers the number of replies and of ended transactions that are kept to
 * recognise late messages.
 */
public record StorageNodeSettings(
        List<Path> data,
        DiskOperations disk,
        Address bind,
        String host,
        String rack,
        double weight,
        int replication,
        int writeQuorum,
        long diskReserve,
        boolean sync,
        Duration deadAfter,
        Duration trash,
        RepairSettings repair,
        int remembered) {
    /** Longest time between two repair rounds of a storage node. */
    private static final Duration MAX_REPAIR_ROUND = Duration.ofSeconds(10);

    /** Settings that remember the usual number. */
    public StorageNodeSettings(
            List<Path> data,
            DiskOperations disk,
            Address bind,
            String host,
            String rack,
            double weight,
            int replication,
            int writeQuorum,
            long diskReserve,
            boolean sync,
            Duration deadAfter,
            Duration trash,
            RepairSettings repair) {
        this(
                data,
                disk,
                bind,
                host,
                rack,
                weight,
                replication,
                writeQuorum,
                diskReserve,
                sync,
                deadAfter,
                trash,
                repair,
                Integer.MAX_VALUE);
    }

    /** @param nodes number of storage nodes, if known; replication is not higher */
    public static StorageNodeSettings of(Settings settings, List<Path> data, Address bind, String host, int nodes) {
        Duration silence = settings.duration(SettingKey.DEAD_AFTER);
        return new StorageNodeSettings(
                data,
                DiskOperations.REAL,
                bind,
                host,
                settings.text(SettingKey.RACK),
                settings.decimal(SettingKey.WEIGHT),
                Math.min(settings.number(SettingKey.REPLICATION), nodes),
                settings.number(SettingKey.WRITE_QUORUM),
                settings.bytes(SettingKey.DISK_RESERVE),
                !settings.text(SettingKey.DURABILITY).equals("none"),
                silence,
                settings.duration(SettingKey.TRASH_INTERVAL),
                new RepairSettings(
                        silence.compareTo(MAX_REPAIR_ROUND) < 0 ? silence : MAX_REPAIR_ROUND,
                        settings.bytes(SettingKey.REPAIR_RATE),
                        settings.bytes(SettingKey.SCRUB_RATE)));
    }

    /** A copy for a node whose chunks need not survive a loss of power. */
    public StorageNodeSettings withoutSync() {
        return new StorageNodeSettings(
                data,
                disk,
                bind,
                host,
                rack,
                weight,
                replication,
                writeQuorum,
                diskReserve,
                false,
                deadAfter,
                trash,
                repair,
                remembered);
    }

    /** A copy for a node whose clients are all in its process, where no message is long on its way. */
    public StorageNodeSettings remembering(int most) {
        return new StorageNodeSettings(
                data,
                disk,
                bind,
                host,
                rack,
                weight,
                replication,
                writeQuorum,
                diskReserve,
                sync,
                deadAfter,
                trash,
                repair,
                most);
    }

    /** A copy with other directories and disk operations. */
    public StorageNodeSettings with(List<Path> directories, DiskOperations operations) {
        return new StorageNodeSettings(
                directories,
                operations,
                bind,
                host,
                rack,
                weight,
                replication,
                writeQuorum,
                diskReserve,
                sync,
                deadAfter,
                trash,
                repair,
                remembered);
    }

    /** Whether the node's files end with its process, so that there is nothing to restore or to audit. */
    boolean isScratch() {
        return disk == DiskOperations.SCRATCH;
    }
}
