package io.rondo.worker.shuffle;

import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.rpc.Address;
import io.rondo.base.transfer.BulkNetwork;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.engine.executed.segment.CorruptSegment;
import io.rondo.engine.executed.segment.SegmentCheck;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.jobmaster.client.JobMasterClient;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocation;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocations;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets a reducer's segment of each map output, with one {@link FetchRequest} to each worker. It asks four workers at a time,
 * in a random order, so that the reducers of a job spread over all of them.
 *
 * <p>While maps still run, it waits until half of the outputs that it lacks are there, and fetches these. Most bytes thus
 * move before the last map ends, and yet each worker is asked only a few times.
 *
 * <p>A request ends when its outputs move, as they do when the master gives up a silent worker: see {@link LocationWatch}.
 *
 * <p>If a segment is damaged or a fetch keeps failing, the fetcher reports it to the master and waits for the map's next location; the reducer
 * does not fail. Segments that are read in place are verified only during the merge, see {@link #reportDamagedOutputs}.
 */
public final class Fetcher implements ShuffleReader {
    private static final Logger LOG = LoggerFactory.getLogger(Fetcher.class);
    private static final int MAX_CONCURRENT = 4;

    /** Requests that end sooner cost the master nothing. */
    private static final long UNWATCHED_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final JobMasterClient master;
    private final JobLocations known;
    private final BulkNetwork network;
    private final MapOutputRegistry local;
    private final String worker;
    private final SegmentReceiver receiver;

    /** Segments that are read from other attempts' files instead of being copied. */
    private final List<FetchRequest.Fetched> inPlace = new ArrayList<>();

    private ExecutorService threads;

    /**
     * @param memory for fetched segments
     * @param early how many bytes of it may be used while maps run
     */
    public Fetcher(
            JobMasterClient master,
            JobLocations known,
            BulkNetwork network,
            MapOutputRegistry local,
            String worker,
            Path scratch,
            WorkerMemory.Share memory,
            long early) {
        this.master = master;
        this.known = known;
        this.network = network;
        this.local = local;
        this.worker = worker;
        FetchMemory budget = new FetchMemory(memory, early);
        this.receiver = new SegmentReceiver(new FetchedSegments(scratch, budget::acquire), budget);
    }

    @Override
    public byte[] choice(String job, int stage) {
        MapLocations reply = master.call(
                WorkerProtocol.LOCATE_MAPS,
                new WorkerProtocol.LocateMaps(job, -1, stage, null),
                StageLocations.TIMEOUT);
        if (reply.jobOver()) {
            throw new CancellationException("the job is over");
        }
        return reply.choice().content();
    }

    @Override
    public List<SegmentSource> fetch(Wanted wanted, Consumer<Report> reports, IntConsumer progress)
            throws IOException, InterruptedException {
        return new Fetch(wanted, reports, progress).run();
    }

    /** The fetch of one partition from one stage. */
    private final class Fetch {
        private final Wanted wanted;
        private final Consumer<Report> reports;
        private final IntConsumer progress;
        private final StageLocations locations;
        private final BitSet missing = new BitSet();

        /** By map; null for a segment that is empty or missing. */
        private final SegmentSource[] segments;

        Fetch(Wanted wanted, Consumer<Report> reports, IntConsumer progress) {
            this.wanted = wanted;
            this.reports = reports;
            this.progress = progress;
            this.locations = known.of(wanted);
            this.segments = new SegmentSource[wanted.tasks()];
            missing.set(wanted.fromTask(), wanted.toTask());
        }

        List<SegmentSource> run() throws IOException, InterruptedException {
            long seen = 0;
            while (!missing.isEmpty()) {
                seen = locations.await(master, seen);
                if (locations.skipped()) {
                    return List.of();
                }
                List<MapLocation> ready = locations.find(missing, (missing.cardinality() + 1) / 2);
                if (ready.size() == missing.cardinality()) {
                    receiver.memory().mapsDone();
                }
                askAll(plan(ready), seen);
                reportProgress();
            }
            return Arrays.stream(segments).filter(Objects::nonNull).toList();
        }

        /** Takes the segments that this process keeps in memory, and returns the requests for the others. */
        private List<FetchRequest> plan(List<MapLocation> ready) {
            Map<String, List<MapLocation>> byWorker = new HashMap<>();
            KeptOutputs kept = local.kept().orElse(null);
            for (MapLocation map : ready) {
                Optional<SegmentSource> here =
                        kept == null ? Optional.empty() : kept.find(map.attempt(), wanted.segment());
                if (here.isPresent()) {
                    missing.clear(map.attempt().task());
                    take(new FetchRequest.Fetched(map, here.get(), true));
                } else {
                    byWorker.computeIfAbsent(map.worker(), name -> new ArrayList<>())
                            .add(map);
                }
            }
            List<FetchRequest> requests = new ArrayList<>();
            byWorker.values().forEach(maps -> requests.add(request(maps, wanted.segment())));
            Collections.shuffle(requests, ThreadLocalRandom.current());
            return requests;
        }

        /** A request that has more to ask goes to the end of the queue, so that a busy worker holds up no other. */
        private void askAll(List<FetchRequest> requests, long seen) throws IOException, InterruptedException {
            // If this task's own worker is lost, so is the task.
            boolean remote = requests.stream()
                    .anyMatch(request -> !request.last().worker().equals(worker));
            if (remote && threads == null) {
                threads = Executors.newFixedThreadPool(MAX_CONCURRENT, new DaemonThreads("fetch"));
            }
            CompletionService<FetchRequest> asked = new ExecutorCompletionService<>(remote ? threads : Runnable::run);
            long watchFrom = System.nanoTime() + UNWATCHED_NANOS;
            int open = requests.size();
            requests.forEach(request -> asked.submit(request::ask));
            try (LocationWatch watch = new LocationWatch(master, locations, seen, requests)) {
                while (open > 0) {
                    Future<FetchRequest> answered = asked.poll(watchFrom - System.nanoTime(), TimeUnit.NANOSECONDS);
                    if (answered == null) {
                        watch.start();
                        answered = asked.take();
                    }
                    FetchRequest request = result(answered);
                    if (request.isOver()) {
                        settle(request);
                        open--;
                    } else {
                        asked.submit(request::ask);
                    }
                    reportProgress();
                }
            }
        }

        private void settle(FetchRequest request) {
            request.settled().forEach(map -> missing.clear(map.attempt().task()));
            request.fetched.forEach(this::take);
            for (FetchRequest.Missed missed : request.missed) {
                MapLocation map = missed.map();
                missing.set(map.attempt().task());
                reports.accept(new Report.FetchFailed(
                        wanted.reader(), map.attempt(), missed.reason(), missed.certain(), map.worker()));
            }
            if (!request.missed.isEmpty()) {
                FetchRequest.Missed first = request.missed.get(0);
                LOG.warn(
                        "A map output could not be fetched from {}: {}",
                        first.map().bulk(),
                        first.reason());
            }
        }

        private void take(FetchRequest.Fetched fetched) {
            if (!fetched.segment().isEmpty()) {
                segments[fetched.map().attempt().task()] = fetched.segment();
                if (fetched.inPlace()) {
                    inPlace.add(fetched);
                }
            }
        }

        private void reportProgress() {
            progress.accept(wanted.toTask() - wanted.fromTask() - missing.cardinality());
        }
    }

    private FetchRequest request(List<MapLocation> maps, int partition) {
        Address address = Address.parse(maps.get(0).bulk());
        boolean own = maps.get(0).worker().equals(worker);
        Optional<MapOutputService> inProcess = local.service().filter(service -> own);
        FetchRequest.Connection connection = read -> inProcess.isPresent()
                ? inProcess.get().open(read)
                : network.workerClient(address).read(ShuffleRequest.WIRE.encode(read));
        return new FetchRequest(maps, partition, connection, own || known.isThisHost(address.host()), known, receiver);
    }

    private static FetchRequest result(Future<FetchRequest> future) throws IOException, InterruptedException {
        try {
            return future.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException io) {
                throw io;
            }
            if (e.getCause() instanceof InterruptedException interrupt) {
                throw interrupt;
            }
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw new IOException("a fetch failed: " + e.getCause(), e.getCause());
        }
    }

    /**
     * Reads again all segments that are read in place, and reports damaged and missing ones to the master, so that
     * their maps run again. To be called after a merge has failed.
     *
     * @return number of damaged or missing outputs
     */
    @Override
    public int reportDamagedOutputs(AttemptId reduce, Consumer<Report> reports) {
        int damaged = 0;
        for (FetchRequest.Fetched one : inPlace) {
            try {
                SegmentCheck.check(one.segment());
            } catch (CorruptSegment | NoSuchFileException e) {
                MapLocation map = one.map();
                reports.accept(new Report.FetchFailed(reduce, map.attempt(), e.toString(), true, map.worker()));
                damaged++;
            } catch (IOException e) {
                // not necessarily damaged
                LOG.debug("{} could not be checked: {}", one.map().attempt(), e.toString());
            }
        }
        return damaged;
    }

    /** Deletes the scratch file. */
    @Override
    public void close() throws IOException {
        if (threads != null) {
            threads.shutdownNow();
        }
        receiver.store().close();
    }
}
