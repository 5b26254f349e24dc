package io.rondo.worker.shuffle;

import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.transfer.BulkNetwork;
import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.engine.executed.segment.SegmentCheck;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the files of map outputs of other workers on this host, so that they can be read without copying. The other
 * worker names the file and the segment's position. The operating system decides whether this process may read it. The
 * segment's end mark is compared, to detect a path that names another file here. Thread-safe.
 */
final class HostLocalOutputs {
    private static final Logger LOG = LoggerFactory.getLogger(HostLocalOutputs.class);
    private static final int MAX_ANSWER = 4 << 20;

    private final BulkNetwork network;
    private final Predicate<String> here;
    /** Workers whose files this process may not read. */
    private final Set<String> closed = ConcurrentHashMap.newKeySet();

    /** @param here whether a host name or address is this host */
    HostLocalOutputs(BulkNetwork network, Predicate<String> here) {
        this.network = network;
        this.here = here;
    }

    /**
     * Returns the outputs of one worker that can be read from its files. All others have to be fetched from the worker.
     */
    Map<AttemptId, MapOutput> find(List<MapLocation> ofOneWorker, int partition) {
        MapLocation first = ofOneWorker.get(0);
        Address address = Address.parse(first.bulk());
        Map<AttemptId, MapOutput> found = new HashMap<>();
        if (!here.test(address.host()) || closed.contains(first.worker())) {
            return found;
        }
        List<AttemptId> maps = ofOneWorker.stream().map(MapLocation::attempt).toList();
        try {
            for (int from = 0; from < maps.size(); from += ShuffleRequest.MAX_MAPS) {
                List<AttemptId> batch = maps.subList(from, Math.min(maps.size(), from + ShuffleRequest.MAX_MAPS));
                for (ShuffleRequest.SegmentLocation location :
                        ask(address, new ShuffleRequest.LocateSegments(batch, partition))) {
                    open(location).ifPresent(output -> found.put(location.map(), output));
                }
            }
        } catch (AccessDeniedException e) {
            LOG.debug("this process may not read the files of {}: {}", first.worker(), e.toString());
            closed.add(first.worker());
        } catch (IOException | RondoException e) {
            LOG.debug("{} does not locate its outputs: {}", first.worker(), e.toString());
        }
        return found;
    }

    private static Optional<MapOutput> open(ShuffleRequest.SegmentLocation location) throws AccessDeniedException {
        try {
            MapOutput output = new MapOutput(Path.of(location.file()), List.of(location.segment()));
            if (SegmentCheck.hasSegment(output.file(), location.segment())) {
                return Optional.of(output);
            }
            LOG.debug("{} is another file on this host", location);
        } catch (AccessDeniedException e) {
            throw e;
        } catch (IOException | InvalidPathException e) {
            LOG.debug("{} cannot be read in place: {}", location.map(), e.toString());
        }
        return Optional.empty();
    }

    private List<ShuffleRequest.SegmentLocation> ask(Address worker, ShuffleRequest request) throws IOException {
        try (InputStream in = network.workerClient(worker).read(ShuffleRequest.WIRE.encode(request))) {
            byte[] answer = in.readNBytes(MAX_ANSWER);
            if (in.read() >= 0) {
                throw new IOException("the worker at " + worker + " sends too long an answer");
            }
            return ShuffleRequest.SEGMENT_LOCATIONS.decode(answer).all();
        }
    }
}
