package io.rondo.engine.executed.attempt;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.shuffle.LookupTable;
import io.rondo.engine.executed.resources.AttemptTimer.Work;
import io.rondo.engine.executed.resources.DataSettings;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.shuffle.Partition;
import io.rondo.engine.executed.shuffle.PartitionRecords;
import io.rondo.engine.planned.physical.Shares;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.planned.physical.Stage;
import io.rondo.engine.planned.physical.StageGraph;
import io.rondo.engine.recorded.CounterNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/** Gets what an attempt needs of earlier stages: partitions, tables and choices. For one thread. */
final class ShuffleInputs implements AutoCloseable {

    private final TaskAttempt task;
    private final AttemptState attempt;
    private final StageGraph graph;
    private final AttemptHost host;
    private final Turn turn;
    private final Stage stage;
    private final List<Partition> opened = new ArrayList<>();
    /** The tasks of the stages that the attempt's stage reads. */
    private final int senders;

    private int fetched;

    ShuffleInputs(TaskAttempt task, StageGraph graph, Stage stage, AttemptHost host, Turn turn) {
        this.turn = turn;
        this.stage = stage;
        this.task = task;
        this.attempt = task.attempt();
        this.graph = graph;
        this.host = host;
        this.senders = stage.reads().stream()
                .mapToInt(read -> graph.stages().get(read).tasks())
                .sum();
    }

    /** The segments of the attempt's partition, or of its {@linkplain Shares share}, in the order of their stages and tasks. Blocks until all are there. */
    List<SegmentSource> partition(Shuffle shuffle) throws IOException, InterruptedException {
        boolean hadTurn = turn.giveUp(); // a sender may be waiting for it
        List<SegmentSource> sources = new ArrayList<>();
        List<Shares.Part> parts = graph.shares(stage, host::choice)
                .map(shares -> shares.partsOf(task.index(), shuffle))
                .orElse(List.of(Shares.Part.whole(task.index())));
        for (Stage sender : graph.senders(shuffle)) {
            for (Shares.Part part : parts) {
                sources.addAll(fetch(sender, shuffle, part, more -> reportFetched(fetched + more / parts.size())));
            }
            fetched += sender.tasks();
        }
        if (!parts.stream().allMatch(Shares.Part::isWhole)) {
            task.count(CounterNames.SPLIT_PARTITION_TASKS, 1);
        } else if (parts.isEmpty()
                && shuffle.id() == graph.head(stage, task.index()).shuffle()) {
            task.count(CounterNames.IDLE_TASKS, 1);
        }
        if (hadTurn) {
            turn.take();
        }
        return sources;
    }

    private List<SegmentSource> fetch(Stage sender, Shuffle shuffle, Shares.Part part, IntConsumer progress)
            throws IOException, InterruptedException {
        int first = graph.sendersBefore(sender, shuffle);
        int from = Math.max(0, part.fromSender() - first);
        int to = Math.min(sender.tasks(), part.toSender() - first);
        if (from >= to) {
            return List.of();
        }
        Work before = attempt.timer().switchTo(Work.FETCHING);
        List<SegmentSource> sources =
                host.fetch(sender, from, to, sender.firstSegment(shuffle) + part.partition(), progress);
        for (SegmentSource source : sources) {
            if (source.spilled()) {
                attempt.timer().spilled(source.length());
            }
        }
        attempt.timer().switchTo(before);
        return sources.stream().filter(source -> !source.isEmpty()).toList();
    }

    /** Reports at most {@link AttemptState#FETCHING}, from which the master knows that the attempt still fetches. */
    private void reportFetched(int tasks) {
        attempt.reportProgress(
                AttemptState.FETCHING * ((double) Math.min(tasks, senders) / Math.max(1, senders)), task::times);
    }

    /** A partition, which stays open as long as the attempt. */
    Partition open(List<SegmentSource> sources, Shuffle shuffle, DataSettings settings) {
        opened.add(Partition.of(sources, shuffle, graph.plan(), settings).watchedBy(host.watcher(shuffle)));
        return opened.get(opened.size() - 1);
    }

    /** Loads all partitions of a shuffle, and refuses them as soon as they are known not to fit. */
    LookupTable table(Shuffle shuffle, String memoryAdvice) throws Exception {
        // The rest of the heap is what the engine and a young generation need at least.
        long maxBytes = Runtime.getRuntime().maxMemory() / 4 * 3;
        try {
            return load(shuffle, maxBytes);
        } catch (LookupTable.TooLarge | OutOfMemoryError e) {
            // A task's own plan has no source lines, so the lookup is named by the stages that make it.
            List<String> stages =
                    graph.senders(shuffle).stream().map(host::label).toList();
            throw new RondoException(
                    ErrorKind.RESOURCE,
                    ErrorCode.LOOKUP_TOO_LARGE.text(),
                    "The lookup from stage " + String.join(" and ", stages)
                            + " is too large: a task holds all of it in memory, and has at most "
                            + (Math.min(maxBytes, LookupTable.MAX_BYTES) >> 20)
                            + " MiB for it. Use a join in its place"
                            + (maxBytes < LookupTable.MAX_BYTES ? ", or " + memoryAdvice + "." : "."),
                    e);
        }
    }

    private LookupTable load(Shuffle shuffle, long maxBytes) throws Exception {
        LookupTable.Builder table =
                new LookupTable.Builder(maxBytes, bytes -> task.batchHost().pinTable(shuffle, bytes));
        List<SegmentSource> segments = allSegments(shuffle);
        table.requireRoom(segments.stream().mapToLong(SegmentSource::length).sum());
        PartitionRecords.readEncoded(segments, (key, value) -> {
            attempt.checkCancelled();
            table.add(key, value);
        });
        return table.build();
    }

    /** The segments of all partitions of a shuffle. */
    List<SegmentSource> allSegments(Shuffle shuffle) throws IOException, InterruptedException {
        List<SegmentSource> sources = new ArrayList<>();
        for (Stage sender : graph.senders(shuffle)) {
            for (int partition = 0; partition < shuffle.partitions(); partition++) {
                sources.addAll(fetch(sender, shuffle, Shares.Part.whole(partition), more -> reportFetched(fetched)));
            }
        }
        return sources;
    }

    /** Throws an earlier failure to read a partition. It has passed through user code, but is not that code's failure. */
    void check() throws IOException {
        for (Partition partition : opened) {
            partition.check();
        }
    }

    @Override
    public void close() throws IOException {
        for (Partition partition : opened) {
            partition.close();
        }
    }
}
