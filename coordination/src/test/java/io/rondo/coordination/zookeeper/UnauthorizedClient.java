package io.rondo.coordination.zookeeper;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/** ZooKeeper's own client, without Rondo's secret. */
final class UnauthorizedClient implements AutoCloseable {
    private static final int SESSION_MILLIS = 4_000;

    private final ZooKeeper client;
    private final CompletableFuture<KeeperState> firstState;

    private UnauthorizedClient(ZooKeeper client, CompletableFuture<KeeperState> firstState) {
        this.client = client;
        this.firstState = firstState;
    }

    static UnauthorizedClient at(String address) throws Exception {
        CompletableFuture<KeeperState> firstState = new CompletableFuture<>();
        return new UnauthorizedClient(
                new ZooKeeper(address, SESSION_MILLIS, event -> firstState.complete(event.getState())), firstState);
    }

    /** Returns a client that tries to resume another client's session. */
    static UnauthorizedClient withSessionOf(ZooKeeper victim, String address) throws Exception {
        CompletableFuture<KeeperState> firstState = new CompletableFuture<>();
        return new UnauthorizedClient(
                new ZooKeeper(
                        address,
                        SESSION_MILLIS,
                        event -> firstState.complete(event.getState()),
                        victim.getSessionId(),
                        victim.getSessionPasswd()),
                firstState);
    }

    ZooKeeper client() {
        return client;
    }

    /** Returns the first state that the server reported. */
    KeeperState firstState() throws Exception {
        return firstState.get();
    }

    private interface Request {
        void send() throws Exception;
    }

    /** Sends all kinds of requests for each path. Returns those that were not refused. */
    List<String> allowed(String... paths) throws Exception {
        List<String> allowed = new ArrayList<>();
        for (String path : paths) {
            for (Map.Entry<String, Request> request : requests(path).entrySet()) {
                try {
                    request.getValue().send();
                    allowed.add(request.getKey() + " " + path);
                } catch (KeeperException refused) {
                    continue;
                }
            }
        }
        return allowed;
    }

    private Map<String, Request> requests(String path) {
        String child = (path.equals("/") ? "" : path) + "/strange";
        Map<String, Request> requests = new LinkedHashMap<>();
        requests.put("read", () -> client.getData(path, false, null));
        requests.put("list", () -> client.getChildren(path, false));
        requests.put("check", () -> client.exists(path, false));
        requests.put("read the access list of", () -> client.getACL(path, null));
        requests.put("write", () -> client.setData(path, new byte[1], -1));
        requests.put("change the access list of", () -> client.setACL(path, Ids.READ_ACL_UNSAFE, -1));
        requests.put("create in", () -> client.create(child, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        requests.put(
                "create a large node in",
                () -> client.create(child + "-large", new byte[1_000_000], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        requests.put(
                "create an ephemeral node in",
                () -> client.create(child + "-short", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL));
        requests.put(
                "create by a transaction in",
                () -> client.multi(
                        List.of(Op.create(child + "-multi", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))));
        requests.put("delete", () -> client.delete(path.equals("/") ? "/rondo" : path, -1));
        return requests;
    }

    @Override
    public void close() {
        try {
            client.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
