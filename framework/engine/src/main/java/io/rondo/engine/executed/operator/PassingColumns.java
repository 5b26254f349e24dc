package io.rondo.engine.executed.operator;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.operator.NarrowSteps.Results;
import io.rondo.engine.executed.table.FoldTable;
import io.rondo.engine.executed.table.Texts;
import io.rondo.engine.planned.analysis.CopiedComponents;
import io.rondo.engine.planned.analysis.CopiedComponents.Source;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** The results of a function whose {@linkplain CopiedComponents copied components} pass it by, as columns. */
final class PassingColumns {
    /** In place of a parameter whose columns are used as they lie. */
    static final int NONE = -1;

    /** The rows of a larger table seldom come twice while a cache has them. */
    private static final int MAX_CODES = 1 << 15;

    private final CopiedComponents copied;
    private final Shape result;
    private final Column[] computed;
    private final Results stored;
    private final Column[] gathered;

    private PassingColumns(CopiedComponents copied, Shape result, Column[] computed) {
        this.copied = copied;
        this.result = result;
        this.computed = computed;
        this.stored = Results.in(computed, result.with(copied.computed()));
        this.gathered = new Column[computed.length];
    }

    /**
     * Empty if the function copies nothing.
     *
     * @param computed the columns of the results, of which it fills those that are not copied
     */
    static Optional<PassingColumns> of(
            Object function, List<Shape> arguments, Shape result, int missing, Column[] computed) {
        if (!result.isRecord()
                || arguments.stream().anyMatch(shape -> shape.type().isRecord() != shape.isRecord())) {
            return Optional.empty();
        }
        List<Class<?>> types = arguments.stream().<Class<?>>map(Shape::type).toList();
        return CopiedComponents.of(function, types, result.type(), missing)
                .map(found -> new PassingColumns(found, result, computed));
    }

    /** Gives the results of a function for the values of a batch. */
    interface Computation {
        Batch.Columns of(Batch batch) throws Exception;
    }

    /**
     * Lets what a function copies from a batch's values pass it by. It is called with whole values if one may be null.
     *
     * @param function null if nothing may pass it by
     * @param arguments begins with the shape of the values
     * @param calls makes the loop that calls the function with some components of the values, and stores its results
     */
    static Computation around(
            Object function, List<Shape> arguments, Results results, BiFunction<Shape, Results, BatchOperator> calls) {
        Shape values = arguments.get(0);
        BatchOperator whole = calls.apply(values, results);
        PassingColumns passing = function == null
                ? null
                : of(function, arguments, results.shape(), CopiedComponents.NONE, results.columns())
                        .orElse(null);
        BatchOperator rest = passing == null || passing.copied.isAll()
                ? batch -> {}
                : calls.apply(passing.read(0, values), passing.stored);
        return batch -> {
            boolean passes = passing != null && !mayHaveNull(batch, values);
            (passes ? rest : whole).accept(batch);
            return passes ? passing.results(0, batch.values()) : Batch.Columns.of(results.columns());
        };
    }

    /** Whether a batch may have a null record, which only the function itself can deal with. */
    static boolean mayHaveNull(Batch batch, Shape values) throws IOException {
        return values.isRecord() && batch.values().get(values.width() - 1, batch.rows(), batch.count()) != null;
    }

    /** What the function still needs of an argument. */
    Shape read(int parameter, Shape argument) {
        return argument.with(copied.read().get(parameter));
    }

    /** The columns of the results, except those that lie in an argument's batch, which are empty here. */
    Column[] withGathered() {
        Column[] all = computed.clone();
        Arrays.setAll(all, i -> gathered[i] == null ? computed[i] : gathered[i]);
        return all;
    }

    /** The components that the function computes. */
    Results stored() {
        return stored;
    }

    /**
     * Copies what comes from the listed rows of an argument to the listed rows of the results.
     *
     * @param othersNull whether the other results lack this argument
     */
    void gather(int parameter, Column[] argument, int[] rows, int[] places, int count, boolean othersNull) {
        for (int i = 0; i < copied.sources().size(); i++) {
            Source source = copied.sources().get(i).orElse(null);
            if (source == null || source.parameter() != parameter || !result.has(i)) {
                continue;
            }
            Column from = argument[source.component()];
            if (gathered[i] == null || gathered[i].compact != from.compact) {
                gathered[i] = from.alike(Column.BATCH_ROWS);
            }
            Column to = gathered[i];
            if (othersNull && to.objects != null) {
                Arrays.fill(to.objects, null);
            } else if (othersNull) {
                to.setNull(0);
                Arrays.fill(to.nulls, true);
            }
            to.packed = from.packed;
            to.copy(from, rows, places, count);
            if (to.compact == Compact.TEXT && from.capacity() > FoldTable.CACHED_GROUPS) {
                Texts.readAhead(to, places, count);
            }
            if (to.objects != null && (from.codes != null || from.capacity() <= MAX_CODES)) {
                to.codes = to.codes == null ? new long[Column.BATCH_ROWS] : to.codes;
                for (int j = 0; j < count; j++) {
                    to.codes[places[j]] = from.codes == null ? rows[j] : from.codes[rows[j]];
                }
            } else {
                to.codes = null;
            }
        }
    }

    /**
     * The results. What comes from one argument is not gathered, since it lies in the same rows.
     *
     * @param inPlace the number of that parameter, or {@link #NONE}
     */
    Batch.Columns results(int inPlace, Batch.Columns argument) {
        return new Batch.Columns() {
            @Override
            public Column get(int index, int[] rows, int count) throws IOException {
                if (index == copied.sources().size()) {
                    return null; // no result is null
                }
                Source source = copied.sources().get(index).orElse(null);
                if (source == null) {
                    return computed[index];
                }
                return source.parameter() == inPlace ? argument.get(source.component(), rows, count) : gathered[index];
            }

            @Override
            public void load(int[] rows, int count) throws IOException {
                if (inPlace != NONE) {
                    argument.load(rows, count);
                }
            }
        };
    }
}
