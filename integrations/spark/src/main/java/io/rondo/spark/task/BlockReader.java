package io.rondo.spark.task;

import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.spark.shared.StageRunner;
import io.rondo.worker.shuffle.FetchedSegments;
import io.rondo.worker.shuffle.ShuffleReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * Puts segments together from the blocks of Spark's shuffle: in memory as far as the attempt has some, and else in one
 * scratch file. The merge verifies their checksums.
 */
final class BlockReader implements ShuffleReader {

    private final StageRunner.Inputs inputs;
    private final Map<Integer, byte[]> choices;
    private final FetchedSegments store;
    private final Consumer<SegmentCounts.Received> counts;

    /** @param directory the attempt's own */
    BlockReader(
            StageRunner.Inputs inputs,
            Map<Integer, byte[]> choices,
            Path directory,
            WorkerMemory.Share memory,
            Consumer<SegmentCounts.Received> counts) {
        this.counts = counts;
        this.inputs = inputs;
        this.choices = choices;
        this.store = new FetchedSegments(directory, memory::acquire);
    }

    @Override
    public List<SegmentSource> fetch(Wanted wanted, Consumer<Report> reports, IntConsumer progress) throws IOException {
        var blocks = inputs.blocks(wanted.stage(), wanted.segment());
        if (blocks.isEmpty()) {
            return List.of();
        }
        Map<Integer, FetchedSegments.Room> segments = new TreeMap<>();
        BitSet senders = new BitSet();
        while (blocks.get().hasNext()) {
            Block block = Block.WIRE.decode(blocks.get().next()._2());
            senders.set(block.task());
            if (block.task() >= wanted.fromTask() && block.task() < wanted.toTask()) {
                segments.computeIfAbsent(block.task(), task -> store.allocate(block.segmentLength()))
                        .put(block.offset(), block.bytes(), 0, block.bytes().length);
            }
            progress.accept(segments.size());
        }

        counts.accept(new SegmentCounts.Received(wanted.stage(), wanted.segment(), senders.cardinality()));
        return List.copyOf(segments.values());
    }

    @Override
    public byte[] choice(String job, int stage) {
        return choices.get(stage);
    }

    /** Spark notices by itself that a fetch has failed, and computes again what is lost. */
    @Override
    public int reportDamagedOutputs(AttemptId reader, Consumer<Report> reports) {
        return 0;
    }

    @Override
    public void close() throws IOException {
        store.close();
    }
}
