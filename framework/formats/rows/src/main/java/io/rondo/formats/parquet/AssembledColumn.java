package io.rondo.formats.parquet;

import io.rondo.api.io.InputFile;
import io.rondo.engine.data.batch.Column;
import io.rondo.formats.file.BadRow;
import io.rondo.formats.file.BadRows;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import java.util.ArrayList;
import java.util.List;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.page.PageReadStore;
import org.apache.parquet.column.page.PageReader;
import org.apache.parquet.io.ColumnIOFactory;
import org.apache.parquet.io.MessageColumnIO;
import org.apache.parquet.io.RecordReader;
import org.apache.parquet.io.api.GroupConverter;
import org.apache.parquet.io.api.RecordMaterializer;
import org.apache.parquet.schema.MessageType;

/** Has the library assemble a record, a list or a map for each row, also for the rows between those asked for. */
final class AssembledColumn extends RecordMaterializer<Object> implements ColumnReader, PageReadStore {
    private final InputFile file;
    private final SchemaNode stored;
    private final BadRows badRows;
    private final List<Risk> risks = new ArrayList<>();
    private final Projection projection;
    private final MessageColumnIO columns;
    private Footer.RowGroup group;
    private RecordReader<Object> records;
    private long next;
    private Object value;
    private long valueBytes;
    private BadValue problem;

    private AssembledColumn(InputFile file, Footer footer, SchemaNode stored, ColumnType type, BadRows badRows) {
        this.file = file;
        this.stored = stored;
        this.badRows = badRows;
        projection = Projection.ofColumn(
                stored,
                type,
                assembled -> value = assembled,
                bad -> problem = problem != null ? problem : bad,
                bytes -> valueBytes += bytes,
                risks);
        columns = new ColumnIOFactory(footer.createdBy)
                .getColumnIO(
                        new MessageType("row", projection.schema().asGroupType().getFields()));
    }

    /** Returns the interface, so that the JVM loads none of the library's classes to verify a caller. */
    static ColumnReader of(InputFile file, Footer footer, SchemaNode stored, ColumnType type, BadRows badRows) {
        return new AssembledColumn(file, footer, stored, type, badRows);
    }

    @Override
    public List<Risk> risks() {
        return risks;
    }

    @Override
    public void open(Footer.RowGroup opened) {
        group = opened;
        records = null;
        next = 0;
    }

    @Override
    public void read(long first, int[] rows, int count, Column target) {
        try {
            if (records == null) {
                records = columns.getRecordReader(this, this);
            }
            for (int i = 0; i < count; i++) {
                for (; next <= first + rows[i]; next++) {
                    value = null;
                    valueBytes = 0;
                    problem = null;
                    records.read();
                }
                target.set(rows[i], value);
                if (problem != null) {
                    badRows.add(rows[i], problem);
                }
            }
        } catch (BadRow e) {
            throw new BadRow((int) Math.max(Integer.MIN_VALUE, next - first), e.getCause());
        } catch (RuntimeException e) {
            throw new BadRow((int) Math.max(Integer.MIN_VALUE, next - first), e);
        }
    }

    @Override
    public PageReader getPageReader(ColumnDescriptor column) {
        SchemaNode node = stored;
        List<String> path = List.of(column.getPath());
        for (String name : path.subList(1, path.size())) {
            node = node.children.get(node.childNames().indexOf(name));
        }
        return new ChunkPages(file, group.chunks()[node.leaf], column);
    }

    @Override
    public long getRowCount() {
        return group.rows();
    }

    @Override
    public Object getCurrentRecord() {
        return value;
    }

    @Override
    public GroupConverter getRootConverter() {
        return projection.converter().asGroupConverter();
    }
}
