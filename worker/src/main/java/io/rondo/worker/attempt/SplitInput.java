package io.rondo.worker.attempt;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.api.io.RecordReader;
import io.rondo.dfs.storage.Storages;
import io.rondo.plan.InputSplit;
import io.rondo.plan.graph.InputPlan;
import io.rondo.plan.task.Pipeline;
import io.rondo.worker.resources.AttemptTimer;
import java.io.IOException;
import java.util.Map;

/** The input of a map task: the records of its split. */
final class SplitInput implements TaskInput {
    private final TaskAttempt task;
    private final RunningAttempt attempt;
    private final InputPlan<?, ?> input;
    private final InputSplit split;
    private final Storages storages;
    private long records;
    private long bytesBefore;
    private long bytesRead;

    SplitInput(TaskAttempt task, InputPlan<?, ?> input, InputSplit split, Storages storages) {
        this.task = task;
        this.attempt = task.attempt();
        this.input = input;
        this.split = split;
        this.storages = storages;
    }

    @Override
    public void feed(Pipeline pipeline) throws Exception {
        InputFormat<?, ?> format = task.passesViews() ? input.format().asViews().orElseThrow() : input.format();
        long total = split.length();
        for (FileSlice slice : split.slices()) {
            try (InputFile file = input.generated().isPresent()
                            ? null
                            : new TimedInputFile(storages.of(slice.uri()).open(slice), attempt.timer());
                    RecordReader<?, ?> reader = format.open(file, slice)) {
                readAll(reader, slice, total, pipeline);
            }
            bytesBefore += slice.length();
            bytesRead = bytesBefore;
        }
    }

    private void readAll(RecordReader<?, ?> reader, FileSlice slice, long total, Pipeline pipeline) throws Exception {
        AttemptContext context = task.context();
        context.setPosition(slice.uri(), slice.start());
        while (next(reader)) {
            context.setPosition(slice.uri(), reader.offset());
            try {
                pipeline.accept(reader.key(), reader.value());
            } catch (Exception | Error e) {
                throw task.failure(e);
            }
            if (++records % AttemptTimer.SAMPLE == 0) {
                bytesRead = bytesBefore + reader.offset() - slice.start();
                attempt.reportProgress((double) bytesRead / Math.max(1, total), task::counters);
            }
        }
        task.check();
    }

    private boolean next(RecordReader<?, ?> reader) throws IOException {
        if (records % AttemptTimer.SAMPLE != 0) {
            return reader.next();
        }
        long before = attempt.timer().spent();
        boolean more = reader.next();
        attempt.timer().addSample(AttemptTimer.Work.READING, before);
        return more;
    }

    @Override
    public void count(Map<String, Long> counters) {
        counters.put("rondo.map-input-bytes", bytesRead);
        counters.put("rondo.map-input-records", records);
    }
}
