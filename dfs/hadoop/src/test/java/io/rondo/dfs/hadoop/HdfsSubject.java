package io.rondo.dfs.hadoop;

import io.rondo.testing.Conditions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.hdfs.DFSOutputStream;
import org.apache.hadoop.hdfs.DFSTestUtil;
import org.apache.hadoop.hdfs.DistributedFileSystem;
import org.apache.hadoop.hdfs.client.HdfsDataOutputStream;
import org.apache.hadoop.hdfs.protocol.AlreadyBeingCreatedException;
import org.apache.hadoop.hdfs.protocol.DSQuotaExceededException;
import org.apache.hadoop.hdfs.protocol.HdfsFileStatus;
import org.apache.hadoop.hdfs.protocol.NSQuotaExceededException;
import org.apache.hadoop.ipc.RemoteException;

/** HDFS in a comparison. Where it has a {@link KnownDifference}, it is brought into the state that the manual gives the store. */
final class HdfsSubject extends Subject {
    static final String EMPTY_SOURCE = "The source is closed and empty";

    private final DistributedFileSystem hdfs;

    /** How many unsynced bytes a reader or a later writer sees depends on timing, so HDFS gets them with the sync or the close. */
    private final Map<FSDataOutputStream, ByteArrayOutputStream> unsynced = new HashMap<>();

    private final Set<FSDataOutputStream> fenced = new HashSet<>();

    HdfsSubject(FileSystem admin) throws IOException {
        super(admin);
        hdfs = (DistributedFileSystem) admin;
    }

    @Override
    long inode(FileStatus status) {
        return ((HdfsFileStatus) status).getFileId();
    }

    @Override
    Path respelled(Path path) {
        return new Path(admin.getUri() + path.toString());
    }

    @Override
    void publish(Path directory, Map<String, byte[]> files) throws IOException {
        Path staging = top.suffix("-staging");
        try {
            for (Map.Entry<String, byte[]> entry : files.entrySet()) {
                try (FSDataOutputStream out = admin.create(new Path(staging, entry.getKey()))) {
                    out.write(entry.getValue());
                }
            }
            String group = admin.getFileStatus(directory.getParent()).getGroup();
            admin.setOwner(staging, "ada", group);
            for (FileStatus status : below(staging)) {
                admin.setOwner(status.getPath(), "ada", group);
            }
            admin.rename(staging, directory);
        } finally {
            admin.delete(staging, true);
        }
    }

    /** See {@link KnownDifference#NEW_PARENTS}. */
    @Override
    FSDataOutputStream create(String client, Path path, boolean overwrite) throws IOException {
        Path missing = firstMissing(path);
        FSDataOutputStream out = withAllAncestorsOrNone(path, () -> super.create(client, path, overwrite));
        if (admin.getFileStatus(missing.getParent()).getPermission().getStickyBit()) {
            for (Path made = path.getParent(); made.depth() >= missing.depth(); made = made.getParent()) {
                admin.setPermission(made, new FsPermission("755"));
            }
        }
        return out;
    }

    @Override
    boolean mkdirs(String client, Path path) throws IOException {
        return withAllAncestorsOrNone(path, () -> super.mkdirs(client, path));
    }

    /** The highest of the path's ancestors that does not exist, or else the path. */
    private Path firstMissing(Path path) throws IOException {
        return find(path.getParent()).isPresent() ? path : firstMissing(path.getParent());
    }

    /** See {@link KnownDifference#QUOTAS}. */
    private <T> T withAllAncestorsOrNone(Path path, HadoopExceptions.Call<T> making) throws IOException {
        Path missing = firstMissing(path);
        FileStatus above = admin.getFileStatus(missing.getParent());
        try {
            return making.run();
        } catch (NSQuotaExceededException e) {
            if (!missing.equals(path) && admin.delete(missing, true)) {
                admin.setTimes(above.getPath(), above.getModificationTime(), -1);
            }
            throw e;
        }
    }

    /** See {@link KnownDifference#LEASES}. */
    @Override
    FSDataOutputStream append(String client, Path path) throws IOException {
        try {
            return super.append(client, path);
        } catch (RemoteException e) {
            if (!e.getClassName().equals(AlreadyBeingCreatedException.class.getName())) {
                throw e;
            }
            awaitRecovery(path);
            return super.append(client, path);
        }
    }

    @Override
    void write(FSDataOutputStream out, byte[] bytes) {
        unsynced.computeIfAbsent(out, first -> new ByteArrayOutputStream()).writeBytes(bytes);
    }

    @Override
    void passOn(FSDataOutputStream out) throws IOException {
        if (unsynced.containsKey(out)) {
            unsynced.get(out).writeTo(out);
            unsynced.remove(out);
        }
    }

    /** See {@link KnownDifference#OPEN_FILES}. */
    @Override
    void sync(FSDataOutputStream out) throws IOException {
        passOn(out);
        ((HdfsDataOutputStream) out).hsync(EnumSet.of(HdfsDataOutputStream.SyncFlag.UPDATE_LENGTH));
    }

    /** See {@link KnownDifference#LEASES}. */
    @Override
    void close(FSDataOutputStream out) throws IOException {
        Path file = new Path("/.reserved/.inodes/" + ((DFSOutputStream) out.getWrappedStream()).getFileId());
        long inode = Long.parseLong(file.getName());
        if (fenced.contains(out)) {
            if (unsynced.containsKey(out) || below(top).stream().noneMatch(status -> inode(status) == inode)) {
                throw new IOException("The fenced stream has lost bytes, or its file");
            }
            return;
        }
        try (out) {
            passOn(out);
        } catch (DSQuotaExceededException e) {
            awaitRecovery(file);
            throw e;
        }
    }

    @Override
    void recoverLease(String client, Path path) throws IOException {
        super.recoverLease(client, path);
        awaitFencing(path);
    }

    private void awaitRecovery(Path path) throws IOException {
        hdfs.recoverLease(path);
        awaitFencing(path);
    }

    /** HDFS knows a writer by its client, so a fenced stream could still close the file of that client's next stream. */
    private void awaitFencing(Path path) throws IOException {
        awaitClosing(path);
        for (FSDataOutputStream out : streamsOf(path)) {
            if (fenced.add(out)) {
                DFSTestUtil.abortStream((DFSOutputStream) out.getWrappedStream());
            }
        }
    }

    /** The data node learns of a recovery with its next heartbeat. */
    private void awaitClosing(Path path) {
        Conditions.until("HDFS has closed " + path, () -> {
            if (!hdfs.isFileClosed(path)) {
                SharedHdfs.cluster().triggerHeartbeats();
            }
            return hdfs.isFileClosed(path);
        });
    }

    /** See {@link KnownDifference#CONCAT}. HDFS has one message for an empty source and an open one, which the store must refuse. */
    @Override
    void concat(String client, Path target, Path source) throws IOException {
        try {
            super.concat(client, target, source);
        } catch (RemoteException e) {
            if (e.getMessage().contains("invalid or empty") && hdfs.isFileClosed(source)) {
                throw new IOException(EMPTY_SOURCE, e);
            }
            throw e;
        }
    }

    /** See {@link KnownDifference#TRUNCATE}. */
    @Override
    void truncate(String client, Path path, long length) throws IOException {
        super.truncate(client, path, length);
        awaitClosing(path);
    }

    /** See {@link KnownDifference#SNAPSHOTS}. */
    @Override
    void createSnapshot(Path directory, String name) throws IOException {
        hdfs.allowSnapshot(directory);
        super.createSnapshot(directory, name);
    }

    @Override
    void deleteSnapshot(Path directory, String name) throws IOException {
        super.deleteSnapshot(directory, name);
        if (admin.listStatus(new Path(directory, ".snapshot")).length == 0) {
            hdfs.disallowSnapshot(directory);
        }
    }

    @Override
    boolean mayMisread() {
        return true;
    }
}
