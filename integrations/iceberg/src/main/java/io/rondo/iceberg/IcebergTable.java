package io.rondo.iceberg;

import io.rondo.api.io.Source;
import io.rondo.formats.parquet.Where;
import io.rondo.formats.row.RowType;
import io.rondo.iceberg.catalog.TableAddress;
import io.rondo.iceberg.read.Version;
import io.rondo.iceberg.write.Mode;
import io.rondo.iceberg.write.TableTarget;
import java.util.Optional;

/** A table of an {@link Iceberg} catalog. Immutable. */
public final class IcebergTable {
    private final TableAddress address;

    IcebergTable(TableAddress address) {
        this.address = address;
    }

    /**
     * Reads the rows that the table has when the job is submitted, each keyed by its position in its file.
     *
     * @throws io.rondo.api.IllegalPlan if a component cannot be a column
     */
    public <R extends Record> Source<Long, R, ?> read(Class<R> type) {
        return scan().read(type);
    }

    /** For reading another snapshot, only some rows, or only what is new. */
    public IcebergScan scan() {
        return new IcebergScan(address, Version.CURRENT, Where.ALL, Optional.empty());
    }

    /**
     * Adds a job's rows. A job without rows makes no snapshot.
     *
     * @throws io.rondo.api.IllegalPlan if a component cannot be a column
     */
    public <R extends Record> IcebergSink<R> append(Class<R> type) {
        return sink(type, Mode.APPEND);
    }

    /** Replaces all rows by a job's. The job must not read the table, and fails if others change it while it runs. */
    public <R extends Record> IcebergSink<R> overwrite(Class<R> type) {
        return sink(type, Mode.OVERWRITE);
    }

    /** As {@link #overwrite}, for the partitions to which the job writes a row. The others stay. */
    public <R extends Record> IcebergSink<R> overwritePartitions(Class<R> type) {
        return sink(type, Mode.OVERWRITE_PARTITIONS);
    }

    private <R extends Record> IcebergSink<R> sink(Class<R> type, Mode mode) {
        return new IcebergSink<>(new TableTarget(address, RowType.of(type), mode, Optional.empty()));
    }

    /** Names table and catalog, without secrets. */
    @Override
    public String toString() {
        return address.toString();
    }
}
