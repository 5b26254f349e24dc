package io.rondo.tests.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.base.config.Settings;
import io.rondo.base.disk.Disk;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.grpc.GrpcNetwork;
import io.rondo.base.security.Secrets;
import io.rondo.base.transfer.TcpBulkNetwork;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.zookeeper.ZooKeeperCoordination;
import io.rondo.dfs.chunk.ChunkFile;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.dfs.client.StoreCheck;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.node.StorageNode;
import io.rondo.dfs.node.StorageNodeSettings;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.StorageProtocol;
import io.rondo.dfs.protocol.StorageRequest;
import io.rondo.minicluster.ProcessCluster;
import io.rondo.testing.Conditions;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What people do to the storage nodes of {@link StoreFaultsTest}. Each mishap leaves one good copy of each block. */
final class OperatorMishaps {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int REPLICAS = 3;
    private static final int CHUNKS_AT_ONCE = 10;

    private final ProcessCluster cluster;
    private final RemoteStore remote;
    private final NamespaceClient namespace;
    private final Path directory;
    private final int nodes;
    private final Random random;
    private final Set<String> struck;

    /** @param struck the names of the chunks that have had a fault, and get no other */
    OperatorMishaps(
            ProcessCluster cluster, RemoteStore remote, Path directory, int nodes, Random random, Set<String> struck) {
        this.cluster = cluster;
        this.remote = remote;
        this.namespace = new NamespaceClient(remote.addresses(), remote.rpc(), TIMEOUT);
        this.directory = directory;
        this.nodes = nodes;
        this.random = random;
        this.struck = struck;
    }

    private Path data(int node) {
        return directory.resolve("storage-" + node);
    }

    /** Tolerates files that are deleted meanwhile. */
    private static Stream<File> below(File top) {
        File[] children = top.listFiles();
        return children == null
                ? Stream.of(top).filter(File::isFile)
                : Stream.of(children).sorted().flatMap(OperatorMishaps::below);
    }

    private List<File> files(int node, String subdirectory) {
        return below(data(node).resolve(subdirectory).toFile()).toList();
    }

    /** Chooses among the chunks of files that have all their replicas, and returns the replicas of each. */
    private List<List<File>> strike(Predicate<File> suits) {
        List<List<File>> chunks = new ArrayList<>(IntStream.range(0, nodes)
                .boxed()
                .flatMap(node -> files(node, "chunks").stream())
                .filter(file -> file.getName().startsWith("i") && !struck.contains(file.getName()))
                .collect(Collectors.groupingBy(File::getName, TreeMap::new, Collectors.toList()))
                .values());
        chunks.removeIf(
                replicas -> replicas.size() != REPLICAS || replicas.stream().noneMatch(suits));
        Collections.shuffle(chunks, random);
        List<List<File>> chosen = chunks.subList(0, Math.min(CHUNKS_AT_ONCE, chunks.size()));
        chosen.forEach(replicas -> struck.add(replicas.get(0).getName()));
        return chosen;
    }

    int deleteChunkFiles(int node) {
        Predicate<File> ofNode = file -> file.toPath().startsWith(data(node));
        return (int) strike(ofNode).stream()
                .flatMap(List::stream)
                .filter(ofNode)
                .filter(File::delete)
                .count();
    }

    /** Damages another block in each replica. */
    int damageAllReplicas() throws IOException {
        List<List<File>> chunks = strike(file -> file.length() > REPLICAS * ChunkFile.BLOCK);
        for (List<File> replicas : chunks) {
            for (int block = 0; block < REPLICAS; block++) {
                try (FileChannel file = FileChannel.open(replicas.get(block).toPath(), StandardOpenOption.WRITE)) {
                    file.write(ByteBuffer.allocate(100), (long) block * ChunkFile.BLOCK + random.nextInt(60_000));
                } catch (NoSuchFileException e) {
                    continue; // its file was deleted meanwhile
                }
            }
        }
        return chunks.size();
    }

    private static void copy(Path from, Path to) throws IOException {
        for (File file : below(from.toFile()).toList()) {
            Path target = to.resolve(from.relativize(file.toPath()));
            Files.createDirectories(target.getParent());
            try {
                Files.copy(file.toPath(), target);
            } catch (NoSuchFileException e) {
                continue; // the node runs
            }
        }
    }

    void startOnCopy(int node) throws IOException {
        Path copy = directory.resolve("clone");
        copy(data(node), copy);
        Secrets secrets = Secrets.load(directory.resolve("secrets/all"));
        StorageNodeSettings settings = StorageNodeSettings.of(
                Settings.of(Map.of()), List.of(copy), new Address("127.0.0.1", 0), "clone", nodes);
        try (Coordination session = ZooKeeperCoordination.connect(cluster.zooKeeperSettings(Duration.ofSeconds(10)));
                GrpcNetwork rpc = new GrpcNetwork(PeerRole.STORAGE, secrets);
                TcpBulkNetwork bulk = new TcpBulkNetwork(PeerRole.STORAGE, secrets)) {
            RondoException refusal;
            try (StorageNode clone = StorageNode.start(settings, rpc, bulk, session)) {
                Conditions.until("a clone that missed its original at the start stops", clone.ended()::isDone);
                refusal = clone.ended().join();
            } catch (RondoException e) {
                refusal = e;
            }
            assertEquals("wrong-volume", refusal.code(), refusal.getMessage());
        }
        Disk.deleteTree(copy);
    }

    /** Puts back a backup that was made of the running node before {@code meanwhile}. */
    void restoreDirectory(int node, Runnable meanwhile) throws IOException {
        Path backup = directory.resolve("backup");
        scrubUntilIntact(); // the node may have the only good copy of a block
        awaitReplicas();
        copy(data(node), backup);
        meanwhile.run();
        cluster.kill("storage-" + node);
        for (File entry : data(node).toFile().listFiles()) {
            Disk.deleteTree(entry.toPath());
        }
        copy(backup, data(node));
        Disk.deleteTree(backup);
        cluster.startStorage(node);
        awaitReplicas();
    }

    /** Waits for the chunks that lack a replica now. Under writers, there are always newer ones that do. */
    private void awaitReplicas() {
        Set<ChunkId> lacking = underReplicated();
        Conditions.until("the chunks have their replicas", () -> {
            lacking.retainAll(underReplicated());
            return lacking.isEmpty();
        });
    }

    private Set<ChunkId> underReplicated() {
        return StoreCheck.of(namespace, remote.store(), remote.rpc(), "/").findings().stream()
                .map(StoreCheck.Finding::chunk)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Restarts a node with {@code rondo.replication=1}, and then each leader until that node leads. */
    void leadWithOneReplica(int node, Runnable meanwhile) {
        cluster.stop("storage-" + node);
        cluster.startStorage(node, Map.of("rondo.replication", "1"));
        for (int leader = leader(); leader != node; leader = leader()) {
            cluster.stop("storage-" + leader);
            cluster.startStorage(leader);
        }
        meanwhile.run();
        assertEquals(REPLICAS, ring().replication());
    }

    int leader() {
        List<String> addresses = IntStream.range(0, nodes)
                .mapToObj(node -> cluster.storageAddress(node).toString())
                .toList();
        int leader = -1;
        while (leader < 0) {
            ring(); // answered only if there is a leader
            leader = addresses.indexOf(remote.describe().namespaceLeader());
        }
        return leader;
    }

    private NamespaceReply.Ring ring() {
        return (NamespaceReply.Ring) namespace.call(new NamespaceRequest.DescribeRing());
    }

    private void scrubUntilIntact() {
        IntStream.range(0, nodes)
                .forEach(node -> Conditions.until(
                        "the node scrubs",
                        () -> remote.rpc()
                                .client(cluster.storageAddress(node))
                                .call(StorageProtocol.CALL, new StorageRequest.Scrub(), TIMEOUT)
                                .handle((started, failure) -> failure == null)
                                .join()));
        IntStream.range(0, nodes).forEach(node -> {
            files(node, "chunks").forEach(file -> Conditions.until(file + " is intact", () -> isIntactOrGone(file)));
            Conditions.until(
                    "the quarantine is empty", () -> files(node, "quarantine").isEmpty());
        });
    }

    private static boolean isIntactOrGone(File replica) {
        String[] name = replica.getName().split("_", -1);
        ChunkId id = new ChunkId(name[0], Integer.parseInt(name[1]), Long.parseUnsignedLong(name[2], 16), 0);
        try (FileChannel file = FileChannel.open(replica.toPath())) {
            ChunkFile.Footer footer = ChunkFile.open(file, id);
            ChunkFile.read(file, id, footer, 0, (int) footer.length());
            return true;
        } catch (IOException e) {
            return e instanceof NoSuchFileException;
        }
    }

    void scrubAndCompareHealthWithDisks() {
        scrubUntilIntact();
        Conditions.until("the reported health is that of the disks", () -> {
            NamespaceReply.Ring ring = ring();
            Map<String, List<Long>> reported = new TreeMap<>();
            ring.nodes()
                    .forEach(node -> reported.put(
                            node.node().rpc(),
                            List.of(
                                    node.health().chunks(),
                                    node.health().bytes(),
                                    node.health().damaged())));
            Map<String, List<Long>> counted = new TreeMap<>();
            for (int node = 0; node < nodes; node++) {
                List<File> chunks = files(node, "chunks");
                counted.put(
                        cluster.storageAddress(node).toString(),
                        List.of(
                                (long) chunks.size(),
                                chunks.stream().mapToLong(File::length).sum(),
                                (long) files(node, "quarantine").size()));
            }
            return reported.equals(counted)
                    && ring.settled()
                    && ring.table().replicas() == REPLICAS
                    && Objects.equals(ring.lostChunks(), 0L);
        });
    }
}
