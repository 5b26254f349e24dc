package io.rondo.tests.simulation;

import io.rondo.api.codec.ByteView;
import io.rondo.base.disk.Disk;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.CommandResult;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.InProcessNetwork;
import io.rondo.base.rpc.RpcClient;
import io.rondo.base.rpc.RpcMethod;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.rpc.RpcServer;
import io.rondo.base.rpc.RpcServices;
import io.rondo.base.transfer.BulkHandler;
import io.rondo.base.transfer.BulkSink;
import io.rondo.base.transfer.BulkSource;
import io.rondo.base.transfer.InProcessBulkNetwork;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.engine.executed.segment.PagedBytes;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.segment.SegmentWriter;
import io.rondo.engine.executed.shuffle.MapOutputBuilder;
import io.rondo.engine.planned.physical.Shares;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.jobmaster.client.JobMasterClient;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.Choice;
import io.rondo.jobmaster.client.protocol.ClientProtocol;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.LocationLog;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocations;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Work;
import io.rondo.jobmaster.server.core.JobCommand;
import io.rondo.jobmaster.server.core.JobCore;
import io.rondo.jobmaster.server.core.JobEffect;
import io.rondo.jobmaster.server.core.JobRecord;
import io.rondo.worker.shuffle.Fetcher;
import io.rondo.worker.shuffle.JobLocations;
import io.rondo.worker.shuffle.MapOutputService;
import io.rondo.worker.shuffle.ShuffleReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts what a large shuffle costs besides its data: see docs/internals/benchmarks.md. The real core schedules all tasks,
 * and each worker has a real shuffle service and follows the locations. Every map has a tiny segment for every reducer. Three
 * reducers of the first worker fetch theirs: one while the maps run, and two afterwards.
 */
final class ShuffleScale implements AutoCloseable {
    private static final int MAP = StageKind.MAP.stage();
    private static final int PLAN = StageKind.PLAN.stage();
    private static final int SLOTS = 32;

    /**
     * What one reducer has cost. Its metadata is what it has exchanged with workers, less the segments.
     *
     * @param connections the most of its requests that were open at once, each of which takes a connection
     */
    record Reducer(
            long masterCalls,
            long masterBytes,
            long requests,
            long connections,
            long metadataBytes,
            long filesOpened) {}

    /**
     * @param locationBytes of all requests and replies with which the workers have followed the locations
     * @param indexBytes of all map outputs at the first worker
     */
    record Costs(
            long commands,
            long records,
            long locationCalls,
            long locationBytes,
            long indexBytes,
            Reducer early,
            Reducer late,
            Reducer last) {}

    private final Closer closer = new Closer();
    private final InProcessBulkNetwork bulk = closer.add(new InProcessBulkNetwork());
    private final List<Machine> machines = new ArrayList<>();
    private final JobLocations known = new JobLocations(host -> true);
    private final AtomicLong requests = new AtomicLong();
    private final AtomicLong open = new AtomicLong();
    private final AtomicLong mostOpen = new AtomicLong();
    private final AtomicLong bulkBytes = new AtomicLong();
    private final Path directory;
    private final int maps;
    private final int reducers;
    private final MapOutput output;
    private final JobMasterClient master;
    private final String job;
    private JobCore core = new JobCore(1, JobLevel.CURRENT, 4, 60_000, 100, 1L << 30, false);
    private long now = 1_000_000;
    private int steps;
    private int mapsDone;
    private int reducersDone;
    private long commands;
    private long records;
    private long coreNanos;
    private long locationCalls;
    private long locationBytes;
    private long masterCalls;
    private long masterBytes;

    /** @param measured whether the reducers wait for a planning task, which divides the partitions */
    ShuffleScale(int workers, int maps, int reducers, boolean measured, Path directory) throws IOException {
        this.directory = directory;
        this.maps = maps;
        this.reducers = reducers;
        this.output = writeOutput();
        for (int i = 0; i < workers; i++) {
            machines.add(new Machine("worker-" + i + ".example"));
        }
        RpcServices services = new RpcServices();
        services.on(
                WorkerProtocol.LOCATE_MAPS, (request, caller) -> CompletableFuture.completedFuture(longPoll(request)));
        InProcessNetwork rpc = closer.add(new InProcessNetwork());
        master = new JobMasterClient(
                List.of(rpc.serve(new Address(Address.IN_PROCESS, 0), services).address()),
                new OneCaller(rpc, Thread.currentThread()));
        JobSubmission submission = new JobSubmission(
                "s",
                "sort",
                "ann",
                new JobSubmission.ProgramCode("P", List.of(), List.of()),
                JobLevel.stamp("f"),
                JobSubmission.fileOf("s"),
                maps,
                measured ? reducers + 1 : reducers,
                List.of(new JobSubmission.OutputTarget("o", "rondo:/out", false)),
                Map.of(),
                measured ? measuredStages() : List.of());
        machines.forEach(Machine::poll);
        job = ((ClientProtocol.Submitted) send(new JobCommand.Submit(submission))).job();
        send(new JobCommand.StoreDone(job, JobRecord.OutputStep.RESERVED));
    }

    private List<StageSpec> measuredStages() {
        return List.of(
                new StageSpec(MAP, "", maps, List.of(), List.of(), false),
                new StageSpec(PLAN, "", 1, List.of(MAP), List.of(), false),
                new StageSpec(StageKind.REDUCE.stage(), "", reducers, List.of(MAP), List.of(PLAN), true));
    }

    /** For a first partition that has a fifth of all rows, as evenly spaced maps report it. */
    private Choice shares() {
        long[] weights = new long[reducers];
        Arrays.setAll(weights, partition -> partition == 0 ? reducers / 4 : 1);
        NavigableMap<Integer, long[]> reported = new TreeMap<>();
        for (int map = 0; map < maps; map += maps / 50 + 1) {
            reported.put(map, weights);
        }
        return new Choice(
                Shares.of(0, reported, new long[reducers], reducers, true).encode(), List.of());
    }

    /** The arguments are the numbers of workers, maps and reducers, and perhaps the word {@code measured}. */
    public static void main(String[] args) throws Exception {
        Path directory = Files.createTempDirectory("shuffle-scale");
        try (ShuffleScale scale = new ShuffleScale(
                Integer.parseInt(args[0]),
                Integer.parseInt(args[1]),
                Integer.parseInt(args[2]),
                args.length > 3,
                directory)) {
            System.out.println(scale.run());
            long withCore = usedHeap();
            scale.core = null;
            System.out.println(
                    "The core took " + scale.coreNanos / 1_000_000 + " ms and " + (withCore - usedHeap()) + " bytes.");
        } finally {
            Disk.deleteTree(directory);
        }
    }

    private static long usedHeap() {
        // The serial collector frees all garbage only in every fourth collection.
        for (int i = 0; i < 4; i++) {
            ManagementFactory.getMemoryMXBean().gc();
        }
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    Costs run() throws Exception {
        Reducer early = fetch(0);
        Reducer late = fetch(1);
        Reducer last = fetch(reducers - 1);
        while (reducersDone < reducers) {
            step();
        }
        long indexBytes = (long) machines.get(0).service.held().size() * output.encodeIndex().length;
        return new Costs(commands, records, locationCalls, locationBytes, indexBytes, early, late, last);
    }

    private MapOutput writeOutput() throws IOException {
        try (PagedBytes pages = new PagedBytes(new WorkerMemory(8 << 20, 1).open(), directory)) {
            List<SegmentWriter.Written> segments = new ArrayList<>();
            for (int partition = 0; partition < reducers; partition++) {
                SegmentWriter writer = new SegmentWriter(pages);
                writer.write(0, new ByteView(new byte[16]));
                segments.add(writer.end());
            }
            pages.seal();
            MapOutputBuilder.Finished finished = new MapOutputBuilder.Finished(pages, segments);
            finished.writeTo(directory.resolve("output"));
            return finished.in(directory.resolve("output"));
        }
    }

    private Reducer fetch(int partition) throws Exception {
        masterCalls = 0;
        masterBytes = 0;
        MapOutputService first = machines.get(0).service;
        long opened = first.filesOpened();
        var wanted = new ShuffleReader.Wanted(
                new AttemptId(job, StageKind.REDUCE.stage(), partition, 0), MAP, maps, partition);
        try (Fetcher fetcher = new Fetcher(
                master,
                known,
                bulk,
                new MapOutputService(),
                "reader",
                directory,
                new WorkerMemory(1 << 30, 1).open(),
                1 << 30)) {
            List<SegmentSource> segments = fetcher.fetch(
                    wanted,
                    report -> {
                        throw new AssertionError(report);
                    },
                    done -> {});
            if (segments.size() != maps) {
                throw new AssertionError(segments.size() + " segments");
            }
            long data = segments.stream().mapToLong(SegmentSource::length).sum();
            return new Reducer(
                    masterCalls,
                    masterBytes,
                    requests.getAndSet(0),
                    mostOpen.getAndSet(0),
                    bulkBytes.getAndSet(0) - data,
                    first.filesOpened() - opened);
        }
    }

    /** The cluster works while a reducer waits for news. */
    private MapLocations longPoll(WorkerProtocol.LocateMaps request) {
        MapLocations reply = locate(request);
        while (!reply.isNewsSince(request.known())) {
            long hundredths = 100L * mapsDone / maps;
            while (hundredths == 100L * mapsDone / maps) {
                step();
            }
            reply = locate(request);
            machines.forEach(Machine::followLocations);
        }
        masterCalls++;
        masterBytes += bytesOf(request, reply);
        return reply;
    }

    private MapLocations locate(WorkerProtocol.LocateMaps request) {
        return (MapLocations) send(new JobCommand.LocateMaps(job, MAP, request.cursor()));
    }

    private static long bytesOf(WorkerProtocol.LocateMaps request, MapLocations reply) {
        return (long) Wire.of(WorkerProtocol.LocateMaps.class).encode(request).length
                + Wire.of(MapLocations.class).encode(reply).length;
    }

    /** The next worker ends its tasks and polls. Each has its turn once in five seconds. */
    private void step() {
        Machine machine = machines.get(steps++ % machines.size());
        long before = now;
        now += 5_000 / machines.size();
        if (now / 500 > before / 500) {
            send(new JobCommand.Tick());
        }
        machine.finishTasks();
        machine.poll();
    }

    private Object send(JobCommand command) {
        long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        CommandResult<JobRecord, JobEffect> result = core.decide(command, now);
        result.records().forEach(core::apply);
        core.commit();
        coreNanos += ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before;
        commands++;
        records += result.records().size();
        result.effects().forEach(effect -> core.followUp(effect).ifPresent(this::send));
        return result.reply();
    }

    /**
     * Refuses the long poll with which a second thread watches a slow visit. That poll would drive the cluster beside the
     * reducer's own, and make the counts depend on this machine's speed.
     */
    private record OneCaller(RpcNetwork network, Thread caller) implements RpcNetwork {
        @Override
        public RpcServer serve(Address bind, RpcServices services) {
            return network.serve(bind, services);
        }

        @Override
        public RpcClient client(Address peer) {
            RpcClient client = network.client(peer);
            return new RpcClient() {
                @Override
                public <Q, A> CompletableFuture<A> call(RpcMethod<Q, A> method, Q request, Duration deadline) {
                    return Thread.currentThread().equals(caller)
                            ? client.call(method, request, deadline)
                            : CompletableFuture.failedFuture(
                                    RondoException.user("bad-request", "No visit is watched here."));
                }
            };
        }

        @Override
        public void close() {
            network.close();
        }
    }

    private final class Machine implements BulkHandler {
        private final String name;
        private final MapOutputService service = closer.add(new MapOutputService());
        private final String address =
                bulk.serve(new Address(Address.IN_PROCESS, 0), this).address().toString();
        private final List<AttemptId> running = new ArrayList<>();
        private LocationLog.Cursor cursor = LocationLog.Cursor.START;
        private long polls;

        Machine(String name) {
            this.name = name;
        }

        void poll() {
            polls++;
            Work work = (Work) send(new JobCommand.Poll(new WorkerProtocol.Poll(
                    name,
                    name,
                    address,
                    polls,
                    polls == 1,
                    SLOTS,
                    List.copyOf(running),
                    List.of(),
                    List.of(),
                    false,
                    false)));
            running.removeAll(work.cancel());
            work.start().forEach(assignment -> running.add(assignment.attempt()));
        }

        void finishTasks() {
            boolean reducing = mapsDone == maps;
            for (AttemptId id : List.copyOf(running)) {
                if (id.stage() == MAP) {
                    service.add(id, name.equals(machines.get(0).name) ? withOwnFile(id) : output);
                    report(new Report.MapDone(id, 0, Map.of("rondo.map-output-bytes", 64L << 20)));
                    mapsDone++;
                } else if (id.stage() == PLAN) {
                    report(new Report.Planned(id, shares()));
                } else if (reducing) {
                    report(new Report.Prepared(id, new ChunkRef(new ChunkId("t", id.task(), 0, 0), 1, 1), Map.of()));
                    reducersDone++;
                }
            }
        }

        /** Only the first worker has a file for each map, since one process cannot open those of all. */
        private MapOutput withOwnFile(AttemptId map) {
            try {
                return new MapOutput(Files.createLink(directory.resolve(map.name()), output.file()), output.segments());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private void report(Report report) {
            send(new JobCommand.Report(new WorkerProtocol.Reports(name, List.of(report))));
            running.remove(report.attempt());
        }

        void followLocations() {
            var request = new WorkerProtocol.LocateMaps(job, -1, MAP, cursor);
            MapLocations reply = locate(request);
            cursor = new LocationLog.Cursor(
                    reply.log().id(), cursor.pages() + reply.log().pages().size());
            locationCalls++;
            locationBytes += bytesOf(request, reply);
        }

        @Override
        public BulkSource read(byte[] request, Caller caller) throws IOException {
            mostOpen.accumulateAndGet(open.incrementAndGet(), Math::max);
            try (InputStream in = service.read(request, caller).open()) {
                byte[] answer = in.readAllBytes();
                requests.incrementAndGet();
                bulkBytes.addAndGet((long) request.length + answer.length);
                return new BulkSource.Memory(ByteBuffer.wrap(answer));
            } finally {
                open.decrementAndGet();
            }
        }

        @Override
        public BulkSink write(byte[] request, Caller caller) {
            return service.write(request, caller);
        }
    }

    @Override
    public void close() {
        closer.close();
    }
}
