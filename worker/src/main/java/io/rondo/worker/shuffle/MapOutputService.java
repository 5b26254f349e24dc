package io.rondo.worker.shuffle;

import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.transfer.BulkHandler;
import io.rondo.base.transfer.BulkSink;
import io.rondo.base.transfer.BulkSource;
import io.rondo.engine.executed.segment.FileSegmentStream;
import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.jobmaster.client.protocol.AttemptId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Holds the finished map outputs of this worker and serves them to reduces on other workers. */
public final class MapOutputService implements BulkHandler, MapOutputRegistry {
    private final Map<String, Map<AttemptId, MapOutput>> byJob = new ConcurrentHashMap<>();

    private volatile Optional<KeptOutputs> kept = Optional.empty();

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
        ofJob(map).remove(map);
        kept.ifPresent(outputs -> outputs.drop(map));
    }

    @Override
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
        byJob.remove(job);
        kept.ifPresent(outputs -> outputs.forget(job));
    }

    @Override
    public BulkSource read(byte[] request, Caller caller) throws IOException {
        if (caller.certified() && caller.role() != PeerRole.TASK && caller.role() != PeerRole.WORKER) {
            throw caller.forbidden("the shuffle");
        }
        ShuffleRequest asked = ShuffleRequest.WIRE.decode(request);
        if (asked instanceof ShuffleRequest.LocateSegments where) {
            return new BulkSource.Memory(
                    ByteBuffer.wrap(ShuffleRequest.SEGMENT_LOCATIONS.encode(locations(where, caller))));
        }
        if (asked instanceof ShuffleRequest.Describe describe) {
            MapOutput output = held(describe.map(), segment(describe.map(), 0, caller));
            return new BulkSource.Memory(ByteBuffer.wrap(
                    ShuffleRequest.SEGMENT_LIST.encode(new ShuffleRequest.SegmentList(output.segments()))));
        }
        if (asked instanceof ShuffleRequest.ReadOutput whole) {
            MapOutput output = held(whole.map(), segment(whole.map(), 0, caller));
            FileChannel file = open(output.file());
            return new BulkSource.FileRange(file, 0, file.size());
        }
        ShuffleRequest.ReadSegment read = (ShuffleRequest.ReadSegment) asked;
        MapOutput output = held(read.map(), segment(read.map(), read.partition(), caller));
        MapOutput.Segment segment = output.segments().get(read.partition());
        FileChannel file = open(output.file());
        return read.compressed()
                ? new BulkSource.Stream(
                        new CompressingStream(new FileSegmentStream(file, segment.offset(), segment.length())))
                : new BulkSource.FileRange(file, segment.offset(), segment.length());
    }

    /**
     * A job can replace its output at any moment by a link to a file of the worker, or by a named pipe. Opening a pipe
     * only for reading would wait for a writer, so the file is opened for writing too.
     */
    private static FileChannel open(Path path) throws IOException {
        Closer opened = new Closer();
        try {
            FileChannel file = opened.add(FileChannel.open(
                    path, StandardOpenOption.READ, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS));
            return file.position(0); // fails for a pipe
        } catch (IOException e) {
            opened.close();
            throw e instanceof FileSystemException ? e : new IOException(path + " is no regular file", e);
        }
    }

    private static MapOutput held(AttemptId map, Optional<MapOutput> output) {
        return output.orElseThrow(() ->
                RondoException.retryable("no-such-output", "This worker does not hold the output of " + map + "."));
    }

    private ShuffleRequest.SegmentLocations locations(ShuffleRequest.LocateSegments where, Caller caller) {
        List<ShuffleRequest.SegmentLocation> locations = new ArrayList<>();
        for (AttemptId map : where.maps()
                .subList(0, Math.min(ShuffleRequest.MAX_MAPS, where.maps().size()))) {
            segment(map, where.partition(), caller).ifPresent(output -> {
                String file = output.file().toAbsolutePath().toString();
                locations.add(new ShuffleRequest.SegmentLocation(
                        map, file, output.segments().get(where.partition())));
            });
        }
        return new ShuffleRequest.SegmentLocations(locations);
    }

    /** The output, if this worker holds it, it has this partition, and the caller may read it. */
    private Optional<MapOutput> segment(AttemptId map, int partition, Caller caller) {
        boolean foreign = !caller.job().isEmpty() && !caller.job().equals(map.job());
        return foreign
                ? Optional.empty()
                : find(map)
                        .filter(output ->
                                partition >= 0 && partition < output.segments().size());
    }

    @Override
    public BulkSink write(byte[] request, Caller caller) {
        throw RondoException.user("bad-request", "Nothing can be written to a worker.");
    }
}
