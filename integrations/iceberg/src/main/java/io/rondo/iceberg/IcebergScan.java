package io.rondo.iceberg;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.Source;
import io.rondo.formats.parquet.Where;
import io.rondo.iceberg.catalog.TableAddress;
import io.rondo.iceberg.read.Following;
import io.rondo.iceberg.read.TableSource;
import io.rondo.iceberg.read.Version;
import java.time.Instant;
import java.util.Optional;

/**
 * Which rows of a table are read. It takes at most one of {@link #snapshot}, {@link #asOf}, {@link #tag} and
 * {@link #branch}. The first three have the columns that the table had then. Immutable.
 *
 * <pre>{@code
 * plan.read(orders.scan().tag("2025").where(Where.equalTo("country", "NL")).read(Order.class));
 * }</pre>
 */
public final class IcebergScan {
    private final TableAddress table;
    private final Version version;
    private final Where condition;
    private final Optional<Following> position;

    IcebergScan(TableAddress table, Version version, Where condition, Optional<Following> position) {
        this.table = table;
        this.version = version;
        this.condition = condition;
        this.position = position;
    }

    /** The snapshot of this id. */
    public IcebergScan snapshot(long id) {
        return at(new Version.Id(id));
    }

    /** The snapshot that was current at a time. */
    public IcebergScan asOf(Instant time) {
        return at(new Version.Time(time));
    }

    /** The snapshot that has this tag. */
    public IcebergScan tag(String name) {
        return at(new Version.Tag(name));
    }

    /** The latest snapshot of a branch. */
    public IcebergScan branch(String name) {
        return at(new Version.Branch(name));
    }

    private IcebergScan at(Version other) {
        if (!version.equals(Version.CURRENT)) {
            throw new IllegalPlan("A scan cannot read both " + version + " and " + other + ". Leave out one.");
        }
        return new IcebergScan(table, other, condition, position);
    }

    /**
     * Exactly the rows that meet this condition and all earlier ones. Files whose partitions or statistics rule it out
     * are not opened.
     */
    public IcebergScan where(Where other) {
        return new IcebergScan(table, version, condition.equals(Where.ALL) ? other : condition.and(other), position);
    }

    /**
     * Only the rows that were added since the last committed run; all rows in the first. The job is refused if rows
     * that the scan may select were changed or deleted meanwhile, or if the history since then has expired.
     *
     * @param position where the last snapshot that was read is kept: a path of its own, as that of an output
     */
    public IcebergScan incremental(String position) {
        if (position.isEmpty() || this.position.isPresent()) {
            throw new IllegalPlan("incremental takes one path for the position of " + table + ".");
        }
        return new IcebergScan(table, version, condition, Optional.of(Following.of(table, position)));
    }

    /**
     * After {@link #incremental}: goes on when rows are deleted, as by a retention rule. An update that is stored as a
     * delete file and a new row gives that row.
     */
    public IcebergScan skippingDeletes() {
        return new IcebergScan(
                table,
                version,
                condition,
                Optional.of(following("skippingDeletes").skippingDeletes()));
    }

    /**
     * After {@link #incremental}: passes with a warning over a snapshot that replaces files by others, as a delete or
     * an update by copy-on-write does. No run reads the rows that it has added or changed.
     */
    public IcebergScan skippingOverwrites() {
        return new IcebergScan(
                table,
                version,
                condition,
                Optional.of(following("skippingOverwrites").skippingOverwrites()));
    }

    private Following following(String choice) {
        return position.orElseThrow(
                () -> new IllegalPlan(choice + " is for an incremental scan. Call incremental(path) before it."));
    }

    /**
     * Reads each row as a record, keyed by its position in its file. The snapshot is chosen once, when the job is
     * submitted.
     *
     * @throws IllegalPlan if a component cannot be a column, or the condition does not fit the record
     */
    public <R> Source<Long, R, ?> read(Class<R> type) {
        return new TableSource<>(table, version, condition, position, type);
    }
}
