package io.rondo.cli.copy;

import io.rondo.api.Args;
import io.rondo.api.Counter;
import io.rondo.api.Dataset;
import io.rondo.api.Input;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.io.Origin;
import io.rondo.api.io.Sink;
import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import io.rondo.formats.table.Row;
import io.rondo.formats.table.Rows;
import io.rondo.formats.table.Schema;
import io.rondo.formats.table.Table;
import io.rondo.formats.table.Tables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Copies tables. Its arguments hold all that the {@link Survey} has found, so a recovery defines the same job again. */
public final class Copy implements Program {
    /** The groups of counters that are named by the number of a transfer. */
    public static final String COPIED = "copied";

    public static final String DELETED = "deleted";

    private static final String MARK = DifferingRows.MARK;

    public static List<String> arguments(CopyArguments given, PackedTransfers transfers) {
        List<String> words = new ArrayList<>(List.of(given.from(), given.to(), transfers.argument()));
        words.addAll(given.options());
        return words;
    }

    @Override
    public void define(Plan plan, Args args) {
        var given = new CopyArguments(
                args.get(0), args.get(1), List.copyOf(args.words().subList(3, args.size())));
        var steps = new Steps(plan.name("copy"), given, given.source(), given.target());
        int number = 0;
        for (Transfer transfer : PackedTransfers.unpack(args.get(2))) {
            steps.add(transfer, Integer.toString(number++));
        }
    }

    /** The sink for the rows of a transfer, without those that delete a key. */
    static Sink<Object, Row> sink(CopyArguments given, Tables target, Transfer transfer, Schema written) {
        Table copy = transfer.table().withName(transfer.target()).withSchema(written);
        // The types of SQLite's columns are found from their values, and have no width.
        boolean keepsTypes = transfer.table().schema().isSampled()
                || (transfer.action() == Transfer.Action.CREATE && given.from().startsWith("jdbc:sqlite:"));
        return switch (transfer.action()) {
            case APPEND, APPEND_NEW -> target.append(copy);
            case CREATE, REPLACE, REWRITE, REWRITE_WITH_REJECTS ->
                keepsTypes ? target.replaceKeepingTypes(copy, given.declared(transfer.table())) : target.replace(copy);
            case REFILL -> target.replaceRows(copy);
            case UPSERT, UPSERT_AND_DELETE, UPSERT_AND_DELETE_WITH_REJECTS -> target.upsert(copy, Optional.empty());
        };
    }

    static String loss(String copy, String fact) {
        return "This run must replace the table " + copy + ", which " + fact
                + ". Such rows would be lost, despite --keep-deleted. Rename that table to save them, or leave it out with --exclude.";
    }

    private record Steps(Plan plan, CopyArguments given, Optional<Tables> source, Optional<Tables> target) {
        void add(Transfer transfer, String number) {
            Dataset<Long, Row> read = plan.read(origin(transfer));
            if (transfer.compares()) {
                repair(read, transfer, number);
                return;
            }
            Rows rows = CutTimes.of(counted(read, plan.counter(COPIED, number)), given, transfer.table());
            // Which columns the target lacks must not show in the job, since its own commit changes that.
            if (transfer.action().appends()) {
                rows = rows.withOptionalColumns(plan);
            }
            if (target.isEmpty()) {
                FileTarget.of(given).write(rows, transfer);
            } else if (transfer.action().deletes()) {
                Rows gone = counted(deletedKeys(transfer), plan.counter(DELETED, number));
                upsert(marked(rows, false).union(marked(gone, true)), transfer);
            } else if (transfer.action().rewrites()) {

                Dataset<Row, Row> gone = transfer.action() == Transfer.Action.REWRITE
                        ? keysMissingFrom(Rows.of(read), transfer)
                        : deletedKeys(transfer);
                failingOnAny(gone, rows, transfer).write(sink(given, target.get(), transfer, rows.schema()));
            } else {
                rows.dataset().write(sink(given, target.get(), transfer, rows.schema()));
            }
        }

        /** Writes the rows in which the copy differs from its source. */
        private void repair(Dataset<Long, Row> read, Transfer transfer, String number) {
            Rows changes = new DifferingRows(given, transfer)
                    .between(
                            read,
                            plan.read(PresentRows.of(
                                    target.orElseThrow(), transfer.copy().orElseThrow())),
                            transfer.action() == Transfer.Action.UPSERT_AND_DELETE);
            if (transfer.action() == Transfer.Action.UPSERT_AND_DELETE_WITH_REJECTS) {
                changes = changes.union(marked(Rows.of(deletedKeys(transfer)), true));
            }
            Counter copied = plan.counter(COPIED, number);
            Counter deleted = plan.counter(DELETED, number);
            upsert(
                    CutTimes.of(changes, given, transfer.table()).filter(row -> {
                        (row.get(MARK, Boolean.class) ? deleted : copied).add(1);
                        return true;
                    }),
                    transfer);
        }

        private static Rows marked(Rows rows, boolean deletes) {
            return deletes
                    ? rows.withColumn(MARK, Boolean.class, row -> true)
                    : rows.withColumn(MARK, Boolean.class, row -> false);
        }

        private void upsert(Rows changes, Transfer transfer) {
            Table copy = transfer.table().withName(transfer.target()).withSchema(changes.schema());
            changes.dataset().write(target.orElseThrow().upsert(copy, Optional.of(MARK)));
        }

        private Origin<Long, Row> origin(Transfer transfer) {
            Table table = transfer.table();
            Optional<String> position = given.one("incremental").filter(any -> transfer.isIncremental());
            if (source.isEmpty()) {
                Input<Long, Row> files = Rows.input(given.from(), table);
                return position.map(files::incremental).orElse(files);
            }
            return position.isPresent()
                    ? source.get().readNew(table, transfer.rising(), position.get())
                    : source.get().read(table);
        }

        /** They must not depend on the changed rows: the planner reads a source again only if its rows pass one by one. */
        private Dataset<Row, Row> deletedKeys(Transfer transfer) {
            return keysMissingFrom(Rows.of(plan.read(source.orElseThrow().read(keysOf(transfer)))), transfer);
        }

        /** The keys of the target's table that none of these rows has. */
        private Dataset<Row, Row> keysMissingFrom(Rows living, Transfer transfer) {
            Table keys = keysOf(transfer);
            Rows copied = Rows.of(plan.read(PresentRows.of(
                    target.orElseThrow(),
                    transfer.copy()
                            .filter(any -> transfer.action().rewrites())
                            .orElse(keys.withName(transfer.target())))));
            return copied.keyBy(keys.schema().names())
                    .antiJoin(living.keyBy(keys.schema().names()));
        }

        /** The same rows. The union adds none: it only leads the check to an output, so that the check runs. */
        private static Dataset<Row, Row> failingOnAny(Dataset<Row, Row> deletedKeys, Rows rows, Transfer transfer) {
            String copy = transfer.target();
            List<String> key = keysOf(transfer).schema().names();
            Dataset<Row, Row> none = deletedKeys.filter(deleted -> {
                Warnings.refuse(Finding.KEPT_ROWS_LOST, loss(copy, "has rows that its source lacks"));
                return false;
            });
            return rows.keyBy(key).union(Rows.of(none).conform(rows.schema()).keyBy(key));
        }

        /** The source with the columns by which its rows are found in the target. */
        private static Table keysOf(Transfer transfer) {
            Table table = transfer.table();
            return table.withSchema(table.schema()
                    .select(transfer.copy()
                            .filter(any -> transfer.action().rewrites())
                            .map(copy -> copy.schema().names())
                            .orElse(table.key())));
        }

        private static Rows counted(Dataset<?, Row> rows, Counter counter) {
            return Rows.of(rows).filter(row -> {
                counter.add(1);
                return true;
            });
        }
    }
}
