package io.rondo.engine.executed.operator;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.loop.PairLoop;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.planned.physical.Layout;
import io.rondo.engine.recorded.graph.Form;
import java.util.List;
import java.util.Optional;

/**
 * Makes the normalised keys of batches. Records that are sorted by a component need no object. Otherwise only the
 * components that the order reads become objects.
 */
interface SortKeys {
    /** The keys in the rows of the batch, valid until the next call. */
    Column of(Batch batch) throws Exception;

    static SortKeys create(OperatorContext context) {
        Optional<Form.SortKey> form = context.shuffle().sortKey(context.plan());
        Codec<Object> codec = context.shuffle().format(context.plan()).keys();
        Layout in = context.input();
        Cursor cursor = context.cursor();
        Argument rank = form.isEmpty() ? null : Argument.of(form.get().rank().function(), in.values());
        Shape ranks = rank == null || rank.component().isEmpty() ? null : rank.resultsAsColumn();
        if (ranks == null || ranks.type() != form.get().rank().type()) {
            return throughObjects(form, codec, in, cursor);
        } else if (form.get().ownKey().isEmpty()) {
            KeysFromColumns keys = new KeysFromColumns(codec, List.of(ranks));
            return batch -> keys.of(batch, cursor, rank.results(batch, cursor));
        }
        KeysFromColumns keys = new KeysFromColumns(codec, List.of(in.keys(), ranks));
        return batch -> keys.of(batch, cursor, batch.keysInAnyForm(in.keys()), rank.results(batch, cursor));
    }

    private static SortKeys throughObjects(Optional<Form.SortKey> form, Codec<Object> codec, Layout in, Cursor cursor) {
        NarrowSteps.Results results = NarrowSteps.Results.of(Shape.packed(codec));
        Layout read = new Layout(
                form.isPresent() && form.get().ownKey().isEmpty() && !form.get().breaksTies()
                        ? Shape.NOTHING
                        : in.keys(),
                form.isEmpty() ? Shape.NOTHING : Argument.readBy(form.get().readers(), in.values()));
        RowGetter keys = read.keys().getter();
        RowGetter values = read.values().getter();
        PairLoop loop =
                PairLoop.of(form.isEmpty() ? (key, value) -> key : form.get().key(), keys, values, results.setter());
        Column normalised = results.columns()[0];
        normalised.compact = Compact.TEXT;
        return batch -> {
            keys.bind(batch.keysInAnyForm(read.keys()));
            values.bind(batch.values(read.values()));
            normalised.packed.position = 0;
            loop.run(batch.rows(), batch.rows(), batch.rows(), batch.count(), batch.enter(cursor));
            return normalised;
        };
    }
}
