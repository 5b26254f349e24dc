package io.rondo.engine.executed.attempt;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.batch.BatchReader;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.executed.io.SplitReader;
import io.rondo.engine.executed.operator.BatchSource;
import io.rondo.engine.executed.operator.SourceOperator;
import io.rondo.engine.executed.resources.AttemptTimer;
import io.rondo.engine.planned.physical.StageGraph;
import io.rondo.engine.recorded.CounterNames;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.graph.InputPlan;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.Map;
import java.util.function.Function;

/** The input of a map task: the records of its split. */
final class SplitInput implements TaskInput {
    private final TaskAttempt task;
    private final AttemptState attempt;
    private final SplitReader reader;
    private final int inputNumber;
    private final StageGraph graph;
    private final boolean overwritesViews;
    private final SplitProgress progress;

    /** The bytes of the split if it consists of files, else 0. */
    private final long length;

    /** The bytes of the present slice that were read in batches, of which the reader's own offset knows nothing. */
    private long bytesInBatches;

    private long records;
    private long files;

    SplitInput(TaskAttempt task, StageGraph graph, InputSplit split, Function<String, Storage> storages) {
        InputPlan<?, ?> input = graph.plan().inputs().get(split.input());
        this.graph = graph;
        this.task = task;
        this.attempt = task.attempt();
        this.reader = SplitReader.of(task.passesViews() ? input.asViews().orElseThrow() : input, split, slice -> {
            task.context().setPosition(slice.uri(), slice.start());
            files += slice.start() == 0 ? 1 : 0;
            AttemptTimer.Work before = attempt.timer().switchTo(AttemptTimer.Work.READING);
            InputFile file = open(storages, slice);
            attempt.timer().switchTo(before);
            return new TimedInputFile(file, attempt.timer());
        });
        this.inputNumber = split.input();
        this.progress = new SplitProgress(attempt.position().cursor());
        this.length = input.files().isPresent() ? split.length() : 0;
        this.overwritesViews = task.overwritesViews();
        attempt.position().reading(input, reader);
        task.context().willRead(split);
    }

    /** The submitter has listed the file, so a worker that lacks it is not at fault. */
    private static InputFile open(Function<String, Storage> storages, FileSlice slice) throws IOException {
        try {
            return storages.apply(slice.uri()).open(slice);
        } catch (NoSuchFileException | AccessDeniedException e) {
            if (!slice.uri().startsWith("file:")) {
                throw e;
            }
            throw new RondoException(
                    ErrorKind.USER,
                    ErrorCode.FILE_NOT_ON_WORKER,
                    "The input " + LocalStorage.path(slice.uri())
                            + (e instanceof NoSuchFileException
                                    ? " is missing on the host of this task. It was removed after the job was submitted, or only the submitter's host has it."
                                    : " may not be read by the user of this task.")
                            + " On a cluster, a file: path must be readable on every worker; else put the input into the store with bin/fs -put.",
                    e);
        }
    }

    @Override
    public void feed(SourceOperator first) throws Exception {
        attempt.estimatesBy(progress::estimate);
        try (reader) {
            // Only now, since making a mapper may have filled what a filter reads.
            reader.skipOutside(graph.rangesOf(inputNumber));
            if (first.batches().isPresent()) {
                feedBatches(first);
            }
            while (feedSome(first)) {
                double fraction = fraction();
                progress.measure(records - 1, fraction);
                attempt.reportProgress(fraction, task::counters);
            }
        }
        progress.measure(records, 1); // the steps may still hold the last batch
        task.check();
    }

    private double fraction() {
        return reader.fraction() + (double) bytesInBatches / Math.max(1, length);
    }

    /** Returns false at the end. A method that is called often is compiled much sooner than one long loop. */
    private boolean feedSome(SourceOperator first) throws Exception {
        AttemptContext context = task.context();
        // The first calls are short, so that the size of a record is soon known.
        long most = Math.min(AttemptTimer.SAMPLE, records);
        for (int i = 0; i == 0 || (i < most && !attempt.isProgressDue()); i++) {
            if (first.hasEnough() || !next()) {
                return false;
            }
            String place = reader.input();
            long offset = reader.offset();
            context.setPosition(place, offset);
            progress.read(records, place, offset);
            try {
                Object key = reader.key();
                attempt.position().read(key);
                if (overwritesViews) {
                    BorrowedView.lend(key, reader.value(), first::emit);
                } else {
                    first.emit(key, reader.value());
                }
            } catch (Exception | Error e) {
                throw task.failure(e);
            }
            attempt.dropForeignInterrupt();
            records++;
        }
        return true;
    }

    private void feedBatches(SourceOperator first) throws Exception {
        BatchSource source = first.batches().orElseThrow();
        int[] rows = new int[Column.BATCH_ROWS];
        for (BatchReader slice; (slice = reader.nextInBatches(source.rowClass())) != null; ) {
            source.begin(slice, reader.input(), attempt.timer());
            for (int count; (count = source.nextBatch(rows)) >= 0; ) {
                task.context().setPosition(reader.input(), reader.offset());
                if (count > 0 && length > 0) {
                    bytesInBatches = Math.max(0, slice.offset(rows[count - 1]) - reader.offset());
                }
                progress.readBatch(records, count);
                progress.measure(records + count - 1, fraction());
                try {
                    source.accept(rows, count);
                } catch (Exception | Error e) {
                    if (source.failure() != null) {
                        attempt.position().cursor().leave();
                        throw source.failure();
                    }
                    throw task.failure(e);
                }
                attempt.dropForeignInterrupt();
                records += count;
                if (first.hasEnough()) {
                    return;
                }
                attempt.reportProgress(fraction(), task::counters);
            }
            bytesInBatches = 0;
        }
    }

    /**
     * Reads a record, and times a sample of the reads. The first is left out, since its time includes the opening of
     * the input.
     */
    private boolean next() throws Exception {
        if (records % AttemptTimer.SAMPLE != 1) {
            return reader.next();
        }
        long before = attempt.timer().spent();
        boolean more = reader.next();
        attempt.timer().addSample(AttemptTimer.Work.READING, before);
        return more;
    }

    @Override
    public void count(Map<String, Long> counters) {
        // A task that reads by itself, as Hadoop's do, has counted these two.
        counters.putIfAbsent("rondo.map-input-bytes", reader.bytesRead() + bytesInBatches);
        counters.putIfAbsent(SplitProgress.RECORDS, records + reader.skippedRows());
        if (reader.skippedRows() > 0) {
            counters.put("rondo.map-skipped-records", reader.skippedRows());
        }
        if (files > 0) {
            counters.put(CounterNames.INPUT_FILES, files);
        }
    }
}
