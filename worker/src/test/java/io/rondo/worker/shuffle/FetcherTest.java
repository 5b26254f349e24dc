package io.rondo.worker.shuffle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.InProcessNetwork;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcServices;
import io.rondo.base.security.Secrets;
import io.rondo.base.transfer.BulkClient;
import io.rondo.base.transfer.BulkHandler;
import io.rondo.base.transfer.BulkNetwork;
import io.rondo.base.transfer.BulkServer;
import io.rondo.base.transfer.BulkWriter;
import io.rondo.base.transfer.InProcessBulkNetwork;
import io.rondo.base.transfer.TcpBulkNetwork;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.engine.executed.segment.PagedBytes;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.segment.SegmentWriter;
import io.rondo.engine.executed.shuffle.MapOutputBuilder;
import io.rondo.engine.executed.shuffle.Partition;
import io.rondo.engine.executed.shuffle.ReduceInput;
import io.rondo.engine.executed.shuffle.RowSender;
import io.rondo.engine.executed.table.FlatRows;
import io.rondo.jobmaster.client.JobMasterClient;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocation;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocations;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.testing.Conditions;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Fetches from workers that run, stop or have damaged files, with a simulated master. */
@Timeout(30)
class FetcherTest {
    private static final int RECORDS = 20_000;
    private static final AttemptId REDUCE = new AttemptId("j1-1", StageKind.REDUCE.stage(), 1, 0);
    private static final long MUCH = 64 << 20;

    @TempDir
    Path directory;

    private final InProcessNetwork rpc = new InProcessNetwork();
    private final InProcessBulkNetwork bulk = new InProcessBulkNetwork();
    private final List<Report> reports = new CopyOnWriteArrayList<>();
    private final ShuffleShape<String, Long> shape = new ShuffleShape<>(
            Codecs.key(String.class), Codecs.value(Long.class), Optional.empty(), Optional.empty(), List.of(), 2);
    private volatile MapLocations locations = TestLocations.of(0, List.of());
    private final AtomicInteger asked = new AtomicInteger();
    private JobMasterClient master;

    @BeforeEach
    void serve() {
        RpcServices services = new RpcServices();
        services.on(WorkerProtocol.LOCATE_MAPS, (request, caller) -> {
            asked.incrementAndGet();
            return CompletableFuture.completedFuture(locations);
        });
        master = new JobMasterClient(
                List.of(rpc.serve(new Address("in-process", 0), services).address()), rpc);
    }

    @AfterEach
    void close() {
        rpc.close();
        bulk.close();
    }

    /** A worker with the output of one map attempt. */
    private final class Holder {
        final String name;
        final MapOutputService outputs = new MapOutputService();
        final BulkServer server = bulk.serve(new Address("in-process", 0), outputs);
        final AttemptId map;
        final MapOutput output;

        Holder(String name, int task, int attempt) throws IOException {
            this.name = name;
            this.map = new AttemptId("j1-1", StageKind.MAP.stage(), task, attempt);
            Path file = directory.resolve(name + "-" + task + "-" + attempt);
            try (PagedBytes bytes = new PagedBytes(new WorkerMemory(1 << 20, 1).open(), directory.resolve("spills"))) {
                List<SegmentWriter> writers = Stream.generate(() -> new SegmentWriter(bytes))
                        .limit(shape.partitions())
                        .toList();
                var sender = new RowSender<>(
                        shape,
                        FlatRows.ofEncodings(null),
                        (partition, chunk) -> writers.get(partition).write(0, chunk));
                for (long i = 0; i < RECORDS; i++) {
                    sender.emit("key " + i * 7919 % RECORDS, i);
                }
                sender.flush();
                List<SegmentWriter.Written> segments = new ArrayList<>();
                for (SegmentWriter writer : writers) {
                    segments.add(writer.end());
                }
                bytes.seal();
                MapOutputBuilder.Finished finished = new MapOutputBuilder.Finished(bytes, segments);
                finished.writeTo(file);
                output = finished.in(file);
            }
            outputs.add(map, output);
        }

        MapLocation location() {
            return new MapLocation(map, name, "host", server.address().toString());
        }
    }

    private void locate(MapLocation... maps) {
        locations = TestLocations.of(locations.version() + 1, List.of(maps));
    }

    private Fetcher fetcher(MapOutputRegistry local, long memory) {
        return fetcher(bulk, local, memory, false);
    }

    private Fetcher fetcher(BulkNetwork network, MapOutputRegistry local, long memory, boolean sameHost) {
        return new Fetcher(
                master,
                new JobLocations(host -> sameHost),
                network,
                local,
                "me",
                directory.resolve("fetched"),
                new WorkerMemory(memory, 1).open(),
                memory);
    }

    /** A fetcher on the host of all other workers. */
    private Fetcher neighbour() {
        return fetcher(bulk, new MapOutputService(), 0, true);
    }

    private void fetches(Fetcher fetcher, int maps) throws Exception {
        List<SegmentSource> sources = fetcher.fetch(wanted(maps), reports::add, fetched -> {});
        assertEquals(maps, sources.size());
        long records = 0;
        DataSettings settings = new DataSettings(
                1 << 20, directory.resolve("merge"), new WorkerMemory(1 << 20, 1).open(), new AttemptTimer(), () -> {});
        try (Partition sorted =
                new Partition(sources, Partition.Order.SORT, FlatRows.ofEncodings(null), shape.keys(), settings)) {
            ReduceInput<String, Long> input = new ReduceInput<>(sorted, shape);
            while (input.nextGroup()) {
                for (Long value : input.values()) {
                    records += value >= 0 ? 1 : 0;
                }
            }
        }
        assertEquals(
                maps * new Holder("other", 99, maps).output.segments().get(1).records(), records);
    }

    private List<String> filesFetched() throws IOException {
        if (!Files.exists(directory.resolve("fetched"))) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory.resolve("fetched"))) {
            return files.map(Path::toString).toList();
        }
    }

    @Test
    void outputsOfSeveralWorkersAndOfThisOneAreFetched() throws Exception {
        List<MapLocation> maps = new ArrayList<>();
        for (int i = 0; i < 9; i++) {
            maps.add(new Holder("worker-" + i, i, 0).location());
        }
        Holder mine = new Holder("me", 9, 0);
        maps.add(mine.location());
        mine.server.close(); // a worker does not fetch its own outputs over the network
        locate(maps.toArray(MapLocation[]::new));
        try (Fetcher fetcher = fetcher(mine.outputs, MUCH)) {
            fetches(fetcher, 10);
        }
        assertEquals(List.of(), reports);
    }

    @Test
    void segmentsThatDoNotFitInMemoryGoToTemporaryFiles() throws Exception {
        locate(new Holder("a", 0, 0).location(), new Holder("b", 1, 0).location());
        try (Fetcher fetcher = fetcher(new MapOutputService(), 20 << 10)) {
            fetches(fetcher, 2);
            assertFalse(filesFetched().isEmpty());
        }
        assertEquals(List.of(), filesFetched());
    }

    @Test
    void segmentsAreCompressedOnARealNetwork() throws Exception {
        try (TcpBulkNetwork tcp = new TcpBulkNetwork(PeerRole.WORKER, Secrets.ofUser())) {
            Holder holder = new Holder("a", 0, 0);
            try (BulkServer server = tcp.serve(new Address("127.0.0.1", 0), holder.outputs)) {
                locate(new MapLocation(holder.map, "a", "host", server.address().toString()));
                try (Fetcher fetcher = fetcher(tcp, new MapOutputService(), MUCH, false)) {
                    fetches(fetcher, 1);
                }
                byte[] request = ShuffleRequest.WIRE.encode(
                        ShuffleRequest.ReadPartition.of(List.of(holder.map), 1, true, false));
                try (InputStream in = tcp.client(server.address()).read(request)) {
                    assertTrue(in.readAllBytes().length
                            < holder.output.segments().get(1).length());
                }
            }
        }
        assertEquals(List.of(), reports);
    }

    @Test
    void aWorkerThatDiesIsReportedAndTheNextLocationUsed() throws Exception {
        Holder dead = new Holder("a", 0, 0);
        dead.server.close();
        Holder again = new Holder("b", 0, 1);
        locate(dead.location());
        try (Fetcher fetcher = fetcher(new MapOutputService(), MUCH)) {
            List<SegmentSource> sources = fetcher.fetch(
                    wanted(1),
                    report -> {
                        reports.add(report);
                        locate(again.location());
                    },
                    fetched -> {});
            assertEquals(again.output.segments().get(1).length(), sources.get(0).length());
        }
        assertEquals(1, reports.size());
        assertEquals(dead.map, ((Report.FetchFailed) reports.get(0)).map());
    }

    /** The fetch's own tries would take longer than the test may. */
    @Test
    void aWorkerThatNeverAnswersIsLeftWhenItsOutputMoves() throws Exception {
        Holder again = new Holder("b", 0, 1);
        try (TcpBulkNetwork tcp = new TcpBulkNetwork(PeerRole.WORKER, Secrets.ofUser());
                ServerSocket frozen = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                BulkServer sound = tcp.serve(new Address("127.0.0.1", 0), again.outputs);
                Fetcher fetcher = fetcher(tcp, new MapOutputService(), MUCH, false)) {
            locate(new MapLocation(new Holder("a", 0, 0).map, "a", "host", "127.0.0.1:" + frozen.getLocalPort()));
            FutureTask<?> fetch = inBackground(fetcher, 1);
            try (Socket waiting = frozen.accept()) {
                locate(new MapLocation(again.map, "b", "host", sound.address().toString()));
                fetch.get();
                waiting.getInputStream().readAllBytes(); // ends only if the reducer has hung up
            }
        }
        assertEquals(List.of(), reports);
    }

    /** There are more of them than a fetcher visits at a time. */
    @Test
    void workersThatFallSilentInAStreamAreLeftWhenTheirOutputsMove() throws Exception {
        List<MapLocation> before = new ArrayList<>();
        List<MapLocation> after = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            before.add(new Holder("frozen-" + i, i, 0).location());
            after.add(new Holder("sound-" + i, i, 1).location());
        }
        Freezing network = new Freezing(before);
        locate(before.toArray(MapLocation[]::new));
        try (Fetcher fetcher = fetcher(network, new MapOutputService(), MUCH, false)) {
            FutureTask<?> fetch = inBackground(fetcher, 6);
            network.silent.await();
            locate(after.toArray(MapLocation[]::new));
            fetch.get();
        }
        assertEquals(List.of(), reports);
    }

    /** A longer fetch may start a {@link LocationWatch}, so a slow machine cannot fail this test. */
    @Test
    void aFetchOfLessThanASecondAsksTheMasterOnlyOnce() throws Exception {
        List<MapLocation> maps = new ArrayList<>();
        for (int i = 0; i < 9; i++) {
            maps.add(new Holder("worker-" + i, i, 0).location());
        }
        locate(maps.toArray(MapLocation[]::new));
        try (Fetcher fetcher = fetcher(new MapOutputService(), MUCH)) {
            long start = System.nanoTime();
            fetcher.fetch(wanted(9), reports::add, fetched -> {});
            boolean mayWatch = System.nanoTime() - start >= TimeUnit.SECONDS.toNanos(1);
            assertTrue(asked.get() == 1 || mayWatch, () -> asked + " requests to the master");
        }
    }

    @Test
    void aSlowWorkerIsNotLeftWhileItHoldsTheOutput() throws Exception {
        MapLocation slow = new Holder("slow", 0, 0).location();
        Freezing network = new Freezing(List.of(slow));
        locate(slow);
        try (Fetcher fetcher = fetcher(network, new MapOutputService(), MUCH, false)) {
            FutureTask<?> fetch = inBackground(fetcher, 1);
            Conditions.until("the reducer follows the master's log", () -> asked.get() > 3);
            network.thawed.countDown();
            fetch.get();
        }
        assertEquals(1, network.streams.get());
    }

    private FutureTask<?> inBackground(Fetcher fetcher, int maps) {
        FutureTask<?> fetch = new FutureTask<>(() -> {
            fetches(fetcher, maps);
            return null;
        });
        new Thread(fetch).start();
        return fetch;
    }

    /** The answers of some workers stop in the middle of a segment. */
    private final class Freezing implements BulkNetwork {
        final CountDownLatch silent = new CountDownLatch(1);
        final CountDownLatch thawed = new CountDownLatch(1);
        final AtomicInteger streams = new AtomicInteger();
        private final List<String> frozen;

        Freezing(List<MapLocation> frozen) {
            this.frozen = frozen.stream().map(MapLocation::bulk).toList();
        }

        @Override
        public BulkClient client(Address peer) {
            BulkClient real = bulk.client(peer);
            return !frozen.contains(peer.toString())
                    ? real
                    : new BulkClient() {
                        @Override
                        public InputStream read(byte[] request) throws IOException {
                            streams.incrementAndGet();
                            return stopping(real.read(request));
                        }

                        @Override
                        public BulkWriter write(byte[] request) throws IOException {
                            return real.write(request);
                        }
                    };
        }

        private InputStream stopping(InputStream answer) {
            return new FilterInputStream(answer) {
                private int passed;

                @Override
                public int read(byte[] target, int offset, int length) throws IOException {
                    try {
                        if (passed > 10_000) {
                            silent.countDown();
                            thawed.await();
                        }
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                        throw new InterruptedIOException();
                    }
                    int count = super.read(target, offset, Math.min(length, 1_000));
                    passed += count;
                    return count;
                }
            };
        }

        @Override
        public BulkServer serve(Address bind, BulkHandler handler) {
            return bulk.serve(bind, handler);
        }

        @Override
        public void close() {}
    }

    private static void flipBit(MapOutput output, long at) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(output.file().toFile(), "rw")) {
            file.seek(at);
            int before = file.read();
            file.seek(at);
            file.write(before ^ 1);
        }
    }

    @Test
    void filesOfOtherWorkersOnTheSameHostAreReadInPlace() throws Exception {
        locate(new Holder("a", 0, 0).location(), new Holder("b", 1, 0).location());
        try (Fetcher fetcher = neighbour()) {
            fetches(fetcher, 2);
            assertEquals(List.of(), filesFetched(), "though there is no memory for copies");
        }
        assertEquals(List.of(), reports);
    }

    @Test
    void anotherFileAtTheSamePathIsNotUsed() throws Exception {
        Holder other = new Holder("a", 0, 0);
        MapOutput.Segment meant = other.output.segments().get(1);
        MapOutput.Segment told =
                new MapOutput.Segment(meant.offset(), meant.length(), meant.records(), meant.digest() + 1);
        other.outputs.add(other.map, new MapOutput(other.output.file(), List.of(meant, told)));
        locate(other.location());
        try (Fetcher fetcher = neighbour()) {
            fetches(fetcher, 1);
            assertEquals(1, filesFetched().size());
        }
        assertEquals(List.of(), reports);
    }

    @Test
    void onlyDamagedOutputsThatAreReadInPlaceAreReported() throws Exception {
        Holder sound = new Holder("a", 0, 0);
        Holder damaged = new Holder("b", 1, 0);
        Holder gone = new Holder("c", 2, 0);
        locate(sound.location(), damaged.location(), gone.location());
        MapOutput.Segment segment = damaged.output.segments().get(1);
        flipBit(damaged.output, segment.offset() + segment.length() / 2);
        try (Fetcher fetcher = neighbour()) {
            fetcher.fetch(wanted(3), reports::add, fetched -> {});
            assertEquals(List.of(), reports);
            Files.delete(gone.output.file());
            assertEquals(2, fetcher.reportDamagedOutputs(REDUCE, reports::add));
        }
        assertEquals(
                Set.of(damaged.map, gone.map),
                reports.stream()
                        .map(report -> (Report.FetchFailed) report)
                        .filter(Report.FetchFailed::certain)
                        .map(Report.FetchFailed::map)
                        .collect(Collectors.toSet()));
    }

    @Test
    void damageIsFoundBeforeItReachesTheMerge() throws Exception {
        Holder damaged = new Holder("a", 0, 0);
        MapOutput.Segment segment = damaged.output.segments().get(1);
        flipBit(damaged.output, segment.offset() + segment.length() / 2);
        Holder sound = new Holder("b", 0, 1);
        locate(damaged.location());
        try (Fetcher fetcher = fetcher(new MapOutputService(), MUCH)) {
            List<SegmentSource> sources = fetcher.fetch(
                    wanted(1),
                    report -> {
                        reports.add(report);
                        locate(sound.location());
                    },
                    fetched -> {});
            assertEquals(1, sources.size());
        }
        assertTrue(((Report.FetchFailed) reports.get(0)).reason().contains("damaged segment"), reports::toString);
    }

    @Test
    void aJobThatIsOverEndsTheFetch() throws IOException {
        locations = new MapLocations(1, true, false, null);
        try (Fetcher fetcher = fetcher(new MapOutputService(), MUCH)) {
            assertThrows(CancellationException.class, () -> fetcher.fetch(wanted(1), reports::add, fetched -> {}));
        }
    }

    @Test
    void anInterruptEndsTheFetch() throws IOException {
        try (Fetcher fetcher = fetcher(new MapOutputService(), MUCH)) {
            Thread.currentThread().interrupt();
            RondoException stopped =
                    assertThrows(RondoException.class, () -> fetcher.fetch(wanted(1), reports::add, fetched -> {}));
            assertTrue(Thread.interrupted());
            assertEquals("interrupted", stopped.code());
        }
    }

    @Test
    void aCopiedOutputReplacesTheOriginal() throws Exception {
        Holder holder = new Holder("one", 0, 0);
        MapOutputService mine = new MapOutputService();
        new OutputMigrator(bulk, mine, directory.resolve("mine")).take(holder.location());
        MapOutput copy = mine.find(holder.map).orElseThrow();
        assertEquals(-1, Files.mismatch(holder.output.file(), copy.file()));
        holder.server.close();
        Files.delete(holder.output.file());
        new OutputMigrator(bulk, mine, directory.resolve("mine"))
                .take(holder.location()); // already here, so no request is sent
        locate(new MapLocation(holder.map, "me", "host", "in-process:1"));
        try (Fetcher fetcher = fetcher(mine, MUCH)) {
            fetches(fetcher, 1);
        }
    }

    @Test
    void aDamagedOutputIsNotCopied() throws Exception {
        Holder holder = new Holder("one", 0, 0);
        byte[] bytes = Files.readAllBytes(holder.output.file());
        bytes[bytes.length / 3] ^= 1;
        Files.write(holder.output.file(), bytes);
        MapOutputService mine = new MapOutputService();
        OutputMigrator migrator = new OutputMigrator(bulk, mine, directory.resolve("mine"));
        assertThrows(IOException.class, () -> migrator.take(holder.location()));
        assertTrue(mine.find(holder.map).isEmpty());
        try (Stream<Path> left = Files.list(directory.resolve("mine").resolve("j1-1"))) {
            assertEquals(List.of(), left.toList());
        }
    }

    private static ShuffleReader.Wanted wanted(int maps) {
        return new ShuffleReader.Wanted(REDUCE, StageKind.MAP.stage(), maps, REDUCE.task());
    }
}
