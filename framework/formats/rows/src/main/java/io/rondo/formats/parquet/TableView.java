package io.rondo.formats.parquet;

import io.rondo.formats.parquet.SchemaNode.Meaning;
import io.rondo.formats.row.BadValue;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * What a table makes of one of its files.
 *
 * @param mapsNames whether the columns of a file without ids are found by their {@link TableColumn#storedNames}
 * @param deleted the numbers of the rows that are left out
 */
public record TableView(List<TableColumn> columns, boolean mapsNames, BitSet deleted) {
    /** Begins the name of a column that the table no longer has, so that no component matches it. */
    private static final String DROPPED = "\0dropped ";

    /** A copy of a file's schema with the table's names, which also lists the columns that the file lacks. */
    SchemaNode schema(SchemaNode ofFile) {
        boolean byId = hasIds(ofFile);
        if (!byId && !mapsNames) {
            throw new BadValue("its columns have no ids, and the table has no mapping of their names");
        }
        return struct(ofFile, ofFile.name, columns, byId);
    }

    private static boolean hasIds(SchemaNode group) {
        return group.children.stream().anyMatch(child -> child.id != null || hasIds(child));
    }

    private static SchemaNode struct(SchemaNode stored, String name, List<TableColumn> members, boolean byId) {
        List<TableColumn> lacking = new ArrayList<>(members);
        List<SchemaNode> children = new ArrayList<>();
        for (SchemaNode child : stored.children) {
            TableColumn column = lacking.stream()
                    .filter(member -> byId
                            ? child.id != null && child.id == member.id()
                            : member.storedNames().contains(child.name))
                    .findFirst()
                    .orElse(null);
            if (column == null) {
                children.add(child.copy(DROPPED + children.size(), child.children, List.of()));
            } else {
                lacking.remove(column);
                children.add(
                        child.isRepeated() && column.children().size() == 1 // a list without a group around it
                                ? value(child, column.name(), column.children().get(0), byId)
                                : value(child, column.name(), column, byId));
            }
        }
        return stored.copy(name, children, lacking);
    }

    private static SchemaNode value(SchemaNode stored, String name, TableColumn column, boolean byId) {
        if (stored.isColumn()) {
            return stored.copy(name, List.of(), List.of());
        } else if (stored.meaning != Meaning.LIST && stored.meaning != Meaning.MAP) {
            return struct(stored, name, column.children(), byId);
        }
        SchemaNode repeated = stored.children.get(0);
        boolean twoLevels = stored.meaning == Meaning.LIST && Projection.isElement(repeated, stored.name);
        List<SchemaNode> parts = twoLevels ? List.of(repeated) : repeated.children;
        if (parts.size() > column.children().size()) {
            throw new BadValue("its column " + stored.name + " has another type than the table's " + column.name());
        }
        List<SchemaNode> renamed = new ArrayList<>();
        for (SchemaNode part : parts) {
            renamed.add(value(
                    part, twoLevels ? "array" : part.name, column.children().get(renamed.size()), byId));
        }
        return stored.copy(
                name, twoLevels ? renamed : List.of(repeated.copy("entries", renamed, List.of())), List.of());
    }
}
