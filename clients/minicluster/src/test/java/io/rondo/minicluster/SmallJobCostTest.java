package io.rondo.minicluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.base.config.Settings;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.InProcessNetwork;
import io.rondo.base.transfer.InProcessBulkNetwork;
import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.testing.Conditions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.server.persistence.TxnLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upper bounds for the cost of a word count of one megabyte: calls, ZooKeeper transactions and forced writes. Work that
 * follows the clock is left out: see {@link CountingNetwork}. The order of events decides how often a worker asks for work and
 * how many records share a transaction, so those two bounds have room.
 */
@Tag("slow")
class SmallJobCostTest {
    @TempDir
    Path directory;

    /** Counts words. */
    static final class Count implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0))).map(Words.class).fold(Long::sum).write(Text.table(args.get(1)));
        }
    }

    static final class Words implements Mapper<Long, String, String, Long> {
        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) {
            for (String word : line.split(" ")) {
                out.emit(word, 1L);
            }
        }
    }

    /**
     * @param calls number of calls of each method
     * @param transactions number of ZooKeeper transactions
     * @param forces number of forced writes in each directory of the cluster, and in {@code out} for the output
     */
    private record Cost(Map<String, Integer> calls, int transactions, Map<String, Integer> forces) {
        int calls(String... methods) {
            return Stream.of(methods)
                    .mapToInt(method -> calls.getOrDefault(method, 0))
                    .sum();
        }

        int forces(String of) {
            return forces.getOrDefault(of, 0);
        }
    }

    private Cost cost(String output) throws IOException {
        Path input = Files.writeString(directory.resolve("in"), "some words and more\n".repeat(50_000));
        CountingNetwork rpc = new CountingNetwork(new InProcessNetwork());
        InProcessBulkNetwork bulk = new InProcessBulkNetwork();
        Networks networks = new Networks(role -> rpc, role -> bulk, new Address(Address.IN_PROCESS, 0));
        // An idle worker asks again after a third of this timeout.
        MiniClusterSettings shape =
                MiniClusterSettings.small().with(Settings.of(Map.of("rondo.worker-timeout", "45s")));
        try (MiniCluster cluster = MiniCluster.start(shape, networks);
                Recording forces = new Recording()) {
            NamespaceClient leader = cluster.protocols().namespace();
            Conditions.until(
                    "the new leader has audited the store",
                    () -> ((NamespaceReply.Ring) leader.call(new NamespaceRequest.DescribeRing())).lostChunks()
                            != null);
            rpc.withholdOrders();
            // creates the files and directories that are needed once
            assertEquals(JobState.SUCCEEDED, run(cluster, input, output + "/first"));
            Map<String, Integer> before = Map.copyOf(rpc.calls());
            int transactionsBefore = transactions(shape);
            forces.enable("jdk.FileForce").withThreshold(Duration.ZERO);
            forces.start();
            assertEquals(JobState.SUCCEEDED, run(cluster, input, output + "/second"));
            forces.stop();
            Map<String, Integer> calls = new TreeMap<>(rpc.calls());
            calls.replaceAll((method, count) -> count - before.getOrDefault(method, 0));
            Cost cost = new Cost(calls, transactions(shape) - transactionsBefore, byPlace(forces, shape));
            // The copy of the namespace is forced once for each report of the node, whatever jobs do.
            assertTrue(cost.forces("copy") <= 1 + cost.calls("storage/append-copy"), cost::toString);
            return cost;
        }
    }

    private static JobState run(MiniCluster cluster, Path input, String output) {
        return cluster.run(Count.class, 1, input.toString(), output).state();
    }

    private static int transactions(MiniClusterSettings shape) throws IOException {
        int count = 0;
        try (TxnLog.TxnIterator log =
                new FileTxnLog(shape.data().resolve("zookeeper/version-2").toFile()).read(0)) {
            do {
                count++;
            } while (log.next());
        }
        return count;
    }

    private Map<String, Integer> byPlace(Recording forces, MiniClusterSettings shape) throws IOException {
        Path file = directory.resolve("forces.jfr");
        forces.dump(file);
        Map<String, Integer> counts = new TreeMap<>();
        for (RecordedEvent event : RecordingFile.readAllEvents(file)) {
            Path forced = Path.of(event.getString("path"));
            boolean ofCluster = forced.startsWith(shape.data());
            String place =
                    ofCluster ? shape.data().relativize(forced).getName(0).toString() : "out";
            counts.merge(forced.endsWith("namespace/copy") ? "copy" : place, 1, Integer::sum);
        }
        return counts;
    }

    @Test
    void aJobWithAnOutputInTheStore() throws IOException {
        Cost cost = cost("rondo:/out");
        atMost(1, cost.calls("jobmaster/submit"), cost);
        atMost(1, cost.calls("jobmaster/describe-job"), cost);
        atMost(1, cost.calls("jobmaster/locate-maps"), cost);
        atMost(3, cost.calls("jobmaster/report"), cost); // one for each task, and perhaps a late one of the first job
        atMost(10, cost.calls("jobmaster/ask-for-work"), cost);
        atMost(11, cost.calls("keeper/call"), cost);
        atMost(21, cost.transactions(), cost);
        atMost(16, cost.forces("storage-0"), cost); // 15: five objects with their directories
    }

    @Test
    void aJobWithAnOutputOutside() throws IOException {
        Cost cost = cost(directory.resolve("out").toString());
        atMost(1, cost.calls("jobmaster/submit"), cost);
        atMost(1, cost.calls("jobmaster/describe-job"), cost);
        atMost(1, cost.calls("jobmaster/locate-maps"), cost);
        atMost(7, cost.calls("jobmaster/report"), cost); // two tasks, the output's four steps, and perhaps a late one
        atMost(16, cost.calls("jobmaster/ask-for-work"), cost);
        atMost(7, cost.calls("keeper/call"), cost);
        atMost(26, cost.transactions(), cost);
        atMost(7, cost.forces("storage-0"), cost);
        // Three are for the mark that the output is not yet published, and eight for emptying _SUCCESS.
        atMost(27, cost.forces("out"), cost);
    }

    private static void atMost(int bound, int count, Cost cost) {
        assertTrue(count <= bound, () -> count + " where " + bound + " are allowed, of " + cost);
        assertTrue(count > 0, () -> "nothing was counted: " + cost);
    }
}
