package io.rondo.worker.shuffle;

import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.ThisHost;
import io.rondo.base.time.Backoff;
import io.rondo.base.transfer.BulkNetwork;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.engine.executed.segment.CorruptSegment;
import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.engine.executed.segment.SegmentCheck;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.jobmaster.client.JobMasterClient;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocation;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocations;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets a reduce's segment of each map output: from this worker's files, from files of other workers on this host, or
 * over the network. Up to four segments at a time come over the network, compressed if from another host, and are
 * verified as they arrive. They are kept in memory up to a budget, and then in scratch files.
 *
 * <p>If a fetch keeps failing, the fetcher reports it to the master and waits for the map's next location; the reduce
 * does not fail. Segments that are read in place are verified only during the merge, see {@link #reportDamagedOutputs}.
 */
public final class Fetcher implements ShuffleReader {
    private static final Logger LOG = LoggerFactory.getLogger(Fetcher.class);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int MAX_TRIES = 3;
    private static final Backoff PAUSES = Backoff.doubling(Duration.ofMillis(100), Duration.ofMillis(200));
    private static final int MAX_CONCURRENT = 4;
    private static final long MAX_PAUSE = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long PAUSE_FOR_EACH = TimeUnit.MILLISECONDS.toNanos(1);

    private final JobMasterClient master;
    private final BulkNetwork network;
    private final MapOutputRegistry local;
    private final HostLocalOutputs hostLocal;
    private final Predicate<String> here;
    private final String worker;
    private final Path scratch;
    private final FetchMemory memory;

    private final ConcurrentLinkedQueue<Path> files = new ConcurrentLinkedQueue<>();
    /** Segments that are read from other attempts' files instead of being copied. */
    private final Queue<Map.Entry<SegmentSource, MapLocation>> inPlace = new ConcurrentLinkedQueue<>();

    private ExecutorService threads;

    /**
     * @param memory for fetched segments
     * @param early how many bytes of it may be used while maps run
     */
    public Fetcher(
            JobMasterClient master,
            BulkNetwork network,
            MapOutputRegistry local,
            String worker,
            Path scratch,
            WorkerMemory.Share memory,
            long early) {
        this(master, network, local, worker, scratch, new FetchMemory(memory, early), new ThisHost()::is);
    }

    /** @param here whether a host name or address is this host */
    Fetcher(
            JobMasterClient master,
            BulkNetwork network,
            MapOutputRegistry local,
            String worker,
            Path scratch,
            FetchMemory memory,
            Predicate<String> here) {
        this.master = master;
        this.network = network;
        this.local = local;
        this.here = here;
        this.hostLocal = new HostLocalOutputs(network, here);
        this.worker = worker;
        this.scratch = scratch;
        this.memory = memory;
    }

    @Override
    public byte[] choice(String job, int stage) {
        MapLocations reply = master.call(
                WorkerProtocol.LOCATE_MAPS, new WorkerProtocol.LocateMaps(job, -1, new byte[0], stage), TIMEOUT);
        if (reply.jobOver()) {
            throw new CancellationException("the job is over");
        }
        return reply.choice().content();
    }

    /** Fetches each segment as soon as its map is done. */
    @Override
    public List<SegmentSource> fetch(Wanted wanted, Consumer<Report> reports, IntConsumer progress)
            throws IOException, InterruptedException {
        Map<Integer, SegmentSource> fetched = new TreeMap<>();
        BitSet located = new BitSet();
        int maps = wanted.tasks();
        long known = -1;
        while (fetched.size() < maps) {
            WorkerProtocol.LocateMaps request =
                    new WorkerProtocol.LocateMaps(wanted.reader().job(), known, located.toByteArray(), wanted.stage());
            MapLocations locations = master.call(WorkerProtocol.LOCATE_MAPS, request, TIMEOUT);
            if (locations.jobOver()) {
                throw new CancellationException("the job is over");
            }
            if (locations.skipped()) {
                return List.of();
            }
            known = locations.version();
            List<MapLocation> missing = locations.maps().stream()
                    .filter(location -> !fetched.containsKey(location.attempt().task()))
                    .toList();
            if (fetched.size() + missing.size() == maps) {
                memory.mapsDone();
            }
            fetchAll(missing, wanted, reports, fetched);
            fetched.keySet().forEach(located::set);
            progress.accept(fetched.size());
            if (!locations.more()) {
                pauseFor(maps - fetched.size());
            }
        }
        return new ArrayList<>(fetched.values());
    }

    /** Pauses longer if more maps are missing: the next one matters less then, and more reduces ask. */
    private static void pauseFor(int missing) {
        if (missing > 0) {
            LockSupport.parkNanos(Math.min(MAX_PAUSE, missing * PAUSE_FOR_EACH));
        }
    }

    private void fetchAll(
            List<MapLocation> locations, Wanted wanted, Consumer<Report> reports, Map<Integer, SegmentSource> fetched)
            throws IOException, InterruptedException {
        Map<String, List<MapLocation>> elsewhere = new LinkedHashMap<>();
        for (MapLocation location : locations) {
            Optional<MapOutput> here =
                    location.worker().equals(worker) ? local.find(location.attempt()) : Optional.empty();
            if (here.isPresent()) {
                SegmentSource segment = local.kept()
                        .flatMap(kept -> kept.find(location.attempt(), wanted.segment()))
                        .orElseGet(() -> here.get().source(wanted.segment()));
                fetched.put(location.attempt().task(), readInPlace(location, segment));
            } else {
                elsewhere
                        .computeIfAbsent(location.worker(), key -> new ArrayList<>())
                        .add(location);
            }
        }
        List<Callable<Optional<SegmentSource>>> remote = new ArrayList<>();
        List<Integer> tasks = new ArrayList<>();
        Map<String, String> silent = new ConcurrentHashMap<>();
        for (List<MapLocation> ofOneWorker : elsewhere.values()) {
            Map<AttemptId, MapOutput> near = hostLocal.find(ofOneWorker, wanted.segment());
            for (MapLocation location : ofOneWorker) {
                int map = location.attempt().task();
                MapOutput output = near.get(location.attempt());
                if (output != null) {
                    fetched.put(map, readInPlace(location, output.source(0)));
                } else {
                    tasks.add(map);
                    remote.add(() -> fetch(location, wanted, reports, silent));
                }
            }
        }
        if (remote.isEmpty()) {
            return;
        }
        if (threads == null) {
            threads = Executors.newFixedThreadPool(MAX_CONCURRENT, new DaemonThreads("fetch"));
        }
        List<Future<Optional<SegmentSource>>> results = threads.invokeAll(remote);
        for (int i = 0; i < results.size(); i++) {
            int map = tasks.get(i);
            result(results.get(i)).ifPresent(source -> fetched.put(map, source));
        }
    }

    private static Optional<SegmentSource> result(Future<Optional<SegmentSource>> future)
            throws IOException, InterruptedException {
        try {
            return future.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException io) {
                throw io;
            }
            throw new IOException("a fetch failed: " + e.getCause(), e.getCause());
        }
    }

    private SegmentSource readInPlace(MapLocation map, SegmentSource source) {
        inPlace.add(Map.entry(source, map));
        return source;
    }

    /**
     * Fetches one segment. Returns empty if all tries failed, which was reported to the master. Throws only if this
     * worker cannot store the segment.
     *
     * @param silent the workers whose last try in this round has timed out, with the reason. Their other outputs are not tried, since each would take as long
     */
    private Optional<SegmentSource> fetch(
            MapLocation location, Wanted wanted, Consumer<Report> reports, Map<String, String> silent)
            throws IOException {
        String failure = silent.getOrDefault(location.worker(), "");
        for (int i = 0;
                i < MAX_TRIES
                        && !silent.containsKey(location.worker())
                        && !Thread.currentThread().isInterrupted();
                i++) {
            LockSupport.parkNanos(PAUSES.nanos(i));
            SegmentBuffer buffer = new SegmentBuffer(memory, scratch.resolve("fetched-" + UUID.randomUUID()));
            try {
                return Optional.of(fetchOverNetwork(location, wanted.segment(), buffer));
            } catch (SegmentBuffer.Failed e) {
                buffer.discard();
                throw e;
            } catch (IOException | RondoException e) {
                buffer.discard();
                failure = e.getMessage() == null ? e.toString() : e.getMessage();
                if (e instanceof SocketTimeoutException && i == MAX_TRIES - 1) {
                    silent.put(location.worker(), failure);
                }
            }
        }
        LOG.warn("A map output could not be fetched from {}: {}", location.bulk(), failure);
        reports.accept(new Report.FetchFailed(wanted.reader(), location.attempt(), failure, false, location.worker()));
        return Optional.empty();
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
        for (Map.Entry<SegmentSource, MapLocation> one : inPlace) {
            try {
                SegmentCheck.check(one.getKey());
            } catch (CorruptSegment | NoSuchFileException e) {
                MapLocation map = one.getValue();
                reports.accept(new Report.FetchFailed(reduce, map.attempt(), e.toString(), true, map.worker()));
                damaged++;
            } catch (IOException e) {
                // not necessarily damaged
                LOG.debug("{} could not be checked: {}", one.getValue().attempt(), e.toString());
            }
        }
        return damaged;
    }

    private SegmentSource fetchOverNetwork(MapLocation location, int partition, SegmentBuffer buffer)
            throws IOException {
        Address address = Address.parse(location.bulk());
        boolean compressed = !here.test(address.host());
        byte[] request =
                ShuffleRequest.WIRE.encode(new ShuffleRequest.ReadSegment(location.attempt(), partition, compressed));
        InputStream in = network.workerClient(address).read(request);
        try (InputStream segment = compressed ? new DecompressingStream(in) : in) {
            SegmentCheck.copy(segment, buffer);
        }
        SegmentSource whole = buffer.finish();
        buffer.file().ifPresent(files::add);
        return whole;
    }

    /** Deletes the scratch files. */
    @Override
    public void close() throws IOException {
        if (threads != null) {
            threads.shutdownNow();
        }
        for (Path file = files.poll(); file != null; file = files.poll()) {
            Files.deleteIfExists(file);
        }
    }
}
