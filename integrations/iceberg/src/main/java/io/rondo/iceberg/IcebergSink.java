package io.rondo.iceberg;

import io.rondo.api.Internal;
import io.rondo.api.io.Attempt;
import io.rondo.api.io.Committer;
import io.rondo.api.io.JointSink;
import io.rondo.api.io.Origin;
import io.rondo.api.io.SinkWriter;
import io.rondo.engine.planned.io.SinkFinder;
import io.rondo.engine.planned.io.TrackedSink;
import io.rondo.engine.recorded.reject.RefusingSink;
import io.rondo.iceberg.read.TableSource;
import io.rondo.iceberg.write.TableCommitter;
import io.rondo.iceberg.write.TableTarget;
import io.rondo.iceberg.write.TargetBranch;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Writes values that are records to an Iceberg table, and drops the keys. The table changes once, by one snapshot, and
 * only if the job commits. Immutable.
 *
 * <pre>{@code
 * orders.write(lake.table("shop.orders").append(Order.class).creatingTable("day(placed)", "country"));
 * }</pre>
 */
public final class IcebergSink<R> implements JointSink<Object, R>, TrackedSink.Facade, SinkFinder, RefusingSink {
    private final TableTarget target;

    IcebergSink(TableTarget target) {
        this.target = target;
    }

    TableTarget target() {
        return target;
    }

    /**
     * The same sink, which creates the table and its namespace if they are missing. That happens before the first task,
     * so a job that fails leaves an empty table.
     *
     * @param partitioning as in Spark's {@code PARTITIONED BY}: {@code COLUMN}, {@code year(COLUMN)}, {@code month},
     *     {@code day} and {@code hour} likewise, {@code bucket(N, COLUMN)} or {@code truncate(N, COLUMN)}. If there is
     *     any, a table that is partitioned otherwise is refused.
     */
    public IcebergSink<R> creatingTable(String... partitioning) {
        return creatingTable(Map.of(), partitioning);
    }

    /**
     * The same sink, which creates a missing table with properties such as {@code format-version}. Unless they say otherwise, the table
     * keeps only ten earlier files of metadata.
     */
    public IcebergSink<R> creatingTable(Map<String, String> properties, String... partitioning) {
        return new IcebergSink<>(
                target.creating(new TableTarget.Creation(List.of(partitioning), Map.copyOf(properties))));
    }

    /**
     * The same sink, which replaces a partition even if the job has no row for it. Call it once for each partition. The job fails if it
     * has a row for a partition that is not named.
     *
     * @param value that of the first field of the partitioning: a {@code LocalDate} for {@code day}, or a {@code YearMonth} for {@code month}
     * @param more those of the next fields. Where fields remain, all partitions below are replaced.
     * @throws io.rondo.api.IllegalPlan unless the sink is from {@link IcebergTable#overwritePartitions}
     * @since 0.8.0
     */
    public IcebergSink<R> replacingPartition(Object value, Object... more) {
        return new IcebergSink<>(target.replacing(
                Stream.concat(Stream.of(value), Stream.of(more)).toList()));
    }

    /**
     * The same sink, which adds a column for each component with {@code @Column(optional = true)} that has none, also
     * within nested records. That happens before the first task, so a job that fails leaves it, without values.
     */
    public IcebergSink<R> addingColumns() {
        return new IcebergSink<>(target.addingColumns());
    }

    /**
     * The same sink for a table that is a copy of the job's source, and has the record's columns. Before the first task, it
     * creates the table, adds and widens columns, and makes them optional. A job that fails leaves those changes.
     * The commit <b>drops the columns that the record
     * lacks</b>. Only an overwrite can give a column a type that is not wider. If this is an upsert of a database's
     * incremental rows, a table that is new or empty gets all rows of the source.
     */
    public IcebergSink<R> mirroring() {
        return new IcebergSink<>(target.mirroring());
    }

    /** The same sink for a branch, in place of {@code main}. A missing branch begins with the rows of {@code main}. */
    public IcebergSink<R> toBranch(String name) {
        return new IcebergSink<>(target.on(new TargetBranch(name)));
    }

    /**
     * The same upsert, in which a row replaces or deletes no row with a greater version. Of the job's own rows with one
     * key, only the newest counts.
     *
     * @param component a whole number, a decimal, a date, a time or a text that is never null in the job's rows
     * @throws io.rondo.api.IllegalPlan if this is no upsert, or the record has no such component
     */
    public IcebergSink<R> keepingNewer(String component) {
        return new IcebergSink<>(
                target.withUpsert("keepingNewer", upsert -> upsert.keepingNewer(target.row(), component)));
    }

    /**
     * The same upsert, in which a marked row is not written, and deletes the table's rows with its key.
     *
     * @param component a boolean that is true in marked rows; it needs no column
     * @throws io.rondo.api.IllegalPlan if this is no upsert, or the record has no such component
     */
    public IcebergSink<R> deletingMarked(String component) {
        return new IcebergSink<>(
                target.withUpsert("deletingMarked", upsert -> upsert.deletingMarked(target.row(), component)));
    }

    @Override
    public String name() {
        return target.name();
    }

    @Override
    public Object group() {
        return target.group();
    }

    @Override
    public void check(List<Origin<?, ?>> inputs) throws Exception {
        target.check(inputs.stream()
                .filter(TableSource.class::isInstance)
                .map(input -> ((TableSource<?>) input).address())
                .toList());
    }

    @Override
    public SinkWriter<Object, R> open(Attempt attempt) throws Exception {
        return target.open(attempt);
    }

    @Override
    public Committer committer(List<? extends JointSink<?, ?>> sinks, String job, long call) {
        return new TableCommitter(
                sinks.stream().map(sink -> ((IcebergSink<?>) sink).target).toList(), job, call);
    }

    @Internal
    @Override
    public TrackedSink tracked() {
        return target;
    }

    @Internal
    @Override
    public List<IcebergSink<R>> sinksOf(String participant) {
        return target.standIn(participant).map(IcebergSink<R>::new).stream().toList();
    }
}
