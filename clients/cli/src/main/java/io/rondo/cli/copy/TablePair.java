package io.rondo.cli.copy;

import io.rondo.formats.row.RowType;
import io.rondo.formats.table.Table;
import io.rondo.formats.table.Tables;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A source table and its copy, each with the types in which it is read.
 *
 * @param copy has a path for its name if it is in files. Empty if it is missing, or has no file with content.
 */
record TablePair(Table source, Optional<Table> copy) {
    /** A copy's {@link Table#declaredTypes} are the names of the spellings of its columns. */
    Optional<Tables.Spelling> spellingOf(String columnOfCopy) {
        return copy.map(table -> table.declaredTypes().get(columnOfCopy)).map(Tables.Spelling::valueOf);
    }

    String pack() {
        return Table.encode(Stream.concat(Stream.of(source), copy.stream()).toList());
    }

    static TablePair unpack(String text) {
        List<Table> tables = Table.decode(text);
        return new TablePair(tables.get(0), tables.stream().skip(1).findFirst());
    }

    /** The copy's name for each of the source's columns that it has. Names match as they do when a table is written. */
    Map<String, String> columns() {
        List<String> ofSource = source.schema().names();
        List<String> ofCopy = copy.orElse(source).schema().names();
        RowType<?> row = RowType.of(source.schema().rowClass());
        Map<Integer, String> similar = new HashMap<>();
        ofCopy.forEach(name -> similar.putIfAbsent(row.fieldOf(name), name));
        Map<String, String> columns = new LinkedHashMap<>();
        for (int i = 0; i < ofSource.size(); i++) {
            String name = ofSource.get(i);
            if (similar.containsKey(i)) {
                columns.put(name, ofCopy.contains(name) ? name : similar.get(i));
            }
        }
        return columns;
    }

    List<String> missingColumns() {
        return source.schema().names().stream()
                .filter(Predicate.not(columns()::containsKey))
                .toList();
    }

    /** The source's primary key or else the copy's, in the source's names. Empty unless both tables have its columns. */
    List<String> key() {
        Map<String, String> columns = columns();
        if (!source.key().isEmpty()) {
            return columns.keySet().containsAll(source.key()) ? source.key() : List.of();
        }
        List<String> ofCopy = copy.orElse(source).key();
        List<String> key = columns.keySet().stream()
                .filter(name -> ofCopy.contains(columns.get(name)))
                .toList();
        return key.size() == ofCopy.size() ? key : List.of();
    }
}
