package io.rondo.engine.planned.job;

import io.rondo.api.Input;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.RecordReader;
import io.rondo.engine.data.batch.BatchReader;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Ranges;
import io.rondo.engine.data.batch.SkippingReader;
import io.rondo.engine.data.bytecode.PlainRecords;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.analysis.CarriedKeys;
import io.rondo.engine.planned.analysis.FilterRanges;
import io.rondo.engine.planned.analysis.NoNulls;
import io.rondo.engine.planned.stage.EarlyDrops;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.JobPlan;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Finds a job's {@link EarlyDrops}. Where an analysis asks whether a column has nulls, it looks: at the statistics of the files, or at
 * all rows if they are few. It also samples the inputs that filters thin out. For one thread.
 */
final class DropSearch {
    // They bound what the submitter reads for one column.
    private static final int MAX_SLICES = 256;
    private static final int MAX_BATCHES = 256;
    private static final long MAX_BYTES_WITHOUT_STATISTICS = 4 << 20;

    private static final int SAMPLED_SLICES = 3;

    private final int[] rows = new int[Column.BATCH_ROWS];
    private final JobPlan plan;
    private final List<List<InputSplit>> splits;
    private final Function<String, Storage> storages;
    private final Map<NoNulls, Boolean> asked = new LinkedHashMap<>();
    private int batchesLeft;
    private long bytesLeft;

    private DropSearch(JobPlan plan, List<List<InputSplit>> splits, Function<String, Storage> storages) {
        this.plan = plan;
        this.splits = splits;
        this.storages = storages;
    }

    /**
     * All keys that may be used; {@link SizeEstimates} chooses among them.
     *
     * @param splits of each input
     */
    static EarlyDrops of(JobPlan plan, List<List<InputSplit>> splits, Function<String, Storage> storages) {
        if (plan.steps().stream().noneMatch(step -> step.action() instanceof Action.Join)) {
            return EarlyDrops.NONE;
        }
        DropSearch search = new DropSearch(plan, splits, storages);
        Map<Integer, Double> inputs = new TreeMap<>();
        for (int input = 0; input < plan.inputs().size(); input++) {
            Optional<Ranges> ranges = FilterRanges.behindJoins(plan, input, search::holds);
            if (ranges.isPresent()) {
                inputs.put(input, search.shareIn(ranges.get(), input));
            }
        }
        List<CarriedKeys.Key> keys = CarriedKeys.of(plan, search::holds);
        return new EarlyDrops(
                inputs,
                keys,
                search.asked.keySet().stream().filter(search.asked::get).toList());
    }

    private boolean holds(NoNulls claim) {
        return asked.computeIfAbsent(claim, any -> {
            List<FileSlice> slices = slicesOf(claim.input());
            var nulls = new Ranges(List.of(List.of(new Ranges.Limit(claim.component(), "", null, Ranges.NULL))));
            batchesLeft = MAX_BATCHES;
            bytesLeft = MAX_BYTES_WITHOUT_STATISTICS;
            return !slices.isEmpty()
                    && slices.size() <= MAX_SLICES
                    && slices.stream()
                            .allMatch(slice -> read(claim.input(), slice, nulls, (batches, skipped) -> {
                                        bytesLeft -= skipped == 0 ? slice.length() : 0;
                                        return bytesLeft >= 0 && hasNoNulls(batches, claim.component());
                                    })
                                    .orElse(false));
        });
    }

    private boolean hasNoNulls(BatchReader batches, int component) throws IOException {
        for (int count; (count = batches.nextBatch(rows)) >= 0; ) {
            if (count > 0) {
                Column column = batches.column(component, rows, count);
                if (--batchesLeft < 0 || Arrays.stream(rows, 0, count).anyMatch(column::isNull)) {
                    return false;
                }
            }
        }
        return true;
    }

    /** By the first batches of evenly spaced slices. Those of a sorted file may lack the wanted rows, so none at all says nothing. */
    private double shareIn(Ranges ranges, int input) {
        List<FileSlice> slices = slicesOf(input);
        int sampled = Math.min(SAMPLED_SLICES, slices.size());
        double share = IntStream.range(0, sampled)
                .mapToObj(i -> slices.get((int) ((long) i * slices.size() / sampled)))
                .flatMap(slice -> read(
                        input,
                        slice,
                        ranges,
                        (batches, skipped) -> skipped > 0 ? SizeEstimates.LEFT_BY_FILTER : shareIn(ranges, batches))
                        .stream())
                .mapToDouble(Double::doubleValue)
                .average()
                .orElse(0);
        return share > 0 ? share : SizeEstimates.LEFT_BY_FILTER;
    }

    private double shareIn(Ranges ranges, BatchReader batches) throws IOException {
        int count = batches.nextBatch(rows);
        if (count <= 0) {
            return 0;
        }
        RecordComponent[] components = batches.rowClass().getRecordComponents();
        Column[] columns = new Column[components.length];
        Class<?>[] boxes = new Class<?>[components.length];
        for (int component : ranges.components().stream().toArray()) {
            columns[component] = batches.column(component, rows, count);
            boxes[component] = MethodType.methodType(components[component].getType())
                    .wrap()
                    .returnType();
        }
        return (double) Arrays.stream(rows, 0, count)
                        .filter(row -> ranges.holdFor(component -> columns[component].get(row, boxes[component])))
                        .count()
                / count;
    }

    /** None for a source. */
    private List<FileSlice> slicesOf(int input) {
        return plan.inputs().get(input).files().isEmpty()
                ? List.of()
                : splits.get(input).stream()
                        .flatMap(split -> split.slices().stream())
                        .toList();
    }

    private interface Reading<T> {
        T of(BatchReader batches, long skippedRows) throws IOException;
    }

    /** Reads the components of some ranges. Empty unless the slice has them as columns, and no code of the user's is needed. */
    private <T> Optional<T> read(int number, FileSlice slice, Ranges ranges, Reading<T> reading) {
        Input<?, ?> input = plan.inputs().get(number).files().orElseThrow();
        if (!plan.inputs().get(number).makesFreshRows() || !PlainRecords.isPlain(input.valueType())) {
            return Optional.empty();
        }
        try (InputFile file = storages.apply(slice.uri()).open(slice);
                RecordReader<?, ?> reader = input.format().open(file, slice)) {
            if (!(reader instanceof BatchReader batches && reader instanceof SkippingReader skipping)) {
                return Optional.empty();
            }
            skipping.skipOutside(ranges);
            batches.select(ranges.components());
            return batches.rowClass() == input.valueType()
                    ? Optional.of(reading.of(batches, skipping.skippedRows()))
                    : Optional.empty();
        } catch (IOException | RuntimeException | LinkageError | StackOverflowError e) {
            return Optional.empty(); // the task that reads the file says what is wrong with it
        }
    }
}
