package io.rondo.iceberg;

import io.rondo.api.io.Attempt;
import io.rondo.api.io.Committer;
import io.rondo.api.io.JointSink;
import io.rondo.api.io.Origin;
import io.rondo.api.io.SinkWriter;
import io.rondo.iceberg.read.TableSource;
import io.rondo.iceberg.write.TableCommitter;
import io.rondo.iceberg.write.TableTarget;
import java.util.List;
import java.util.Optional;

/**
 * Writes values that are records to an Iceberg table, and drops the keys. The table changes once, by one snapshot, and
 * only if the job commits. Immutable.
 *
 * <pre>{@code
 * orders.write(lake.table("shop.orders").append(Order.class).creatingTable("day(placed)", "country"));
 * }</pre>
 */
public final class IcebergSink<R extends Record> implements JointSink<Object, R> {
    private final TableTarget target;

    IcebergSink(TableTarget target) {
        this.target = target;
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
        return new IcebergSink<>(
                new TableTarget(target.address(), target.row(), target.mode(), Optional.of(List.of(partitioning))));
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
}
