package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.shuffle.SortedBatch;
import io.rondo.engine.recorded.FailedAt;
import io.rondo.engine.recorded.aggregate.NamedResults;
import io.rondo.engine.recorded.graph.Form;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Calls the function of a window step for the rows whose windows have their results, and passes on what it returns. */
final class WindowResults {
    private final Form.Windows form;
    private final SortedRows sorted;
    private final Shape values;
    private final Cursor cursor;

    /** By window, the results from the first row of the next batch on. */
    private final List<List<Object>> queues = new ArrayList<>();

    private final RowGetter windows = new Arguments();
    private final BatchOperator call;

    WindowResults(OperatorContext context) {
        this.form = context.form(Form.Windows.class);
        this.sorted = new SortedRows(context);
        this.values = sorted.flat().layout().values();
        this.cursor = context.cursor();
        form.windows().forEach(window -> queues.add(new ArrayList<>()));
        Shape read = Argument.readBy(List.of(new Form.Reader(form.result(), 0)), values);
        this.call = context.node().output().isPresent()
                ? new RowResults(form.result(), values, windows, cursor, this::failedAt)
                        .toColumns(context.output().values(), context.batches())
                : toObjects(read, context.objects());
    }

    Consumer<Object> queue(int window) {
        return queues.get(window)::add;
    }

    boolean areReady(SortedBatch next) {
        return queues.stream().allMatch(queue -> queue.size() >= next.count());
    }

    void passOn(SortedBatch next) throws Exception {
        call.accept(sorted.restore(next));
        for (List<Object> queue : queues) {
            queue.subList(0, next.count()).clear();
        }
    }

    private BatchOperator toObjects(Shape read, Emitter<Object, Object> out) {
        RowGetter getter = read.getter();
        return batch -> {
            getter.bind(batch.values(read));
            for (int row = 0; row < batch.count(); row++) {
                batch.enter(cursor).row = row;
                Object result;
                try {
                    result = form.result().apply(getter.get(row), windows.get(row));
                } catch (Exception | Error e) {
                    e.addSuppressed(failedAt(batch, row));
                    throw e;
                }
                out.emit(sorted.key(row), result);
            }
        };
    }

    /** Shows only the components that have travelled, since the others would seem to be null or 0. */
    private FailedAt failedAt(Batch batch, int row) throws IOException {
        Column[] columns = batch.values(values);
        RowGetter getter = values.getter();
        getter.bind(columns);
        if (values.components().cardinality() >= values.width() - 1 || getter.isNull(row)) {
            return FailedAt.row(getter.get(row));
        }
        RecordComponent[] all = values.type().getRecordComponents();
        return FailedAt.row(values.components().stream()
                .mapToObj(i -> all[i].getName() + "="
                        + columns[i].get(row, DataType.of(all[i].getType()).type()) + ", ")
                .collect(Collectors.joining(
                        "", values.type().getSimpleName() + "[", "…] of the key " + sorted.key(row))));
    }

    /** Gives the function's second argument. */
    private final class Arguments extends RowGetter {
        @Override
        public void bind(Column[] none) {}

        @Override
        public Object get(int row) {
            if (!form.named()) {
                return queues.get(0).get(row);
            }
            Object[] results = new Object[queues.size()];
            for (int i = 0; i < results.length; i++) {
                results[i] = queues.get(i).get(row);
            }
            return new NamedResults(form.windows(), results);
        }
    }
}
