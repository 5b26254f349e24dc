package io.rondo.formats.parquet;

import io.rondo.api.io.InputFile;
import io.rondo.formats.parquet.SchemaNode.Meaning;
import io.rondo.formats.row.BadValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * What a table makes of one of its files.
 *
 * @param mapsNames whether the columns of a file without ids are found by their {@link TableColumn#storedNames}
 * @param deleted the numbers of the rows that are left out
 */
public record TableView(List<TableColumn> columns, boolean mapsNames, BitSet deleted) {
    /** Begins the name of a column that the table no longer has, so that no component matches it. */
    private static final String DROPPED = "\0dropped ";

    /**
     * A column of a file that has no id, and that is not read.
     *
     * @param parent the id of the struct that it lies in
     */
    public record Unmatched(Optional<Integer> parent, String name) {}

    /** How the columns of one file are matched, and which are left over. */
    private record Matching(boolean byId, List<Unmatched> unmatched) {
        Optional<TableColumn> find(SchemaNode stored, List<SchemaNode> siblings, List<TableColumn> members) {
            if (byId) {
                return members.stream()
                        .filter(member -> stored.id != null && stored.id == member.id())
                        .findFirst();
            }
            return named(stored.name, members)
                    .or(() -> named(TableColumn.inAnyCase(stored.name), members)
                            .filter(member -> siblings.stream()
                                            .filter(each -> mayBe(each, member))
                                            .count()
                                    == 1));
        }

        private static Optional<TableColumn> named(String name, List<TableColumn> members) {
            return members.stream()
                    .filter(member -> member.storedNames().contains(name))
                    .findFirst();
        }

        private static boolean mayBe(SchemaNode stored, TableColumn member) {
            return member.storedNames().stream().anyMatch(stored.name::equalsIgnoreCase);
        }
    }

    public List<Unmatched> unmatched(InputFile file) throws IOException {
        List<Unmatched> unmatched = new ArrayList<>();
        schema(Footer.of(file, false).schema, unmatched);
        return unmatched;
    }

    /** A copy of a file's schema with the table's names, which also lists the columns that the file lacks. */
    SchemaNode schema(SchemaNode ofFile) {
        return schema(ofFile, new ArrayList<>());
    }

    private SchemaNode schema(SchemaNode ofFile, List<Unmatched> unmatched) {
        Matching matching = new Matching(hasIds(ofFile), unmatched);
        if (!matching.byId && !mapsNames) {
            throw new BadValue("its columns have no ids, and the table has no mapping of their names");
        }
        return struct(ofFile, ofFile.name, Optional.empty(), columns, matching);
    }

    private static boolean hasIds(SchemaNode group) {
        return group.children.stream().anyMatch(child -> child.id != null || hasIds(child));
    }

    private static SchemaNode struct(
            SchemaNode stored, String name, Optional<Integer> id, List<TableColumn> members, Matching matching) {
        List<TableColumn> lacking = new ArrayList<>(members);
        List<SchemaNode> children = new ArrayList<>();
        for (SchemaNode child : stored.children) {
            TableColumn column = matching.find(child, stored.children, lacking).orElse(null);
            if (column == null) {
                if (child.id == null) {
                    matching.unmatched.add(new Unmatched(id, child.name));
                }
                children.add(child.copy(DROPPED + children.size(), child.children, List.of()));
            } else {
                lacking.remove(column);
                children.add(
                        child.isRepeated() && column.children().size() == 1 // a list without a group around it
                                ? value(child, column.name(), column.children().get(0), matching)
                                : value(child, column.name(), column, matching));
            }
        }
        return stored.copy(name, children, lacking);
    }

    private static SchemaNode value(SchemaNode stored, String name, TableColumn column, Matching matching) {
        if (stored.isColumn()) {
            return stored.copy(name, List.of(), List.of());
        } else if (stored.meaning != Meaning.LIST && stored.meaning != Meaning.MAP) {
            return struct(stored, name, Optional.of(column.id()), column.children(), matching);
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
                    part, twoLevels ? "array" : part.name, column.children().get(renamed.size()), matching));
        }
        return stored.copy(
                name, twoLevels ? renamed : List.of(repeated.copy("entries", renamed, List.of())), List.of());
    }
}
