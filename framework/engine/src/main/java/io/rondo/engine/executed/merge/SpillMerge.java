package io.rondo.engine.executed.merge;

import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.engine.executed.segment.SegmentCursor;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.segment.SegmentWriter;
import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;

/** Merges spills into one, and folds the values of equal keys if there is a fold. */
public final class SpillMerge<K, V> {
    /** A value is copied several times as it is written and read, so only the last merge folds a larger one further. */
    private static final long MAX_ACCUMULATOR = 1 << 20;

    private final ShuffleShape<K, V> shape;

    public SpillMerge(ShuffleShape<K, V> shape) {
        this.shape = shape;
    }

    /** Merges all partitions of the spills, in the format of a job with this level. */
    public List<MapOutput.Segment> merge(List<Spills.Spill> spills, OutputStream out, int level) throws IOException {
        List<MapOutput.Segment> segments = new ArrayList<>();
        SegmentWriter writer = new SegmentWriter(out, level);
        long offset = 0;
        for (int partition = 0; partition < spills.get(0).segments().size(); partition++) {
            List<SegmentSource> sources = new ArrayList<>();
            for (Spills.Spill spill : spills) {
                if (spill.segments().get(partition).records() > 0) {
                    sources.add(spill.source(partition));
                }
            }
            segments.add(write(sources, writer, offset));
            offset += segments.get(partition).length();
        }
        return segments;
    }

    Merger merger(List<SegmentSource> sources) throws IOException {
        return new Merger(sources, shape.keys().order());
    }

    /** Merges sources into the writer's next segment, which begins at the offset. */
    MapOutput.Segment write(List<SegmentSource> sources, SegmentWriter writer, long offset) throws IOException {
        writer.begin();
        try (Merger merger = merger(sources)) {
            if (shape.fold().isPresent()) {
                write(new FoldedMerge<>(shape, merger), writer);
            } else {
                while (merger.next()) {
                    SegmentCursor record = merger.current();
                    writer.write(
                            record.key,
                            0,
                            record.keyLength,
                            record.valueBytes(),
                            record.valueOffset,
                            record.valueLength);
                }
            }
        }
        return writer.end(offset);
    }

    void write(FoldedMerge<K, V> folded, SegmentWriter writer) throws IOException {
        while (folded.next(MAX_ACCUMULATOR)) {
            ByteOutput value = folded.encoded();
            writer.write(folded.key, 0, folded.keyLength, value.bytes, 0, value.position);
        }
    }
}
