package io.rondo.tests.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcMethod;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.rpc.grpc.GrpcNetwork;
import io.rondo.base.security.Bundle;
import io.rondo.base.security.CertifiedKey;
import io.rondo.base.security.RevocationExchange;
import io.rondo.base.security.Secrets;
import io.rondo.base.transfer.BulkNetwork;
import io.rondo.base.transfer.BulkWriter;
import io.rondo.base.transfer.TcpBulkNetwork;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.client.CheckProtocol;
import io.rondo.dfs.client.ClusterProtocol;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.protocol.ChunkRequest;
import io.rondo.dfs.protocol.NamespaceProtocol;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.PeerProtocol;
import io.rondo.dfs.protocol.StorageProtocol;
import io.rondo.dfs.protocol.StorageRequest;
import io.rondo.dfs.protocol.UserIdentity;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.ClientProtocol;
import io.rondo.jobmaster.client.protocol.LogProtocol;
import io.rondo.jobmaster.client.protocol.QueueProtocol;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.worker.shuffle.ShuffleRequest;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sends each request that the protocols have, as each kind of caller, and notes whether it is refused for lack of
 * rights. Requests concern a running job of Ann and a file in her closed home directory. Eve is another person. All
 * claim to be Ann.
 */
final class AccessTable implements AutoCloseable {
    private static final Set<String> REFUSALS = Set.of("forbidden", "access-denied", "bad-chunk-token");
    private static final String FILE = "/ann/table/file";

    private final Closer closer = new Closer();
    private final SecureCluster cluster;
    private final String job;
    private final List<Actor> actors = new ArrayList<>();
    private final StringBuilder table = new StringBuilder();
    private final NamespaceClient owner;
    private long inode;

    private record Actor(String title, Optional<CertifiedKey> key, RpcNetwork rpc, BulkNetwork bulk, Secrets secrets) {}

    private interface Attempt {
        void by(Actor actor) throws Exception;
    }

    AccessTable(SecureCluster cluster, String annsJob, String evesJob) throws IOException {
        this.cluster = cluster;
        this.job = annsJob;
        this.owner = new NamespaceClient(
                List.of(cluster.master()), cluster.remote("ann").rpc(), SecureCluster.TIMEOUT);
        add("stranger", PeerRole.CLIENT, Secrets.none());
        add("other user", PeerRole.CLIENT, Secrets.load(cluster.bundle("eve")));
        add("other's task", PeerRole.TASK, cluster.ofTask(evesJob));
        add("owner", PeerRole.CLIENT, Secrets.load(cluster.bundle("ann")));
        add("owner's task", PeerRole.TASK, cluster.ofTask(annsJob));
        add("worker", PeerRole.WORKER, Secrets.load(cluster.bundle("worker")));
        add("web server", PeerRole.WEB, Secrets.load(cluster.bundle("web")));
        add("storage node", PeerRole.STORAGE, Secrets.load(cluster.bundle("storage-0")));
        add("master", PeerRole.MASTER, Secrets.load(cluster.bundle("master-0")));
        add("administrator", PeerRole.CLIENT, Secrets.load(cluster.bundle("admin")));
    }

    private void add(String title, PeerRole role, Secrets secrets) {
        actors.add(new Actor(
                title,
                secrets.certificates(role).map(own -> own.current().own()),
                closer.add(new GrpcNetwork(role, secrets)),
                closer.add(new TcpBulkNetwork(role, secrets)),
                secrets));
    }

    /** Returns the table as Markdown. Ann's job is killed in the end. */
    String tryAll() throws Exception {
        table.append("| request | ")
                .append(actors.stream().map(Actor::title).collect(Collectors.joining(" | ")))
                .append(" |\n")
                .append("|---".repeat(actors.size() + 1))
                .append("|\n");
        Address leader = cluster.namespaceLeader();
        for (Class<?> type : NamespaceRequest.class.getPermittedSubclasses()) {
            row("namespace: " + type.getSimpleName(), actor -> {
                openFile();
                call(
                        actor,
                        leader,
                        NamespaceProtocol.CALL,
                        new NamespaceRequest.AsUser(
                                new UserIdentity("ann", List.of("supergroup")), (NamespaceRequest) sample(type, "")));
            });
            cluster.store("admin").setSafeMode(false);
        }
        for (Class<?> type : StorageRequest.class.getPermittedSubclasses()) {
            row("node: " + type.getSimpleName(), actor -> call(actor, leader, StorageProtocol.CALL, sample(type, "")));
        }
        bulkRows(leader);
        for (String page : List.of(
                "/health",
                "/files/",
                "/files/ann/diary",
                "/jobs",
                "/jobs/JOB",
                "/jobs/JOB/attempts",
                "/jobs/JOB/attempts/map-00000-0",
                "/queues",
                "/workers",
                "/store",
                "/webhdfs/v1/ann/diary?op=OPEN",
                "/webhdfs/v1/?op=GETDELEGATIONTOKEN")) {
            row("web: " + page, actor -> {
                String reply = RawTls.get(cluster.web, actor.key(), page.replace("JOB", job));
                refusedIf(reply.startsWith("HTTP/1.1 403"));
                assertTrue(reply.startsWith("HTTP/1.1 200"), reply);
            });
        }
        zooKeeperRows();
        for (RpcMethod<?, ?> method : methods()) {
            boolean ofStore = method.name().matches("storage/.*|cluster/(?!pages|.*settings).*");
            row(
                    method.name(),
                    actor -> call(actor, ofStore ? leader : cluster.master(), method, sample(method.request(), "")));
        }
        return table.toString();
    }

    /** All callers show ZooKeeper's secret, as if it had leaked. */
    private void zooKeeperRows() throws Exception {
        Address server = cluster.ports().get("zookeeper-0");
        byte[] secret = Secrets.load(cluster.bundle("master-0")).zooKeeper();
        String source = Files.readString(
                Path.of("../coordination/src/main/java/io/rondo/coordination/zookeeper/ZooKeeperPaths.java"));
        Set<String> paths = new TreeSet<>(Set.of("/", "/zookeeper", "/rondo"));
        Pattern.compile("ROOT \\+ \"(/\\w+)")
                .matcher(source)
                .results()
                .forEach(name -> paths.add("/rondo" + name.group(1)));
        for (String path : paths) {
            row("ZooKeeper: " + path, actor -> useZooKeeper(actor, server, path, secret));
        }
        for (String path : List.of("/", "/rondo")) {
            row("ZooKeeper: " + path + ", no secret", actor -> useZooKeeper(actor, server, path, new byte[0]));
        }
    }

    private static void useZooKeeper(Actor actor, Address server, String path, byte[] secret) throws Exception {
        Optional<Bundle> bundle = actor.secrets().zooKeeperBundle();
        try (RawZooKeeper session = new RawZooKeeper(
                server, bundle.isPresent() ? RawTls.key(bundle.get().key()) : actor.key())) {
            refusedIf(!session.mayUse(path, secret));
        }
    }

    private void bulkRows(Address leader) throws Exception {
        Address node = cluster.dataPorts().get(0);
        Wire<ChunkRequest> wire = Wire.of(ChunkRequest.class);
        NamespaceReply.WithTokens opened = (NamespaceReply.WithTokens) cluster.remote("ann")
                .rpc()
                .client(leader)
                .await(
                        NamespaceProtocol.CALL,
                        new NamespaceRequest.AsUser(UserIdentity.ENGINE, new NamespaceRequest.Open("/ann/diary")),
                        SecureCluster.TIMEOUT);
        ChunkId chunk = ((NamespaceReply.File) opened.reply()).chunks().get(0).id();
        List<ChunkRequest> requests = List.of(
                new ChunkRequest.Get(chunk, 0, 1),
                new ChunkRequest.Locate(chunk),
                new ChunkRequest.Verify(chunk),
                new ChunkRequest.Put(chunk, 0),
                new ChunkRequest.PutSeveral(List.of(new ChunkRequest.Part(chunk, 1)), 0));
        assertEquals(ChunkRequest.class.getPermittedSubclasses().length, requests.size() + 1);
        for (ChunkRequest plain : requests) {
            for (ChunkRequest request :
                    List.of(plain, new ChunkRequest.WithToken(opened.tokens().get(0), plain))) {
                row(
                        "chunk: " + plain.getClass().getSimpleName()
                                + (request.equals(plain) ? ", no token" : ", owner's token to read"),
                        actor -> {
                            if (plain instanceof ChunkRequest.Put || plain instanceof ChunkRequest.PutSeveral) {
                                try (BulkWriter writer =
                                        actor.bulk().client(node).write(wire.encode(request))) {
                                    writer.finish();
                                }
                            } else {
                                actor.bulk()
                                        .client(node)
                                        .read(wire.encode(request))
                                        .close();
                            }
                        });
            }
        }
        Address worker = cluster.shufflePort();
        AttemptId map = cluster.jobs("ann").show(job).attempts().stream()
                .map(attempt -> attempt.attempt())
                .filter(id -> id.kind() == StageKind.MAP)
                .findFirst()
                .orElseThrow();
        List<ShuffleRequest> fetches = List.of(
                new ShuffleRequest.ReadOutput(map),
                new ShuffleRequest.Describe(map),
                ShuffleRequest.ReadPartition.of(List.of(map), 0, false, false));
        int unserved = 2; // they only keep their positions
        assertEquals(ShuffleRequest.class.getPermittedSubclasses().length - unserved, fetches.size());
        for (ShuffleRequest fetch : fetches) {
            row("shuffle: " + fetch.getClass().getSimpleName(), actor -> {
                try (InputStream in = actor.bulk().client(worker).read(ShuffleRequest.WIRE.encode(fetch))) {
                    refusedIf(in.read() < 0);
                } catch (RondoException e) {
                    refusedIf(e.code().equals("no-such-output"));
                    throw e;
                }
            });
        }
    }

    private static List<RpcMethod<?, ?>> methods() throws IllegalAccessException {
        List<RpcMethod<?, ?>> methods = new ArrayList<>();
        for (Class<?> protocol : List.of(
                CheckProtocol.class,
                ClusterProtocol.class,
                PeerProtocol.class,
                RevocationExchange.class,
                WorkerProtocol.class,
                ClientProtocol.class,
                LogProtocol.class,
                QueueProtocol.class)) {
            for (Field field : protocol.getFields()) {
                if (field.get(null) instanceof RpcMethod<?, ?> method) {
                    methods.add(method);
                }
            }
        }
        methods.sort(Comparator.<RpcMethod<?, ?>, Boolean>comparing(ClientProtocol.KILL::equals)
                .thenComparing(RpcMethod::name));
        return methods;
    }

    /** An earlier caller may have changed or removed the file. */
    private void openFile() {
        cluster.store("admin").setSafeMode(false);
        cluster.store("admin").delete("/ann/table", true);
        NamespaceRequest create =
                new NamespaceRequest.Create(UUID.randomUUID().toString(), FILE, false, "ann", 1, 1 << 20, 0700);
        inode = ((NamespaceReply.File) owner.call(create)).status().inode();
    }

    private static void refusedIf(boolean refused) {
        if (refused) {
            throw RondoException.user(ErrorCode.ACCESS_DENIED, "refused");
        }
    }

    private static <Q> void call(Actor actor, Address server, RpcMethod<Q, ?> method, Object request) {
        actor.rpc().client(server).await(method, method.request().cast(request), SecureCluster.TIMEOUT);
    }

    private void row(String title, Attempt attempt) throws Exception {
        table.append("| ").append(title).append(" |");
        for (Actor actor : actors) {
            boolean refused = false;
            try {
                attempt.by(actor);
            } catch (RondoException | IOException e) {
                boolean connected = e instanceof RondoException known && !known.is(ErrorCode.UNREACHABLE);
                assertTrue(connected || actor.key().isEmpty(), () -> title + " by " + actor.title() + ": " + e);
                refused = !connected || REFUSALS.contains(((RondoException) e).code());
            }
            table.append(refused ? " |" : " yes |");
        }
        table.append('\n');
    }

    /** A request that is well-formed, unless carrying it out would disturb the cluster. */
    private Object sample(Class<?> type, String name) throws ReflectiveOperationException {
        if (type.isSealed()) {
            return sample(type.getPermittedSubclasses()[0], name);
        }
        if (type.isRecord()) {
            RecordComponent[] parts = type.getRecordComponents();
            Object[] values = new Object[parts.length];
            for (int i = 0; i < parts.length; i++) {
                values[i] = sample(parts[i].getType(), parts[i].getName());
            }
            return type.getConstructor(
                            Stream.of(parts).map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(values);
        }
        if (type == String.class) {
            return switch (name) {
                case "path", "from", "target" -> FILE;
                case "to" -> FILE + "-moved";
                case "owner", "user" -> "ann";
                case "writerId" -> "i" + inode;
                case "job" -> job;
                case "method" -> ClientProtocol.WORKERS.name();
                case "group", "before", "inside" -> "";
                case "worker" -> null;
                default -> UUID.randomUUID().toString();
            };
        }
        if (type == long.class) {
            return name.equals("inode") ? inode : name.equals("known") ? -1L : 1L << 30;
        }
        return type.isEnum()
                ? type.getEnumConstants()[1]
                : Map.of(
                                int.class,
                                1,
                                boolean.class,
                                false,
                                double.class,
                                -1.0,
                                List.class,
                                List.of(),
                                Map.class,
                                Map.of(),
                                byte[].class,
                                new byte[0])
                        .get(type);
    }

    @Override
    public void close() {
        closer.close();
    }
}
