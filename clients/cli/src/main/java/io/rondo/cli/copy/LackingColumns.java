package io.rondo.cli.copy;

import io.rondo.api.IllegalPlan;
import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import io.rondo.cli.copy.Transfer.Action;
import io.rondo.formats.shape.Shape;
import io.rondo.formats.shape.Shape.Member;
import io.rondo.formats.table.FileTable;
import io.rondo.formats.table.Location;
import io.rondo.formats.table.Shapes;
import io.rondo.formats.table.Tables;
import io.rondo.formats.table.UnreadFiles;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Refuses a copy whose source has other columns than its target, as a saved error message does, or a file with a renamed column. */
final class LackingColumns {
    private LackingColumns() {}

    /** @param declared the columns of a directory that is appended to, as far as its files declare them */
    static void check(CopyArguments given, Transfer transfer, List<Member> declared, Optional<UnreadFiles> unread)
            throws Exception {
        Action action = transfer.action();
        boolean replacesByFiles = action == Action.REPLACE && !Location.isAddress(given.from());
        boolean emptyInbox = unread.isEmpty() && !Location.isAddress(given.from()); // it has no true columns
        if (emptyInbox || (!action.appends() && action != Action.REFILL && !replacesByFiles)) {
            return;
        }
        Optional<Tables> tables = given.target();
        String target = (tables.isPresent() ? "The table " : "The output ") + transfer.target();
        List<Member> own = Shapes.structOf(transfer.table().schema()).members();
        List<Member> old = tables.isPresent()
                ? members(tables.get().columnNames(transfer.target()))
                : declared.isEmpty()
                                && !(action.appends() && FileTarget.of(given).isFlat())
                        ? members(FileTable.columnNames(transfer.target()))
                        : declared;
        Map<String, Member> twins = Shapes.twins(own, old);
        List<String> added = own.stream()
                .map(Member::name)
                .filter(name -> !twins.containsKey(name))
                .toList();
        // The files that earlier runs have read still have a column that was renamed since.
        Optional<List<String>> ofNewFile =
                action.appends() && !added.isEmpty() && !twins.isEmpty() && unread.isPresent()
                        ? unread.get().columnsOfFirstWith(added)
                        : Optional.empty();
        Collection<Member> brought = ofNewFile
                .map(names -> Shapes.twins(members(names), old))
                .orElse(twins)
                .values();
        List<String> lacking = old.stream()
                .filter(column -> !brought.contains(column))
                .map(Member::name)
                .toList();
        if (action == Action.REFILL && !added.isEmpty()) {
            throw new IllegalPlan(target + " has no column " + String.join(", ", added)
                    + ", and --replace-rows adds none. Check the source's header, or add the columns to the table.");
        } else if (lacking.isEmpty()) {
            return;
        }
        if (replacesByFiles) {
            if (!added.isEmpty() && lacking.size() > twins.size()) {
                Warnings.refuse(
                        Finding.OTHER_COLUMNS,
                        target + " has " + (twins.isEmpty() ? "none" : "only " + twins.size()) + " of the columns of "
                                + transfer.table() + ", so --overwrite would drop all its rows and "
                                + (twins.isEmpty() ? "" : "most ") + "columns. Check the source's header.");
            }
        } else if (twins.isEmpty() && tables.isPresent()) {
            throw new IllegalPlan(target + " has none of the columns of " + transfer.table()
                    + ". Check the source's header, or choose another table with --as.");
        } else if (action == Action.REFILL || !added.isEmpty()) {
            refuseNulls(
                    target,
                    tables.isPresent() ? tables.get().filledWithoutDefault(transfer.target(), lacking) : lacking,
                    added);
        }
    }

    private static void refuseNulls(String target, List<String> nulled, List<String> added) {
        if (!nulled.isEmpty()) {
            Warnings.refuse(
                    Finding.OTHER_COLUMNS,
                    target + " has values in " + String.join(", ", nulled) + ", which the source lacks"
                            + (added.isEmpty()
                                    ? ", so --replace-rows would leave only nulls there. Check the source's header."
                                    : ", and the source brings " + String.join(", ", added)
                                            + ". If a column was renamed, its values would be split in two. Give it one name in both."));
        }
    }

    private static List<Member> members(List<String> names) {
        return names.stream()
                .map(name -> new Member(name, new Shape.Scalar(String.class)))
                .toList();
    }
}
