package io.rondo.iceberg.read;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.parquet.TableColumn;
import io.rondo.formats.parquet.TableView;
import io.rondo.formats.row.BadValue;
import io.rondo.iceberg.catalog.StorageIo;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.mapping.MappedField;
import org.apache.iceberg.mapping.MappedFields;
import org.apache.iceberg.mapping.NameMapping;
import org.apache.iceberg.mapping.NameMappingParser;
import org.apache.iceberg.types.Types.NestedField;

/**
 * A table's name mapping, by which the columns of files without ids are found. A table that comes from Hive has its
 * names in lower case whatever its files have. So case counts only where it tells two mapped columns apart.
 */
public final class MappedNames {
    private final Table table;
    private final NameMapping mapping;
    private final Map<Integer, List<String>> names = new HashMap<>();

    private MappedNames(Table table, NameMapping mapping) {
        this.table = table;
        this.mapping = mapping;
        addNames(mapping.asMappedFields());
    }

    public static Optional<MappedNames> of(Table table) {
        return Optional.ofNullable(table.properties().get(TableProperties.DEFAULT_NAME_MAPPING))
                .map(json -> new MappedNames(table, NameMappingParser.fromJson(json)));
    }

    private void addNames(MappedFields level) {
        for (MappedField field : fields(level)) {
            List<String> stored = new ArrayList<>(field.names());
            field.names().stream()
                    .filter(name -> named(level, name).size() == 1)
                    .forEach(name -> stored.add(TableColumn.inAnyCase(name)));
            names.put(field.id(), stored.stream().sorted().toList());
            addNames(field.nestedMapping());
        }
    }

    private static List<MappedField> fields(MappedFields level) {
        return level == null ? List.of() : level.fields();
    }

    private static List<MappedField> named(MappedFields level, String name) {
        return fields(level).stream()
                .filter(field -> field.names().stream().anyMatch(name::equalsIgnoreCase))
                .toList();
    }

    /** The {@link TableColumn#storedNames} of a column. */
    List<String> storedNames(int id) {
        return names.getOrDefault(id, List.of());
    }

    /**
     * The full name of a column in a file that is neither one of the table nor one that it has dropped.
     *
     * @throws IllegalPlan if the file cannot be read
     */
    public Optional<String> unknownColumn(DataFile file) throws IOException {
        TableView view = new TableView(columns(table.schema().columns()), true, new BitSet());
        long length = file.fileSizeInBytes();
        try (InputFile opened = PieceReader.open(
                StorageIo.of(table), new FileSlice(file.location(), "", 0, length, length, List.of()))) {
            return view.unmatched(opened).stream()
                    .filter(column -> !wasDropped(column))
                    .findFirst()
                    .map(column -> column.parent()
                                    .map(id -> table.schema().findColumnName(id) + ".")
                                    .orElse("")
                            + column.name());
        } catch (BadValue e) {
            throw new IllegalPlan(
                    "The table's file " + file.location() + " cannot be read: " + e.getMessage() + ".", e);
        }
    }

    private List<TableColumn> columns(List<NestedField> fields) {
        return fields.stream()
                .map(field -> new TableColumn(
                        field.fieldId(),
                        field.name(),
                        storedNames(field.fieldId()),
                        null,
                        field.type().isNestedType()
                                ? columns(field.type().asNestedType().fields())
                                : List.of()))
                .toList();
    }

    /** A mapping keeps the names of dropped columns. */
    private boolean wasDropped(TableView.Unmatched column) {
        MappedFields level = column.parent().isEmpty()
                ? mapping.asMappedFields()
                : column.parent()
                        .map(id -> mapping.find(id))
                        .map(MappedField::nestedMapping)
                        .orElse(null);
        List<MappedField> named = named(level, column.name());
        return named.stream()
                .filter(field -> named.size() == 1 || field.names().contains(column.name()))
                .anyMatch(field -> field.id() != null && table.schema().findField(field.id()) == null);
    }
}
