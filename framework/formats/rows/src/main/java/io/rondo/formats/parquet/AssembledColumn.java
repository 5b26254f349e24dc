package io.rondo.formats.parquet;

import io.rondo.api.io.InputFile;
import io.rondo.engine.data.batch.Column;
import io.rondo.formats.file.BadRow;
import io.rondo.formats.file.BadRows;
import io.rondo.formats.row.ColumnType;
import java.util.List;

/** Reads a record, a list or a map for each row that is asked for. */
final class AssembledColumn implements ColumnReader {
    private final BadRows badRows;
    private final Assembler.Row row = new Assembler.Row();
    private final Projection projection;
    private final Assembler assembler;

    /** Null unless the type allows it. Made when the first rows are read. */
    private RunAssembler runs;

    private boolean begun;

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
        if (!begun) {
            runs = assembler.inRuns();
            begun = true;
        }
        // Where most rows are wanted, it is quicker to assemble those between them too.
        boolean inRuns = runs != null && Values.isDense(rows, 0, count);
        int i = 0;
        try {
            for (; i < count; i++) {
                if (first + rows[i] < next) {
                    continue;
                }
                long wanted = first + rows[i];
                if (wanted > next) {
                    for (LeafEntries leaf : assembler.leaves) {
                        leaf.skipRows(wanted - next);
                    }
                }
                int done = inRuns ? runs.read(rows[count - 1] - rows[i] + 1, target.objects, rows[i]) : 0;
                inRuns &= done >= 0;
                next = wanted + Math.max(1, done);
                if (done > 0) {
                    continue;
                }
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
