package io.rondo.iceberg.read;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.Increment;
import io.rondo.api.io.IncrementalSource;
import io.rondo.api.io.RecordReader;
import io.rondo.engine.data.batch.FreshRows;
import io.rondo.formats.parquet.Condition;
import io.rondo.formats.parquet.ParquetInput;
import io.rondo.formats.parquet.Where;
import io.rondo.formats.row.RowType;
import io.rondo.iceberg.catalog.OpenCatalog;
import io.rondo.iceberg.catalog.StorageIo;
import io.rondo.iceberg.catalog.TableAddress;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The rows of one snapshot of a table, or those that were appended up to it. */
public final class TableSource<R> implements IncrementalSource<Long, R, TableSplit>, FreshRows {
    private final TableAddress address;
    private final Version version;
    private final Where condition;
    private final Optional<Following> position;
    private final Class<R> type;
    private final ParquetInput<R> parquet;

    public TableSource(
            TableAddress address, Version version, Where condition, Optional<Following> position, Class<R> type) {
        this.address = address;
        this.version = version;
        this.condition = condition;
        this.position = position;
        this.type = type;
        this.parquet = new ParquetInput<>(type, condition);
    }

    public TableAddress address() {
        return address;
    }

    @Override
    public List<TableSplit> splits(long length) throws Exception {
        return splitsAfter(Optional.empty(), length).splits();
    }

    @Override
    public Increment<TableSplit> splitsAfter(Optional<String> last, long length) throws Exception {
        RowType<R> rows = RowType.of(type);
        try (OpenCatalog catalog = OpenCatalog.toRead(address.catalog())) {
            try {
                return new ScanPlanner(catalog.load(address), version, rows, Condition.of(condition, rows))
                        .plan(last, position.orElseGet(() -> Following.of(address, "")), length);
            } catch (RuntimeException e) {
                throw catalog.worded(e);
            }
        } catch (IOException e) {
            throw new IllegalPlan(e.getMessage(), e); // nobody tries again here
        }
    }

    @Override
    public RecordReader<Long, R> open(TableSplit split) throws Exception {
        return PieceReader.of(split, parquet, type, split.vendedKeys() ? withVendedKeys() : new StorageIo());
    }

    /** Each task asks anew, since the keys expire. */
    private StorageIo withVendedKeys() throws Exception {
        try (OpenCatalog catalog = OpenCatalog.toRead(address.catalog())) {
            return StorageIo.of(catalog.load(address));
        }
    }

    @Override
    public Optional<String> positionPath() {
        return position.map(Following::path);
    }

    @Override
    public String positionOwner() {
        return Following.ownerOf(address);
    }

    @Override
    public boolean movesWithoutRows() {
        return true;
    }

    @Override
    public Class<Long> keyType() {
        return Long.class;
    }

    @Override
    public Class<R> valueType() {
        return type;
    }

    @Override
    public boolean keysArePositions() {
        return true;
    }

    @Override
    public String name() {
        return address
                + (version.equals(Version.CURRENT) ? "" : " at " + version)
                + (condition.equals(Where.ALL) ? "" : " where " + condition);
    }
}
