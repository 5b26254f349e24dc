package io.rondo.engine.executed.operator;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.table.GroupTable;
import java.util.ArrayList;
import java.util.List;

/** The groups of a {@link GroupTable} as batches, whose values are the states of all parts side by side. */
final class FoldedRows {
    private final GroupTable table;
    private final KeyOrigins origins;

    FoldedRows(GroupTable table) {
        this.table = table;
        this.origins = new KeyOrigins(table.shapes().get(0));
    }

    /** Passes on all groups, in the order of their arrival. */
    void drain(BatchHost host, BatchOperator next) throws Exception {
        for (int from = 0; from < table.rows(); from += Column.BATCH_ROWS) {
            host.progress();
            int count = Math.min(Column.BATCH_ROWS, table.rows() - from);
            next.accept(origins.batch(table.range(from, count), count));
        }
        table.clear();
    }

    /** The columns of one part's states in such a batch. */
    static Column[] states(Batch batch, List<Shape> states, int part) throws Exception {
        int first = 0;
        for (Shape before : states.subList(0, part)) {
            first += before.width();
        }
        Column[] columns = new Column[states.get(part).width()];
        for (int i = 0; i < columns.length; i++) {
            columns[i] = batch.values().get(first + i, batch.rows(), batch.count());
        }
        return columns;
    }

    /** Gives each row as one array of its parts' objects, which it uses again. */
    static final class Parts extends RowGetter {
        private final RowGetter[] getters;
        private final Object[] objects;

        Parts(List<Shape> shapes) {
            List<RowGetter> all = new ArrayList<>();
            shapes.forEach(shape -> all.add(shape.getter()));
            this.getters = all.toArray(new RowGetter[0]);
            this.objects = new Object[getters.length];
        }

        void bind(int part, Column[] columns) {
            getters[part].bind(columns);
        }

        @Override
        public void bind(Column[] columns) {
            throw new UnsupportedOperationException("each part is bound by itself");
        }

        @Override
        public Object[] get(int row) {
            for (int i = 0; i < objects.length; i++) {
                objects[i] = getters[i].get(row);
            }
            return objects;
        }
    }
}
