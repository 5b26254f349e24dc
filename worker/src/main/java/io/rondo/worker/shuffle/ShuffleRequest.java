package io.rondo.worker.shuffle;

import io.rondo.base.wire.Wire;
import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.jobmaster.client.protocol.AttemptId;
import java.util.List;

/** Requests to a worker about its map outputs. */
public sealed interface ShuffleRequest
        permits ShuffleRequest.LocateSegments,
                ShuffleRequest.ReadSegment,
                ShuffleRequest.Describe,
                ShuffleRequest.ReadOutput {
    Wire<ShuffleRequest> WIRE = Wire.of(ShuffleRequest.class);
    Wire<SegmentLocations> SEGMENT_LOCATIONS = Wire.of(SegmentLocations.class);
    Wire<SegmentList> SEGMENT_LIST = Wire.of(SegmentList.class);
    /** Largest number of maps in one {@link LocateSegments}. */
    int MAX_MAPS = 500;

    /**
     * Asks for a segment; the answer is its bytes.
     *
     * @param compressed whether to send it as {@link CompressedBlocks}
     */
    record ReadSegment(AttemptId map, int partition, boolean compressed) implements ShuffleRequest {}

    /** Asks where segments are; the answer is {@link SegmentLocations}. For reduces on the worker's host. */
    record LocateSegments(List<AttemptId> maps, int partition) implements ShuffleRequest {}

    /** Asks for the segments of an output; the answer is a {@link SegmentList}. */
    record Describe(AttemptId map) implements ShuffleRequest {}

    /** Asks for the whole file of an output, for a worker that takes it over. */
    record ReadOutput(AttemptId map) implements ShuffleRequest {}

    /** The segments of an output, by partition. */
    record SegmentList(List<MapOutput.Segment> segments) {}

    /** The locations of the requested segments; maps whose outputs this worker does not hold are left out. */
    record SegmentLocations(List<SegmentLocation> all) {}

    /** The location of a segment. */
    record SegmentLocation(AttemptId map, String file, MapOutput.Segment segment) {}
}
