package io.rondo.iceberg;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.Source;
import io.rondo.formats.parquet.Where;
import io.rondo.formats.row.RowType;
import io.rondo.iceberg.catalog.TableAddress;
import io.rondo.iceberg.read.Version;
import io.rondo.iceberg.write.Mode;
import io.rondo.iceberg.write.TableTarget;
import io.rondo.iceberg.write.TargetBranch;
import io.rondo.iceberg.write.Upsert;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
    public <R> Source<Long, R, ?> read(Class<R> type) {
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
    public <R> IcebergSink<R> append(Class<R> type) {
        return sink(type, Mode.APPEND);
    }

    /** Replaces all rows by a job's. The job must not read the table, and fails if others change it while it runs. */
    public <R> IcebergSink<R> overwrite(Class<R> type) {
        return sink(type, Mode.OVERWRITE);
    }

    /** Replaces the rows of the partitions to which the job writes a row. The others stay. */
    public <R> IcebergSink<R> overwritePartitions(Class<R> type) {
        return sink(type, Mode.OVERWRITE_PARTITIONS);
    }

    /**
     * Replaces the rows whose key the job writes, and adds its other rows. It comes after all that others commit while it
     * runs. The job fails if two of its rows have one key, or a key has a null.
     *
     * @param key names a component of the record, as {@code more} do
     * @throws io.rondo.api.IllegalPlan if the record has no such component, or it cannot be a key
     */
    public <R> IcebergSink<R> upsert(Class<R> type, String key, String... more) {
        List<String> names = Stream.concat(Stream.of(key), Stream.of(more)).toList();
        return sink(type, Mode.UPSERT, Optional.of(Upsert.by(RowType.of(type), names)));
    }

    /**
     * Deletes the rows that have one of the job's keys.
     *
     * @param key a record whose components are the columns of the key
     * @throws io.rondo.api.IllegalPlan if a component cannot be part of a key
     */
    public <R> IcebergSink<R> delete(Class<R> key) {
        return sink(key, Mode.UPSERT, Optional.of(Upsert.deleting(RowType.of(key))));
    }

    private <R> IcebergSink<R> sink(Class<R> type, Mode mode) {
        return sink(type, mode, Optional.empty());
    }

    private <R> IcebergSink<R> sink(Class<R> type, Mode mode, Optional<Upsert> upsert) {
        if (address.catalog().isMetadataFile()) {
            throw new IllegalPlan(
                    "A table that is named by its metadata.json can only be read. To write it, name it in its catalog.");
        }
        return new IcebergSink<>(new TableTarget(
                address,
                RowType.of(type),
                mode,
                Optional.empty(),
                upsert,
                TargetBranch.MAIN,
                TableTarget.Columns.KEPT,
                List.of()));
    }

    /** Names table and catalog, without secrets. */
    @Override
    public String toString() {
        return address.toString();
    }
}
