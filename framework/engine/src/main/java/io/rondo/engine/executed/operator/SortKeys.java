package io.rondo.engine.executed.operator;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.loop.PairLoop;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.planned.physical.Layout;
import io.rondo.engine.recorded.graph.Form;
import java.util.Optional;

/** Makes the normalised keys of batches. Only the components that the order reads become objects. */
final class SortKeys {
    private final Layout read;
    private final RowGetter keys;
    private final RowGetter values;
    private final Column normalised;
    private final PairLoop loop;
    private final Cursor cursor;

    SortKeys(OperatorContext context) {
        Optional<Form.SortKey> form = context.shuffle().sortKey(context.plan());
        Layout in = context.input();
        NarrowSteps.Results results = NarrowSteps.Results.of(
                Shape.packed(context.shuffle().format(context.plan()).keys()));
        this.read = new Layout(
                form.isPresent() && form.get().ownKey().isEmpty() ? Shape.NOTHING : in.keys(),
                form.isEmpty() ? Shape.NOTHING : Argument.readBy(form.get().readers(), in.values()));
        this.keys = read.keys().getter();
        this.values = read.values().getter();
        this.normalised = results.columns()[0];
        this.loop =
                PairLoop.of(form.isEmpty() ? (key, value) -> key : form.get().key(), keys, values, results.setter());
        this.cursor = context.cursor();
        normalised.compact = Compact.TEXT;
    }

    /** The keys in the rows of the batch, valid until the next call. */
    Column of(Batch batch) throws Exception {
        keys.bind(batch.keysInAnyForm(read.keys()));
        values.bind(batch.values(read.values()));
        normalised.packed.position = 0;
        loop.run(batch.rows(), batch.rows(), batch.rows(), batch.count(), batch.enter(cursor));
        return normalised;
    }
}
