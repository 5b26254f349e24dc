package io.rondo.formats.parquet.write;

import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.MapType;
import io.rondo.formats.row.RowType;
import java.util.List;

/**
 * A field of a file's schema. A record's follow from its components, and a table dictates its own.
 *
 * @param id the number by which a table's readers find it, or {@link #NO_ID}
 * @param required whether it cannot be null, which the caller must ensure
 * @param fixedBytes the length of each value of a UUID, a decimal or bytes; 0 for the usual form of the type
 * @param parts a list's element, a map's key and value, or the fields of a record
 */
public record FileField(String name, ColumnType type, int id, boolean required, int fixedBytes, List<FileField> parts) {
    public static final int NO_ID = -1;

    static List<FileField> of(RowType<?> row) {
        return row.fields().stream()
                .map(field -> of(field.name(), field.type()))
                .toList();
    }

    private static FileField of(String name, ColumnType type) {
        List<FileField> parts = List.of();
        if (type instanceof ListType list) {
            parts = List.of(of("element", list.element()));
        } else if (type instanceof MapType map) {
            parts = List.of(new FileField("key", map.key(), NO_ID, true, 0, List.of()), of("value", map.value()));
        } else if (type instanceof RowType<?> row) {
            parts = of(row);
        }
        return new FileField(name, type, NO_ID, !type.nullable(), 0, parts);
    }
}
