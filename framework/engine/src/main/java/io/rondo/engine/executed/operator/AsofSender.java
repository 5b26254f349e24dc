package io.rondo.engine.executed.operator;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.shuffle.RowSender;
import io.rondo.engine.executed.table.FlatRows;
import io.rondo.engine.executed.table.Schema;
import io.rondo.engine.planned.physical.Layout;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.Step;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/** Scatters one side of an as-of join. Its rows have the columns of both sides, and those of the other side are empty. */
final class AsofSender implements BatchOperator {
    private final BatchHost host;
    private final Layout in;
    private final Shape times;
    private final FlatRows flat;
    private final RowSender<Object, Object> sender;
    private final KeysFromColumns normalised;
    private final boolean left;

    /** Whether records travel that can have no match. */
    private final boolean keepsAll;

    private final Column[] side = {Column.ofNumbers(Column.BATCH_ROWS)};
    private final int[] kept = new int[Column.BATCH_ROWS];
    private final BatchOperator inParts;

    // The columns of the batch that is being sent.
    private Column[] keys;
    private Column[] values;

    AsofSender(OperatorContext context) {
        Step gather = context.plan().steps().get(context.shuffle().step());
        Form.Asof form = (Form.Asof) gather.form();
        this.left = Form.Asof.side(context.plan(), gather, true).id()
                == context.step().id();
        Form.Rank time = left ? form.leftTime() : form.rightTime();
        this.keepsAll = left && form.outer();
        this.host = context.batchHost();
        this.in = context.input();
        this.times = Shape.of(time.type());
        this.flat = FlatRows.of(context.shuffle(), context.plan());
        this.sender = Senders.sender(context, flat);
        this.normalised = new KeysFromColumns(
                context.shuffle().format(context.plan()).keys(), List.of(in.keys(), times, Shape.of(Boolean.class)));
        Arrays.fill(side[0].numbers, left ? 1 : 0);
        BatchOperator timing = context.loops().keyBy(time.function(), in.values(), times, false, this::send);
        // Rows may share one large object, whose bytes each of them then gets.
        this.inParts = new BatchSizer(in.values())
                .around(new Column[0], () -> values, sent -> {}, weighing -> batch -> {
                    keys = batch.keysInAnyForm(in.keys());
                    values = batch.values(in.values());
                    timing.accept(batch);
                    weighing.accept(batch);
                });
    }

    @Override
    public void accept(Batch batch) throws Exception {
        inParts.accept(batch);
    }

    /** @param timed has the times as its keys */
    private void send(Batch timed) throws IOException {
        Column[] at = timed.keysInAnyForm(times);
        Batch batch = keepsAll ? timed : withoutNulls(withoutNulls(timed, times, at), in.keys(), keys);
        if (batch.count() == 0) {
            return;
        }
        Column[] both = left
                ? Schema.concat(new Column[flat.layout().keys().width()], values)
                : Schema.concat(values, new Column[flat.layout().values().width()]);
        Column[] rows =
                flat.flatten(normalised.of(batch, host.cursor(), keys, at, side), both, batch.rows(), batch.count());
        sender.add(flat.complete(rows), batch.rows(), batch.count(), host.cursor());
        host.sent(batch.count());
    }

    private Batch withoutNulls(Batch batch, Shape shape, Column[] columns) {
        Column nulls = shape.nullsAmong(columns);
        if (nulls == null) {
            return batch;
        }
        int count = 0;
        for (int i = 0; i < batch.count(); i++) {
            int row = batch.rows()[i];
            kept[count] = row;
            count += shape.isNull(nulls, row) ? 0 : 1;
        }
        return batch.withRows(kept, count);
    }

    @Override
    public void finish() {
        sender.flush();
    }
}
