package io.rondo.formats.parquet;

import io.rondo.api.io.InputFile;
import io.rondo.engine.data.batch.Column;
import io.rondo.formats.file.BadRow;
import io.rondo.formats.file.BadRows;
import io.rondo.formats.row.ColumnType;
import java.util.List;

/** Reads a record, a list or a map for each row that is asked for. Of the rows between them it makes no objects. */
final class AssembledColumn implements ColumnReader {
    private final BadRows badRows;
    private final Assembler.Row row = new Assembler.Row();
    private final Projection projection;
    private final Assembler assembler;

    /** The number in the row group of the row at which the leaves stand. */
    private long next;

    private AssembledColumn(InputFile file, Footer footer, SchemaNode stored, ColumnType type, BadRows badRows) {
        this.badRows = badRows;
        projection = new Projection(file, footer, row);
        assembler = projection.column(stored, type);
    }

    /** Returns the interface, so that the JVM need not load this class to verify a caller. */
    static ColumnReader of(InputFile file, Footer footer, SchemaNode stored, ColumnType type, BadRows badRows) {
        return new AssembledColumn(file, footer, stored, type, badRows);
    }

    @Override
    public List<Risk> risks() {
        return projection.risks;
    }

    @Override
    public void open(Footer.RowGroup group) {
        for (LeafEntries leaf : assembler.leaves) {
            leaf.open(group);
        }
        next = 0;
    }

    @Override
    public void read(long first, int[] rows, int count, Column target) {
        int i = 0;
        try {
            for (; i < count; i++) {
                long wanted = first + rows[i];
                if (wanted > next) {
                    for (LeafEntries leaf : assembler.leaves) {
                        leaf.skipRows(wanted - next);
                    }
                }
                next = wanted + 1;
                row.begin();
                target.set(rows[i], assembler.read(0));
                if (row.problem != null) {
                    badRows.add(rows[i], row.problem);
                }
            }
        } catch (BadRow e) {
            throw new BadRow(rows[i], e.getCause());
        } catch (RuntimeException e) {
            throw new BadRow(rows[i], e);
        }
    }
}
