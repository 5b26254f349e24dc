package io.rondo.cli.copy;

import io.rondo.base.log.Warnings;
import io.rondo.cli.copy.Transfer.Action;
import io.rondo.formats.shape.Shape;
import io.rondo.formats.shape.Shape.Member;
import io.rondo.formats.table.FileTable;
import io.rondo.formats.table.Location;
import io.rondo.formats.table.Schema;
import io.rondo.formats.table.Shapes;
import io.rondo.formats.table.Table;
import io.rondo.formats.table.Tables;
import io.rondo.formats.table.UnreadFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Asks the targets that exist for their types, and tells the user how a copy changes their columns. */
public final class ExistingTargets {
    private ExistingTargets() {}

    /**
     * The transfer with its target's types in place of guessed ones.
     *
     * @param present the target's tables
     * @param values empty unless the target is a database
     * @param typed gets the columns to which the target gives a type
     */
    static Transfer typed(
            CopyArguments given,
            List<String> present,
            Transfer transfer,
            Optional<OpenValues> values,
            Set<String> typed,
            Optional<UnreadFiles> unread,
            boolean ofJson)
            throws Exception {
        boolean toFiles = !Location.isAddress(given.to());
        boolean exists = present.contains(transfer.target());
        Table table =
                toFiles && transfer.action() == Action.APPEND_NEW ? withHeader(given, transfer) : transfer.table();
        boolean guessed = table.schema().isSampled();
        Schema target = Schema.EMPTY;
        if (toFiles && transfer.action().appends()) {
            target = FileTable.declaredColumns(transfer.target()).orElse(target);
        } else if (exists
                && (guessed
                        || (values.isPresent()
                                && (Documents.areIn(table) || values.get().dependsOnTarget(table))))) {
            target = given.target().orElseThrow().typesOf(transfer.target());
        }
        List<Member> own = Shapes.structOf(table.schema()).members();
        List<Member> old = Shapes.structOf(target).members();
        Map<String, Member> twins = Shapes.twins(own, old);
        typed.addAll(twins.keySet());
        if ((exists || toFiles) && !given.has("compare")) {
            LackingColumns.check(given, transfer, old, unread);
        }
        boolean addsFiles = toFiles && !given.has("compare") && !twins.isEmpty();
        if (addsFiles) {
            tellOfFiles(transfer.target(), own, old, twins);
        }
        Table result = table;
        if (!twins.isEmpty() && !Location.isAddress(given.from())) {
            List<Member> members = guessed
                    ? new TargetTypes(given.to(), transfer.action()).applyTo(own, old, given.declared(table))
                    : own;
            result = table.withSchema(
                    Shapes.withMembers(table.schema(), addsFiles ? Shapes.extended(members, old, false) : members));
        }
        if (values.isPresent()) {
            result = guessed ? values.get().settled(table, result, twins) : result;
            values.get().check(result, twins);
            if (exists && !given.has("compare")) {
                values.get().tellOfSpellings(result, twins);
            }
        }
        if (toFiles && given.has("compare")) {
            old = Shapes.structOf(FileTable.declaredColumns(transfer.target()).orElse(target))
                    .members();
        }
        return transfer.withTable(new Documents(given, table, ofJson).fitted(result, old));
    }

    /** A directory of CSV keeps the columns that only files have had which are no longer opened. */
    private static Table withHeader(CopyArguments given, Transfer transfer) throws IOException {
        Table table = transfer.table();
        List<String> header = FileTarget.of(given).isFlat() && !Location.isAddress(given.from())
                ? FileTable.header(transfer.target())
                : List.of();
        if (!header.containsAll(table.schema().names())) {
            return table;
        }
        Map<String, Member> own = new HashMap<>();
        Shapes.structOf(table.schema()).members().forEach(column -> own.put(column.name(), column));
        return table.withSchema(Shapes.withMembers(
                table.schema(),
                header.stream()
                        .map(name -> own.getOrDefault(name, new Member(name, new Shape.Scalar(String.class), true)))
                        .toList()));
    }

    private static void tellOfFiles(String directory, List<Member> own, List<Member> old, Map<String, Member> twins) {
        List<String> added = own.stream()
                .filter(column -> !twins.containsKey(column.name()))
                .map(column -> "it adds " + column.name() + " " + Shapes.describe(column.shape()))
                .toList();
        if (!added.isEmpty()) {
            Warnings.notice(
                    "The copy changes the columns of " + directory + ": " + String.join("; ", added)
                            + ". The earlier files stay as they are, so read them with union_by_name in DuckDB, and with mergeSchema in Spark.");
        }
        List<String> lacking = old.stream()
                .filter(column -> !twins.containsValue(column))
                .map(Member::name)
                .toList();
        if (!lacking.isEmpty()) {
            Warnings.notice("The source has no values for these columns of " + directory + ": "
                    + String.join(", ", lacking) + ".");
        }
    }

    /**
     * Gives a notice for each table whose columns change.
     *
     * @param withPossible whether to name the changes that depend on the values too, since no sink will do so in this process
     */
    public static void tellChanges(CopyArguments given, Survey.Result found, boolean withPossible) {
        given.target()
                .filter(any -> !found.isIdle())
                .ifPresent(target -> Survey.orRefuse(
                                "output-unusable",
                                "Cannot write " + target,
                                () -> changes(given, target, found.transfers(), withPossible))
                        .forEach(Warnings::notice));
    }

    private static List<String> changes(
            CopyArguments given, Tables target, List<Transfer> transfers, boolean withPossible) throws Exception {
        List<Transfer> existing = among(transfers, target);
        if (existing.isEmpty()) {
            return List.of();
        }
        List<Tables.Changes> all = target.changesBy(existing.stream()
                .map(one -> Copy.sink(
                        given,
                        target,
                        one,
                        one.action().appends()
                                ? Shapes.allOptional(one.table().schema())
                                : one.table().schema()))
                .toList());
        List<String> notices = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            Transfer transfer = existing.get(i);
            Tables.Changes changes = all.get(i);
            if (!changes.certain().isEmpty()) {

                notices.add("The copy changes the table " + transfer.target() + ": "
                        + String.join("; ", changes.certain()) + "."
                        + (transfer.action().replaces() && !given.has("incremental")
                                ? " To keep its columns, give --replace-rows in place of --overwrite."
                                : ""));
            }
            if (withPossible && !changes.possible().isEmpty()) {
                notices.add("Where its values need it, the copy changes the table " + transfer.target() + ": "
                        + String.join("; ", changes.possible()) + ".");
            }
        }
        return notices;
    }

    /** The transfers whose tables exist, if only under a name that the target has cut. */
    static List<Transfer> among(List<Transfer> transfers, Tables target) throws Exception {
        List<String> present = target.names();
        List<Transfer> existing = new ArrayList<>();
        for (Transfer transfer : transfers) {
            if (present.contains(target.storedName(transfer.target()))) {
                existing.add(transfer);
            }
        }
        return existing;
    }
}
