package io.rondo.cli.copy;

import io.rondo.api.IllegalPlan;
import io.rondo.base.log.Warnings;
import io.rondo.formats.shape.Shape.Member;
import io.rondo.formats.table.FileTable;
import io.rondo.formats.table.Location;
import io.rondo.formats.table.Schema;
import io.rondo.formats.table.Shapes;
import io.rondo.formats.table.Table;
import io.rondo.formats.table.Tables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Asks the targets that exist for their types, and tells the user how a copy changes their columns. */
public final class ExistingTargets {
    private ExistingTargets() {}

    /**
     * The transfer with its target's types in place of guessed ones.
     *
     * @param present the target's tables
     * @param typed gets the columns to which the target gives a type
     */
    static Transfer typed(CopyArguments given, List<String> present, Transfer transfer, Set<String> typed)
            throws Exception {
        Table table = transfer.table();
        boolean toFiles = !Location.isAddress(given.to());
        boolean guessed = table.schema().isSampled();
        Schema target = Schema.EMPTY;
        if (toFiles && transfer.action().appends()) {
            target = FileTable.declaredColumns(transfer.target()).orElse(target);
        } else if (guessed && present.contains(transfer.target())) {
            target = given.target().orElseThrow().typesOf(transfer.target());
        }
        List<Member> own = Shapes.structOf(table.schema()).members();
        List<Member> old = Shapes.structOf(target).members();
        Map<String, Member> twins = Shapes.twins(own, old);
        if (twins.isEmpty()) {
            return transfer;
        }
        typed.addAll(twins.keySet());
        boolean addsFiles = toFiles && !given.has("compare");
        if (addsFiles) {
            tellOfFiles(transfer.target(), own, old, twins);
        }
        if (Location.isAddress(given.from())) {
            return transfer;
        }
        List<Member> members =
                guessed ? new TargetTypes(given.to(), transfer.action()).applyTo(own, old, given.declared(table)) : own;
        Schema schema = Shapes.withMembers(table.schema(), addsFiles ? Shapes.extended(members, old, false) : members);
        return new Transfer(table.withSchema(schema), transfer.target(), transfer.action(), transfer.rising());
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
     * Gives a notice for each table whose columns change. Refuses to append to a table that has none of the source's columns.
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
                if (transfer.action().appends()) {
                    requireSharedColumn(
                            transfer.table(),
                            target.describe(List.of(transfer.target())).get(0));
                }
                notices.add("The copy changes the table " + transfer.target() + ": "
                        + String.join("; ", changes.certain()) + ".");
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

    private static void requireSharedColumn(Table source, Table target) {
        if (Shapes.twins(
                        Shapes.structOf(source.schema()).members(),
                        Shapes.structOf(target.schema()).members())
                .isEmpty()) {
            throw new IllegalPlan("The table " + target + " has none of the columns of " + source
                    + ". Check the source's header, or choose another table with --as.");
        }
    }
}
