package io.rondo.cli.copy;

import io.rondo.api.IllegalPlan;
import io.rondo.cli.copy.Transfer.Action;
import io.rondo.formats.table.Tables.Reference;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Fits a copy to the foreign keys that its target has. */
final class ForeignKeys {
    private final List<Reference> references;
    private final Map<String, Transfer> waiting = new LinkedHashMap<>();
    private final List<Transfer> ordered = new ArrayList<>();

    private ForeignKeys(List<Reference> references) {
        this.references = references;
    }

    /** Puts parents before their children. Replacing a table deletes its rows, so its children are replaced too. */
    static List<Transfer> fit(List<Transfer> transfers, List<Reference> references) {
        var keys = new ForeignKeys(references);
        transfers.forEach(transfer -> keys.waiting.put(transfer.target(), transfer));
        transfers.stream()
                .filter(transfer -> transfer.action().replaces())
                .forEach(transfer -> keys.replaceChildren(transfer.target()));
        transfers.forEach(transfer -> keys.addAfterParents(transfer.target()));
        return keys.ordered;
    }

    private void replaceChildren(String parent) {
        for (Reference reference :
                references.stream().filter(one -> one.parent().equals(parent)).toList()) {
            Transfer child = waiting.get(reference.child());
            if (child == null && reference.cascades()) {
                throw new IllegalPlan("Replacing the rows of " + parent + " would delete or change those of "
                        + reference.child() + ", which refer to them. Copy that table too, or drop its foreign key.");
            } else if (child != null && !child.action().replaces()) {
                waiting.put(child.target(), new Transfer(child.table(), child.target(), Action.REPLACE));
                replaceChildren(child.target());
            }
        }
    }

    private void addAfterParents(String table) {
        Transfer transfer = waiting.remove(table);
        if (transfer != null) {
            references.stream().filter(one -> one.child().equals(table)).forEach(one -> addAfterParents(one.parent()));
            ordered.add(transfer);
        }
    }
}
