package io.rondo.worker.attempt;

import io.rondo.api.codec.ByteView;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.shuffle.LookupTable;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.merge.ReduceInput;
import io.rondo.engine.executed.operator.BatchHost;
import io.rondo.engine.executed.resources.AttemptTimer.Work;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.segment.SegmentCursor;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.planned.physical.Stage;
import io.rondo.engine.planned.physical.StageGraph;
import io.rondo.jobmaster.client.protocol.StageNumbers;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report.Progress;
import io.rondo.worker.shuffle.ShuffleReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;

/** Gets what an attempt needs of earlier stages: partitions, tables and choices. For one thread. */
final class ShuffleInputs implements AutoCloseable {

    private final RunningAttempt attempt;
    private final StageGraph graph;
    private final StageNumbers numbers;
    private final ShuffleReader reader;
    private final List<ReduceInput<?, ?>> opened = new ArrayList<>();
    /** The tasks of the stages that the attempt's stage reads. */
    private final int senders;

    private int fetched;

    ShuffleInputs(RunningAttempt attempt, StageGraph graph, Stage stage, ShuffleReader reader) {
        this.attempt = attempt;
        this.graph = graph;
        this.numbers = new StageNumbers(graph);
        this.reader = reader;
        this.senders = stage.reads().stream()
                .mapToInt(read -> graph.stages().get(read).tasks())
                .sum();
    }

    /** The segments of the attempt's partition, in the order of their stages and tasks. Blocks until all are there. */
    List<SegmentSource> partition(Shuffle shuffle) throws IOException, InterruptedException {
        List<SegmentSource> sources = new ArrayList<>();
        for (Stage sender : graph.senders(shuffle)) {
            sources.addAll(fetch(sender, shuffle, attempt.id().task(), more -> reportFetched(fetched + more)));
            fetched += sender.tasks();
        }
        return sources;
    }

    private List<SegmentSource> fetch(Stage sender, Shuffle shuffle, int partition, IntConsumer progress)
            throws IOException, InterruptedException {
        Work before = attempt.timer().switchTo(Work.FETCHING);
        ShuffleReader.Wanted wanted = new ShuffleReader.Wanted(
                attempt.id(), numbers.of(sender), sender.tasks(), sender.firstSegment(shuffle) + partition);
        List<SegmentSource> sources = reader.fetch(wanted, attempt::report, progress);
        for (SegmentSource source : sources) {
            if (source.spilled()) {
                attempt.timer().spilled(source.length());
            }
        }
        attempt.timer().switchTo(before);
        return sources;
    }

    /** Reports at most {@link Progress#FETCHING}, from which the master knows that the attempt still fetches. */
    private void reportFetched(int tasks) {
        attempt.reportProgress(
                Progress.FETCHING * ((double) Math.min(tasks, senders) / Math.max(1, senders)), attempt::times);
    }

    /** Merges segments into groups, which stay open as long as the attempt. */
    <K, V> ReduceInput<K, V> groups(List<SegmentSource> sources, ShuffleShape<K, V> shape, DataSettings settings)
            throws IOException {
        ReduceInput<K, V> groups = new ReduceInput<>(sources, shape, settings, attempt.timer());
        opened.add(groups);
        return groups;
    }

    /** Loads all partitions of a shuffle. Throws {@link LookupTable.TooLarge} as soon as they are known not to fit. */
    LookupTable table(Shuffle shuffle, long maxBytes) throws Exception {
        LookupTable.Builder table = new LookupTable.Builder(maxBytes);
        readAll(
                shuffle,
                table::requireRoom,
                (key, value) -> table.add(key.bytes, key.length, value.bytes, value.offset, value.length));
        return table.build();
    }

    /** Reads all partitions of a shuffle. Each key begins at index 0 of its array. */
    void readAll(Shuffle shuffle, BatchHost.Visitor visitor) throws Exception {
        readAll(shuffle, bytes -> {}, visitor);
    }

    /** @param coming is told the bytes of segments before they are read */
    private void readAll(Shuffle shuffle, LongConsumer coming, BatchHost.Visitor visitor) throws Exception {
        for (Stage sender : graph.senders(shuffle)) {
            for (int partition = 0; partition < shuffle.partitions(); partition++) {
                List<SegmentSource> sources = fetch(sender, shuffle, partition, more -> reportFetched(fetched));
                coming.accept(sources.stream().mapToLong(SegmentSource::length).sum());
                for (SegmentSource source : sources) {
                    read(source, visitor);
                }
            }
        }
    }

    private void read(SegmentSource source, BatchHost.Visitor visitor) throws Exception {
        ByteView key = new ByteView();
        ByteView value = new ByteView();
        try (SegmentCursor record = new SegmentCursor(source)) {
            while (record.next()) {
                attempt.checkCancelled();
                visitor.accept(
                        key.set(record.key, 0, record.keyLength),
                        value.set(record.valueBytes(), record.valueOffset, record.valueLength));
            }
        }
    }

    byte[] choice(Stage planning) {
        return reader.choice(attempt.id().job(), numbers.of(planning));
    }

    /** See {@link ShuffleReader#share}. */
    double share() {
        return reader.share();
    }

    /** Throws an earlier failure to read groups. It has passed through user code, but is not that code's failure. */
    void check() throws IOException {
        for (ReduceInput<?, ?> groups : opened) {
            groups.check();
        }
    }

    /** A failure may come from a damaged map output that was read in place; then its task must run again. */
    Exception cause(IOException failure) {
        int damaged = attempt.cancelled() ? 0 : reader.reportDamagedOutputs(attempt.id(), attempt::report);
        return damaged == 0
                ? failure
                : new RondoException(
                        ErrorKind.RETRYABLE,
                        "map-output-damaged",
                        damaged + " map outputs were damaged on disk, and their maps run again: "
                                + failure.getMessage(),
                        failure);
    }

    @Override
    public void close() throws IOException {
        try (reader) {
            for (ReduceInput<?, ?> groups : opened) {
                groups.close();
            }
        }
    }
}
