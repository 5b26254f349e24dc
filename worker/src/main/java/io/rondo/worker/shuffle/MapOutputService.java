package io.rondo.worker.shuffle;

import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.time.Clock;
import io.rondo.base.transfer.BulkHandler;
import io.rondo.base.transfer.BulkSink;
import io.rondo.base.transfer.BulkSource;
import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.jobmaster.client.protocol.AttemptId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Holds the finished map outputs of this worker and serves them to reducers. Thread-safe. */
public final class MapOutputService implements BulkHandler, MapOutputRegistry, AutoCloseable {
    /** Further reducers must come back later. Their connections are then idle, so the server cuts no stream for them. */
    static final int MAX_STREAMS = 192;

    /** A job gets so many even beyond that, so that the readers of another job cannot keep it out. */
    static final int MIN_STREAMS_OF_JOB = 4;

    /** An answer ends with the first segment after this time, so that reducers take turns and a slow disk is no silence. */
    static final Duration TURN = Duration.ofSeconds(10);

    private final Clock clock;
    private final MapOutputFiles files = new MapOutputFiles();

    /** The number of open answers, by job. */
    private final Map<String, Integer> streams = new ConcurrentHashMap<>();

    private final Map<String, Map<AttemptId, MapOutput>> byJob = new ConcurrentHashMap<>();

    private volatile Optional<KeptOutputs> kept = Optional.empty();

    public MapOutputService() {
        this(Clock.SYSTEM);
    }

    MapOutputService(Clock clock) {
        this.clock = clock;
    }

    @Override
    public Optional<MapOutputService> service() {
        return Optional.of(this);
    }

    /** How often a file was opened to answer a {@link ShuffleRequest.ReadPartition}. */
    public long filesOpened() {
        return files.opened();
    }

    /** Says, before the first job, that no other worker will ever ask for an output. */
    public void keepInProcess() {
        kept = Optional.of(new KeptOutputs());
    }

    @Override
    public Optional<KeptOutputs> kept() {
        return kept;
    }

    @Override
    public void add(AttemptId map, MapOutput output) {
        byJob.computeIfAbsent(map.job(), job -> new ConcurrentHashMap<>()).put(map, output);
    }

    @Override
    public void drop(AttemptId map) {
        Optional.ofNullable(ofJob(map).remove(map)).ifPresent(output -> files.close(List.of(output.file())));
        kept.ifPresent(outputs -> outputs.drop(map));
    }

    /** Empty if this worker does not hold it. */
    public Optional<MapOutput> find(AttemptId map) {
        return Optional.ofNullable(ofJob(map).get(map));
    }

    private Map<AttemptId, MapOutput> ofJob(AttemptId map) {
        return byJob.getOrDefault(map.job(), new HashMap<>());
    }

    public List<AttemptId> held() {
        return byJob.values().stream()
                .flatMap(outputs -> outputs.keySet().stream())
                .toList();
    }

    /** Jobs that have or had outputs here and were not forgotten. */
    public Set<String> jobs() {
        return Set.copyOf(byJob.keySet());
    }

    /** Removes the job's outputs. The files are deleted with the job's directory. */
    public void forget(String job) {
        Map<AttemptId, MapOutput> removed = byJob.remove(job);
        if (removed != null) {
            files.close(removed.values().stream().map(MapOutput::file).toList());
        }
        kept.ifPresent(outputs -> outputs.forget(job));
    }

    @Override
    public BulkSource read(byte[] request, Caller caller) throws IOException {
        if (caller.certified() && caller.role() != PeerRole.TASK && caller.role() != PeerRole.WORKER) {
            throw caller.forbidden("the shuffle");
        }
        ShuffleRequest asked = ShuffleRequest.WIRE.decode(request);
        if (asked instanceof ShuffleRequest.ReadPartition partition) {
            if (!mayRead(caller, partition.job())) {
                throw RondoException.retryable(
                        "no-such-output", "This worker holds no output of " + partition.job() + ".");
            }
            return new BulkSource.Stream(open(partition));
        }
        if (asked instanceof ShuffleRequest.Describe describe) {
            MapOutput output = held(describe.map(), caller);
            return new BulkSource.Memory(ByteBuffer.wrap(
                    ShuffleRequest.SEGMENT_LIST.encode(new ShuffleRequest.SegmentList(output.segments()))));
        }
        if (asked instanceof ShuffleRequest.ReadOutput whole) {
            MapOutput output = held(whole.map(), caller);
            FileChannel file = MapOutputFiles.open(output.file());
            return new BulkSource.FileRange(file, 0, file.size());
        }
        throw RondoException.user("bad-request", "This worker does not serve that request.");
    }

    /** Opens the answer for a caller who may read the job's outputs. */
    InputStream open(ShuffleRequest.ReadPartition request) {
        List<AttemptId> maps = request.attempts();
        int ofJob = streams.merge(request.job(), 1, Integer::sum);
        int all = streams.values().stream().mapToInt(Integer::intValue).sum();
        boolean admitted = all <= MAX_STREAMS || ofJob <= MIN_STREAMS_OF_JOB;
        InputStream answer = new PartitionStream(request, admitted ? maps : List.of(), new Turn(request.job()));
        return request.compressed() ? new CompressingStream(answer) : answer;
    }

    /** What one answer needs of this service. */
    private final class Turn implements PartitionStream.Outputs {
        private final String job;
        private final long begun = clock.nanos();

        Turn(String job) {
            this.job = job;
        }

        @Override
        public Optional<MapOutput> find(AttemptId map) {
            return MapOutputService.this.find(map);
        }

        @Override
        public void read(AttemptId map, Path file, long position, ByteBuffer target) throws IOException {
            try {
                files.read(file, position, target);
            } finally {
                if (find(map).isEmpty()) { // the read may have opened the file again after the output was removed
                    files.close(List.of(file));
                }
            }
        }

        @Override
        public boolean turnIsOver() {
            return clock.nanos() - begun > TURN.toNanos();
        }

        @Override
        public void release() {
            streams.computeIfPresent(job, (id, open) -> open == 1 ? null : open - 1);
        }
    }

    private static boolean mayRead(Caller caller, String job) {
        return caller.job().isEmpty() || caller.job().equals(job);
    }

    private MapOutput held(AttemptId map, Caller caller) {
        return find(map)
                .filter(output -> mayRead(caller, map.job()))
                .orElseThrow(() -> RondoException.retryable(
                        "no-such-output", "This worker does not hold the output of " + map + "."));
    }

    @Override
    public BulkSink write(byte[] request, Caller caller) {
        throw RondoException.user("bad-request", "Nothing can be written to a worker.");
    }

    @Override
    public void close() {
        jobs().forEach(this::forget);
    }
}
