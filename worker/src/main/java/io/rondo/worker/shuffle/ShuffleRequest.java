package io.rondo.worker.shuffle;

import io.rondo.base.wire.Since;
import io.rondo.base.wire.Wire;
import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Requests to a worker about its map outputs. */
public sealed interface ShuffleRequest
        permits ShuffleRequest.LocateSegments,
                ShuffleRequest.ReadSegment,
                ShuffleRequest.Describe,
                ShuffleRequest.ReadOutput,
                ShuffleRequest.ReadPartition {
    Wire<ShuffleRequest> WIRE = Wire.of(ShuffleRequest.class);

    Wire<SegmentList> SEGMENT_LIST = Wire.of(SegmentList.class);
    /** Nobody sends this. It only keeps its position. */
    record ReadSegment(AttemptId map, int partition, boolean compressed) implements ShuffleRequest {}

    /** Nobody sends this. It only keeps its position. */
    record LocateSegments(List<AttemptId> maps, int partition) implements ShuffleRequest {}

    /** Asks for the segments of an output; the answer is a {@link SegmentList}. */
    record Describe(AttemptId map) implements ShuffleRequest {}

    /** Asks for the whole file of an output, for a worker that takes it over. */
    record ReadOutput(AttemptId map) implements ShuffleRequest {}

    /**
     * Asks for one segment of each of some map outputs; the answer is a {@link PartitionStream}.
     *
     * @param maps two varints for each: the distance from the previous one's task, and the attempt
     * @param compressed whether to send the answer as {@link CompressedBlocks}
     * @param inPlace whether the caller would read large segments from the worker's files
     */
    @Since(7)
    record ReadPartition(String job, int stage, byte[] maps, int partition, boolean compressed, boolean inPlace)
            implements ShuffleRequest {
        /** So many maps fit into the 64 KiB of a request. */
        static final int MAX_OUTPUTS = 10_000;

        /** @param maps of one stage, in the order of their tasks */
        public static ReadPartition of(List<AttemptId> maps, int partition, boolean compressed, boolean inPlace) {
            ByteOutput out = new ByteOutput(2 * maps.size());
            int previous = 0;
            for (AttemptId map : maps) {
                out.writeLength(map.task() - previous);
                out.writeLength(map.attempt());
                previous = map.task();
            }
            AttemptId first = maps.get(0);
            return new ReadPartition(
                    first.job(), first.stage(), Arrays.copyOf(out.bytes, out.position), partition, compressed, inPlace);
        }

        List<AttemptId> attempts() {
            List<AttemptId> attempts = new ArrayList<>();
            ByteInput in = new ByteInput().reset(maps, 0, maps.length);
            int task = 0;
            while (in.remaining() > 0) {
                task += in.readLength();
                attempts.add(new AttemptId(job, stage, task, in.readLength()));
            }
            return attempts;
        }
    }

    /** The segments of an output, by partition. */
    record SegmentList(List<MapOutput.Segment> segments) {}
}
