package io.rondo.worker.shuffle;

import io.rondo.base.error.RondoException;
import io.rondo.base.time.Backoff;
import io.rondo.engine.executed.segment.CorruptSegment;
import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.engine.executed.segment.SegmentCheck;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocation;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Gets a reducer's segments from one worker, and verifies them as they arrive. That takes one try, unless the worker is
 * busy or fails. For one thread at a time, but any thread may {@link #leave}.
 */
final class FetchRequest {
    private static final int MAX_TRIES = 3;

    private static final Backoff AFTER_FAILURE = Backoff.doubling(Duration.ofMillis(100), Duration.ofMillis(200));
    private static final Backoff WHILE_BUSY =
            Backoff.doubling(Duration.ofMillis(10), Duration.ofSeconds(1)).withJitter(0.5);

    /** Sends a request to the worker. */
    interface Connection {
        InputStream open(ShuffleRequest.ReadPartition request) throws IOException;
    }

    /** @param inPlace whether it is still in the worker's file, and so not verified yet */
    record Fetched(MapLocation map, SegmentSource segment, boolean inPlace) {}

    /** @param certain whether the output is damaged or missing on the worker's disk */
    record Missed(MapLocation map, String reason, boolean certain) {}

    /** A {@linkplain #settled settled} map that is neither here nor in {@link #missed} has an empty segment. */
    final List<Fetched> fetched = new ArrayList<>();

    final List<Missed> missed = new ArrayList<>();

    private final List<MapLocation> maps;
    private final int partition;
    private final Connection connection;
    private final boolean sameHost;
    private final JobLocations known;
    private final SegmentReceiver receiver;
    private final String worker;

    /** The maps before this index are settled. */
    private int next;

    // Requests in a row that have failed, and that the worker has put off, without settling a map.
    private int failures;
    private int deferrals;

    // This object's lock guards these two. The thread is null between requests.
    private Thread asking;
    private boolean left;

    /** @param maps of one worker, in the order of their tasks */
    FetchRequest(
            List<MapLocation> maps,
            int partition,
            Connection connection,
            boolean sameHost,
            JobLocations known,
            SegmentReceiver receiver) {
        this.maps = maps;
        this.partition = partition;
        this.connection = connection;
        this.sameHost = sameHost;
        this.known = known;
        this.receiver = receiver;
        this.worker = maps.get(0).worker();
    }

    /** All maps, unless the request was left. */
    List<MapLocation> settled() {
        return maps.subList(0, next);
    }

    /** The output that the request lacks until its end. For any thread. */
    MapLocation last() {
        return maps.get(maps.size() - 1);
    }

    synchronized boolean isOver() {
        return left || next == maps.size();
    }

    /** Ends the request, and breaks off its stream. What has arrived whole is kept. */
    synchronized void leave() {
        left = true;
        if (asking != null) {
            asking.interrupt();
        }
    }

    /** Asks once for what is left, and returns this request. Throws an IOException only if this process cannot store a segment. */
    FetchRequest ask() throws IOException, InterruptedException {
        try {
            if (beginRequest()) {
                request();
            }
        } catch (InterruptedException e) {
            if (!hasLeft()) {
                throw e;
            }
        } finally {
            endRequest();
        }
        return this;
    }

    private synchronized boolean beginRequest() {
        asking = Thread.currentThread();
        return !left;
    }

    private synchronized boolean hasLeft() {
        return left;
    }

    private synchronized void endRequest() {
        asking = null;
        if (left) {
            Thread.interrupted();
        }
    }

    private void request() throws IOException, InterruptedException {
        TimeUnit.NANOSECONDS.sleep(AFTER_FAILURE.nanos(failures) + WHILE_BUSY.nanos(deferrals));
        int first = next;
        try {
            askForPartition();
            failures = 0;
            deferrals = next == first ? deferrals + 1 : 0;
        } catch (FetchedSegments.Failed e) {
            throw e;
        } catch (IOException | RondoException e) {
            failures = next == first ? failures + 1 : 0;
            if (failures == MAX_TRIES && !hasLeft()) {
                giveUp(e);
            }
        }
        if (Thread.interrupted()) {
            throw new InterruptedException(); // what has failed is not the worker's fault
        }
    }

    private void giveUp(Exception cause) {
        String reason = cause.getMessage() == null ? cause.toString() : cause.getMessage();
        maps.subList(next, maps.size()).forEach(map -> missed.add(new Missed(map, reason, false)));
        next = maps.size();
        failures = 0;
    }

    private InputStream open(ShuffleRequest.ReadPartition request) throws IOException {
        InputStream answer = connection.open(request);
        return sameHost ? answer : new DecompressingStream(answer);
    }

    /** Reads a {@link PartitionStream}. */
    private void askForPartition() throws IOException {
        int first = next;
        int end = Math.min(maps.size(), first + ShuffleRequest.ReadPartition.MAX_OUTPUTS);
        List<AttemptId> asked =
                maps.subList(first, end).stream().map(MapLocation::attempt).toList();
        boolean inPlace = sameHost && !known.unreadable.contains(worker);
        try (DataInputStream in =
                new DataInputStream(open(ShuffleRequest.ReadPartition.of(asked, partition, !sameHost, inPlace)))) {
            while (true) {
                byte kind = in.readByte();
                int index = first + in.readInt();
                require(index >= next && (kind == PartitionStream.END ? index <= end && in.read() < 0 : index < end));
                next = index;
                if (kind == PartitionStream.END) {
                    return;
                }
                MapLocation map = maps.get(index);
                if (kind == PartitionStream.BYTES) {
                    receive(map, in, in.readLong());
                } else if (kind == PartitionStream.FAILED) {
                    boolean certain = in.readBoolean();
                    if (!certain && hasLeft()) {
                        return; // a worker in this process may have failed through the interrupt
                    }
                    missed.add(new Missed(map, in.readUTF(), certain));
                } else {
                    require(kind == PartitionStream.IN_PLACE && inPlace);
                    if (!findInPlace(map, in)) {
                        known.unreadable.add(worker);
                        return;
                    }
                }
                next++;
            }
        }
    }

    private static void require(boolean wellFormed) throws IOException {
        if (!wellFormed) {
            throw new IOException("the worker's answer does not fit the request");
        }
    }

    /** The transfer has checksums of its own, so a damaged segment was damaged at the worker. */
    private void receive(MapLocation map, InputStream in, long length) throws IOException {
        require(length > 0);
        try {
            fetched.add(new Fetched(map, receiver.receive(in, length), false));
        } catch (CorruptSegment e) {
            missed.add(new Missed(map, e.getMessage(), true));
        }
    }

    /** Returns false if this process may not read the file, or if the path names another file here, as in a container. */
    private boolean findInPlace(MapLocation map, DataInputStream in) throws IOException {
        String name = in.readUTF();
        MapOutput.Segment segment = new MapOutput.Segment(in.readLong(), in.readLong(), in.readLong(), in.readInt());
        try {
            if (!SegmentCheck.hasSegment(Path.of(name), segment)) {
                return false;
            }
        } catch (IOException | InvalidPathException e) {
            return false;
        }
        fetched.add(new Fetched(map, SegmentSource.inFile(Path.of(name), segment), true));
        return true;
    }
}
