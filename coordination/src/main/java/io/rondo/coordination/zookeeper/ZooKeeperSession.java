package io.rondo.coordination.zookeeper;

import io.rondo.coordination.CoordinationLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.zookeeper.AsyncCallback;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.SetDataRequest;

/** The connection to ZooKeeper, with operations that Curator lacks. */
final class ZooKeeperSession {
    /** The bytes of an operation besides its data: path, type and access list. */
    private static final int OVERHEAD_BYTES = 256;
    /** The number of nodes that are read at once. */
    private static final int MAX_CONCURRENT_READS = 200;

    private final CuratorFramework client;

    ZooKeeperSession(CuratorFramework client) {
        this.client = client;
    }

    CuratorFramework client() {
        return client;
    }

    /** Returns false if the connection is known to be lost. True proves nothing. */
    boolean connected() {
        return client.getZookeeperClient().isConnected();
    }

    /** Returns the session timeout that the server granted, which may differ from the requested one. */
    int negotiatedMillis() throws Exception {
        return zooKeeper().getSessionTimeout();
    }

    /** Returns the id of the session, which changes after a lost session. */
    long id() throws Exception {
        return zooKeeper().getSessionId();
    }

    ZooKeeper zooKeeper() throws Exception {
        return client.getZookeeperClient().getZooKeeper();
    }

    /**
     * Waits until the server of this connection has everything that the ensemble's leader had when it was asked.
     * Curator's own method does not wait.
     */
    void sync(String path) throws Exception {
        CompletableFuture<Integer> answered = new CompletableFuture<>();
        zooKeeper().sync(path, (code, ignoredPath, context) -> answered.complete(code), null);
        KeeperException.Code code = KeeperException.Code.get(answered.get());
        if (code != KeeperException.Code.OK) {
            throw KeeperException.create(code, path);
        }
    }

    /** Reads the current content of a node. Without the sync, a follower might return an older one. */
    byte[] readSynced(String path, Stat stat) throws Exception {
        sync(path);
        return client.getData().storingStatIn(stat).forPath(path);
    }

    /**
     * Returns the contents of nodes, in the order of the paths. Reads many nodes at once: otherwise a new leader
     * would recover slowly while ZooKeeper is slow.
     */
    List<byte[]> readAll(List<String> paths) throws Exception {
        List<byte[]> contents = new ArrayList<>(paths.size());
        for (int from = 0; from < paths.size(); from += MAX_CONCURRENT_READS) {
            List<String> some = paths.subList(from, Math.min(paths.size(), from + MAX_CONCURRENT_READS));
            List<CompletableFuture<Optional<byte[]>>> answers = startReads(zooKeeper(), some);
            for (int i = 0; i < some.size(); i++) {
                Optional<byte[]> content = answers.get(i).get();
                // Reads that failed are repeated, as the connection may have broken. A second failure is thrown.
                contents.add(
                        content.isPresent() ? content.get() : client.getData().forPath(some.get(i)));
            }
        }
        return contents;
    }

    private static List<CompletableFuture<Optional<byte[]>>> startReads(ZooKeeper connection, List<String> paths) {
        List<CompletableFuture<Optional<byte[]>>> answers = new ArrayList<>();
        for (String path : paths) {
            CompletableFuture<Optional<byte[]>> answer = new CompletableFuture<>();
            connection.getData(
                    path,
                    false,
                    (code, ignoredPath, context, content, stat) -> answer.complete(Optional.ofNullable(content)),
                    null);
            answers.add(answer);
        }
        return answers;
    }

    /** Writes one transaction. */
    void write(List<CuratorOp> operations) throws Exception {
        requireLimits(operations);
        client.transaction().forOperations(operations);
    }

    /** Sends one transaction once, behind those sent before. If the result is a failure, it may still be written. */
    CompletableFuture<Void> send(List<CuratorOp> operations) throws Exception {
        requireLimits(operations);
        CompletableFuture<Void> written = new CompletableFuture<>();
        AsyncCallback.MultiCallback answered = (code, ignoredPath, context, results) -> {
            if (code == KeeperException.Code.OK.intValue()) {
                written.complete(null);
            } else {
                written.completeExceptionally(KeeperException.create(KeeperException.Code.get(code)));
            }
        };
        zooKeeper().multi(operations.stream().map(CuratorOp::get).toList(), answered, null);
        return written;
    }

    /** ZooKeeper would close the connection if they were exceeded. */
    private static void requireLimits(List<CuratorOp> operations) {
        CoordinationLimits.require(
                "operations of a transaction", operations.size(), CoordinationLimits.TRANSACTION_OPERATIONS);
        long bytes = 0;
        for (CuratorOp operation : operations) {
            int data = dataBytes(operation);
            CoordinationLimits.require(
                    "bytes of node " + operation.getTypeAndPath().getForPath(), data, CoordinationLimits.NODE_BYTES);
            bytes += OVERHEAD_BYTES + data;
        }
        CoordinationLimits.require("bytes of a transaction", bytes, CoordinationLimits.TRANSACTION_BYTES);
    }

    private static int dataBytes(CuratorOp operation) {
        Object request = operation.get().toRequestRecord();
        if (request instanceof CreateRequest create) {
            return create.getData().length;
        }
        return request instanceof SetDataRequest set ? set.getData().length : 0;
    }

    /** Creates a persistent node and its parents, if it does not exist. */
    void ensure(String path, byte[] content) throws Exception {
        if (client.checkExists().forPath(path) == null) {
            try {
                client.create().creatingParentsIfNeeded().forPath(path, content);
            } catch (KeeperException.NodeExistsException e) {
                return; // another process has created it first
            }
        }
    }
}
