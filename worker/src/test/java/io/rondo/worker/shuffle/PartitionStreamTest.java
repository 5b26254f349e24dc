package io.rondo.worker.shuffle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.api.codec.ByteView;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.InProcessNetwork;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcServices;
import io.rondo.base.security.Secrets;
import io.rondo.base.time.Clock;
import io.rondo.base.transfer.BulkHandler;
import io.rondo.base.transfer.BulkNetwork;
import io.rondo.base.transfer.BulkServer;
import io.rondo.base.transfer.BulkSink;
import io.rondo.base.transfer.BulkSource;
import io.rondo.base.transfer.TcpBulkNetwork;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.engine.executed.segment.BucketReader;
import io.rondo.engine.executed.segment.PagedBytes;
import io.rondo.engine.executed.segment.SegmentWriter;
import io.rondo.engine.executed.shuffle.MapOutputBuilder;
import io.rondo.jobmaster.client.JobMasterClient;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocation;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocations;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts what a reducer's request to a worker with many map outputs costs, over TCP, and disturbs it. */
@Timeout(60)
class PartitionStreamTest {
    private static final String JOB = "j1-1";
    private static final int MAPS = 60;

    /** Every map has a record for the first partition, every tenth for the second, and none for the others. */
    private static final int PARTITIONS = 500;

    @TempDir
    Path directory;

    private final Closer closer = new Closer();
    private final AtomicInteger requests = new AtomicInteger();
    private final List<Report> reports = new ArrayList<>();
    private final List<AttemptId> maps = new ArrayList<>();
    private final AtomicLong time = new AtomicLong();
    private volatile long nanosPerLook;
    private volatile Disturbance disturbance = (request, answer) -> answer;
    private final MapOutputService service = closer.add(new MapOutputService(new Clock() {
        @Override
        public long millis() {
            return 0;
        }

        @Override
        public long nanos() {
            return time.addAndGet(nanosPerLook);
        }
    }));
    private final BulkNetwork network = closer.add(new TcpBulkNetwork(PeerRole.WORKER, Secrets.ofUser()));
    private JobMasterClient master;

    private interface Disturbance {
        byte[] of(ShuffleRequest request, byte[] answer) throws IOException;
    }

    @BeforeEach
    void start() throws IOException {
        for (int map = 0; map < MAPS; map++) {
            maps.add(new AttemptId(JOB, StageKind.MAP.stage(), map, map % 3));
            write(maps.get(map));
        }
        BulkServer server = closer.add(network.serve(new Address("127.0.0.1", 0), new BulkHandler() {
            @Override
            public BulkSource read(byte[] request, Caller caller) throws IOException {
                requests.incrementAndGet();
                try (InputStream in = service.read(request, caller).open()) {
                    return new BulkSource.Memory(
                            ByteBuffer.wrap(disturbance.of(ShuffleRequest.WIRE.decode(request), in.readAllBytes())));
                }
            }

            @Override
            public BulkSink write(byte[] request, Caller caller) {
                return service.write(request, caller);
            }
        }));
        MapLocations all = TestLocations.of(
                1,
                maps.stream()
                        .map(map -> new MapLocation(
                                map, "a", "host", server.address().toString()))
                        .toList());
        RpcServices services = new RpcServices();
        services.on(WorkerProtocol.LOCATE_MAPS, (asked, caller) -> CompletableFuture.completedFuture(all));
        InProcessNetwork rpc = closer.add(new InProcessNetwork());
        master = new JobMasterClient(
                List.of(rpc.serve(new Address(Address.IN_PROCESS, 0), services).address()), rpc);
    }

    @AfterEach
    void stop() {
        closer.close();
    }

    private Path file(int map) {
        return directory.resolve("map-" + map);
    }

    private void write(AttemptId map) {
        try (PagedBytes pages = new PagedBytes(new WorkerMemory(1 << 20, 1).open(), directory)) {
            List<SegmentWriter.Written> segments = new ArrayList<>();
            for (int partition = 0; partition < PARTITIONS; partition++) {
                SegmentWriter writer = new SegmentWriter(pages);
                if (partition == 0 || (partition == 1 && map.task() % 10 == 0)) {
                    writer.write(
                            0,
                            new ByteView(ByteBuffer.allocate(16)
                                    .putInt(12, map.task())
                                    .array()));
                }
                segments.add(writer.end());
            }
            pages.seal();
            MapOutputBuilder.Finished output = new MapOutputBuilder.Finished(pages, segments);
            service.drop(map);
            output.writeTo(file(map.task()));
            service.add(map, output.in(file(map.task())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The maps whose records arrive, in order. A map that is reported writes its output again. */
    private List<Integer> fetch(int partition, boolean sameHost) throws Exception {
        var wanted = new ShuffleReader.Wanted(
                new AttemptId(JOB, StageKind.REDUCE.stage(), partition, 0), StageKind.MAP.stage(), MAPS, partition);
        List<Integer> senders = new ArrayList<>();
        try (Fetcher fetcher = new Fetcher(
                master,
                new JobLocations(host -> sameHost),
                network,
                new MapOutputService(),
                "me",
                directory,
                new WorkerMemory(2_000, 1).open(),
                0)) {
            Consumer<Report> repair = report -> {
                reports.add(report);
                write(((Report.FetchFailed) report).map());
            };
            try (BucketReader reader = new BucketReader(fetcher.fetch(wanted, repair, done -> {}), 1)) {
                while (reader.next()) {
                    senders.add(ByteBuffer.wrap(reader.chunk().copy()).getInt(12));
                }
            }
        }
        return senders;
    }

    private static List<Integer> every(int nth) {
        return IntStream.range(0, MAPS).filter(map -> map % nth == 0).boxed().toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPartitionTakesOneRequestAndEachFileIsOpenedOnce(boolean sameHost) throws Exception {
        assertEquals(every(10), fetch(1, sameHost));
        assertEquals(MAPS / 10, service.filesOpened());
        assertEquals(every(1), fetch(0, sameHost));
        assertEquals(every(1), fetch(0, sameHost));
        assertEquals(3, requests.get());
        assertEquals(MAPS, service.filesOpened());
        assertEquals(List.of(), reports);
    }

    @Test
    void emptySegmentsTakeNoBytesInAnswersFilesAndIndexes() throws Exception {
        AtomicLong sent = new AtomicLong();
        disturbance = (request, answer) -> {
            sent.addAndGet(answer.length);
            return answer;
        };
        assertEquals(List.of(), fetch(7, true));
        assertEquals(5, sent.get());
        assertEquals(0, service.filesOpened());
        assertEquals(88, Files.size(file(1)));
        assertEquals(44, service.find(maps.get(1)).orElseThrow().encodeIndex().length);
    }

    @Test
    void aBusyWorkerMakesTheReducerWait() throws Exception {
        List<InputStream> others = new ArrayList<>();
        for (int i = 0; i < MapOutputService.MAX_STREAMS; i++) {
            others.add(service.open(ShuffleRequest.ReadPartition.of(maps, 0, false, false)));
        }
        disturbance = (request, answer) -> {
            if (requests.get() == 5) {
                others.get(0).close();
            }
            return answer;
        };
        assertEquals(every(1), fetch(0, false));
        assertEquals(6, requests.get());
        assertEquals(List.of(), reports);
    }

    @Test
    void aSlowWorkerAnswersInTurns() throws Exception {
        nanosPerLook = MapOutputService.TURN.toNanos() / 10 + 1;
        assertEquals(every(1), fetch(0, false));
        assertEquals(MAPS / 10, requests.get());
        assertEquals(List.of(), reports);
    }

    @Test
    void anAnswerThatBreaksOffIsResumed() throws Exception {
        disturbance = (request, answer) -> Arrays.copyOf(answer, Math.min(answer.length, 73 + 3 * requests.get()));
        assertEquals(every(1), fetch(0, true));
        assertEquals(List.of(), reports);
    }

    @Test
    void onlyTheOutputsThatAreDamagedOrGoneAreReported() throws Exception {
        byte[] damaged = Files.readAllBytes(file(3));
        damaged[20] ^= 1;
        Files.write(file(3), damaged);
        Files.delete(file(4));
        Files.write(file(5), new byte[1]);
        service.drop(maps.get(6));
        assertEquals(every(1), fetch(0, false));
        assertEquals(
                List.of("3 true", "4 true", "5 true", "6 false"),
                reports.stream()
                        .map(Report.FetchFailed.class::cast)
                        .map(failed -> failed.map().task() + " " + failed.certain())
                        .toList());
        assertEquals(2, requests.get());
    }

    @Test
    void anInterruptedReaderClosesNoFileForOthers() throws Exception {
        try (InputStream in = service.open(ShuffleRequest.ReadPartition.of(maps, 0, false, false))) {
            Thread.currentThread().interrupt();
            in.readAllBytes();
        } finally {
            Thread.interrupted();
        }
        assertEquals(every(1), fetch(0, true));
        assertEquals(List.of(), reports);
    }

    @Test
    void aTaskGetsNothingOfAnotherJob() {
        byte[] request = ShuffleRequest.WIRE.encode(ShuffleRequest.ReadPartition.of(maps, 0, false, true));
        assertEquals(
                "no-such-output",
                assertThrows(RondoException.class, () -> service.read(request, new Caller(PeerRole.TASK, "j1-2")))
                        .code());
    }
}
