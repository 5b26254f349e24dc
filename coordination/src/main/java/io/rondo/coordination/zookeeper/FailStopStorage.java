package io.rondo.coordination.zookeeper;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;

/**
 * The log and the snapshots of one run of a ZooKeeper server. After a write has failed, for example on a full disk,
 * all later writes are refused. ZooKeeper would write its buffer again after a half-written record, and no server
 * could read past that record.
 */
final class FailStopStorage extends FileTxnSnapLog {
    private volatile IOException failure;

    FailStopStorage(Path data) throws IOException {
        super(data.toFile(), data.toFile());
    }

    /**
     * Returns why the server must be restarted, or null.
     *
     * @param running whether the server is running
     */
    IOException failure(boolean running) {
        return failure != null || running
                ? failure
                : new IOException("the server has ended, perhaps for lack of memory");
    }

    /** Marks the server as failed for another reason. */
    void fail(Exception reason) {
        failure = new IOException(reason);
    }

    private interface Write<T> {
        T run() throws IOException;
    }

    private <T> T write(Write<T> write) throws IOException {
        if (failure != null) {
            throw new IOException("nothing is written after a write has failed", failure);
        }
        try {
            return write.run();
        } catch (IOException e) {
            failure = e;
            throw e;
        }
    }

    @Override
    public boolean append(Request request) throws IOException {
        return write(() -> super.append(request));
    }

    @Override
    public void commit() throws IOException {
        write(() -> {
            super.commit();
            return null;
        });
    }

    @Override
    public void rollLog() throws IOException {
        write(() -> {
            super.rollLog();
            return null;
        });
    }

    @Override
    public File save(DataTree tree, ConcurrentHashMap<Long, Integer> sessions, boolean sync) throws IOException {
        return write(() -> super.save(tree, sessions, sync));
    }

    /** Does nothing after a failure, as closing would write the buffer. The JVM closes the files. */
    @Override
    public void close() throws IOException {
        write(() -> {
            super.close();
            return null;
        });
    }
}
