package io.rondo.dfs.hadoop;

import io.rondo.dfs.client.DirectoryAdmin;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.model.PathStatus;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import org.apache.hadoop.fs.ContentSummary;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FsServerDefaults;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.PathFilter;
import org.apache.hadoop.fs.PathIOException;
import org.apache.hadoop.fs.QuotaUsage;
import org.apache.hadoop.hdfs.protocol.HdfsConstants;
import org.apache.hadoop.hdfs.protocol.SnapshotDiffReport;

/** The administration of the store beside files: leases, safe mode, quotas, snapshots and the trash. */
abstract class ManagedFileSystem extends FileSystemWithoutAcls {
    /** HDFS's default name for a snapshot. */
    private static final DateTimeFormatter SNAPSHOT_NAME =
            DateTimeFormatter.ofPattern("'s'yyyyMMdd-HHmmss.SSS", Locale.ROOT);

    /** Set while the shell runs on this thread. For a refusal by {@code false}, it would print "Input/output error". */
    static final ThreadLocal<Boolean> NAMES_CAUSES = ThreadLocal.withInitial(() -> false);

    /** Returns false, as HDFS does where it refuses. The shell gets an exception with the cause instead. */
    static boolean refused(Path path, String cause) throws IOException {
        if (NAMES_CAUSES.get()) {
            throw new PathIOException(path.toUri().getPath(), cause);
        }
        return false;
    }

    /** Throws an IOException if this file system is closed. */
    abstract FileStore store() throws IOException;

    /** The path in the store, absolute and without a scheme. */
    abstract String inStore(Path path);

    /** Empty if the path does not exist. */
    abstract Optional<PathStatus> find(Path path) throws IOException;

    /** Ends the writing of a file. Programs for older Hadoops find this method by reflection. */
    public boolean recoverLease(Path path) throws IOException {
        String file = existingFile(path);
        return HadoopExceptions.translate(path, () -> {
            if (store().isBeingWritten(file)) { // a closed file needs no right to write, and its output stays sealed
                store().endWriting(file);
            }
            return true;
        });
    }

    /** Returns whether a file has no writer. */
    public boolean isFileClosed(Path path) throws IOException {
        String file = existingFile(path);
        return HadoopExceptions.translate(path, () -> !store().isBeingWritten(file));
    }

    /** The path in the store of an existing file. */
    String existingFile(Path path) throws IOException {
        PathStatus status =
                find(path).orElseThrow(() -> new FileNotFoundException("File does not exist: " + inStore(path)));
        if (status.directory()) {
            throw new FileNotFoundException("Path is not a file: " + inStore(path));
        }
        return inStore(path);
    }

    /** As on HDFS, the servers define how long trash is kept. */
    @Override
    public FsServerDefaults getServerDefaults(Path path) throws IOException {
        FsServerDefaults defaults = super.getServerDefaults(path);
        return new FsServerDefaults(
                getDefaultBlockSize(path),
                defaults.getBytesPerChecksum(),
                defaults.getWritePacketSize(),
                getDefaultReplication(path),
                defaults.getFileBufferSize(),
                false,
                minutes(HadoopExceptions.translate(path, () -> store().trashInterval())),
                defaults.getChecksumType());
    }

    /** Rounds up, since 0 minutes means no trash. */
    private static long minutes(Duration duration) {
        return duration.plusMinutes(1).minusMillis(1).toMinutes();
    }

    @Override
    public ContentSummary getContentSummary(Path path) throws IOException {
        DirectoryAdmin.Summary summary = summary(path);
        return new ContentSummary.Builder()
                .length(summary.bytes())
                .fileCount(summary.files())
                .directoryCount(summary.directories())
                .spaceConsumed(summary.space())
                .quota(summary.nameQuota())
                .spaceQuota(summary.spaceQuota())
                .build();
    }

    @Override
    public QuotaUsage getQuotaUsage(Path path) throws IOException {
        return getContentSummary(path);
    }

    private DirectoryAdmin.Summary summary(Path path) throws IOException {
        String target = inStore(path);
        return HadoopExceptions.translate(path, () -> store().directoryAdmin().summary(target));
    }

    /** {@link HdfsConstants#QUOTA_DONT_SET} keeps a quota; any other negative value removes it. */
    @Override
    public void setQuota(Path path, long names, long space) throws IOException {
        String target = inStore(path);
        DirectoryAdmin.Summary before = summary(path);
        HadoopExceptions.translate(path, () -> {
            store().directoryAdmin()
                    .setQuota(
                            target,
                            names == HdfsConstants.QUOTA_DONT_SET ? before.nameQuota() : names,
                            space == HdfsConstants.QUOTA_DONT_SET ? before.spaceQuota() : space);
            return null;
        });
    }

    @Override
    public Path createSnapshot(Path path, String name) throws IOException {
        String given = name == null ? SNAPSHOT_NAME.format(LocalDateTime.now(Clock.systemDefaultZone())) : name;
        String target = inStore(path);
        HadoopExceptions.translate(path, () -> {
            store().directoryAdmin().takeSnapshot(target, given);
            return null;
        });
        return new Path(new Path(makeQualified(path), ".snapshot"), given);
    }

    @Override
    public void renameSnapshot(Path path, String name, String to) throws IOException {
        String target = inStore(path);
        HadoopExceptions.translate(path, () -> {
            store().directoryAdmin().renameSnapshot(target, name, to);
            return null;
        });
    }

    @Override
    public void deleteSnapshot(Path path, String name) throws IOException {
        String target = inStore(path);
        HadoopExceptions.translate(path, () -> {
            store().directoryAdmin().dropSnapshot(target, name);
            return null;
        });
    }

    /**
     * Reports the difference between two snapshots of a directory; an empty name means its present state. {@code distcp
     * -diff} finds this method by reflection.
     */
    public SnapshotDiffReport getSnapshotDiffReport(Path path, String from, String to) throws IOException {
        String target = inStore(path);
        return HadoopExceptions.translate(
                path, () -> SnapshotDifference.report(store(), target, from == null ? "" : from, to == null ? "" : to));
    }

    @Override
    public FileStatus[] globStatus(Path pattern) throws IOException {
        return globStatus(pattern, path -> true);
    }

    @Override
    public FileStatus[] globStatus(Path pattern, PathFilter filter) throws IOException {
        return ColonNames.glob(this, pattern, filter, () -> super.globStatus(pattern, filter));
    }
}
