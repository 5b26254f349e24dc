package io.rondo.formats.parquet.write;

import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.MapType;
import io.rondo.formats.row.RowType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Takes the values of a type apart into the columns of its leaves. Each entry of a column has two levels. Its definition
 * level counts the optional and repeated parts of the column's path that are present. Its repetition level is the depth
 * of the list or map in which it begins another element, and 0 at the start of a row.
 */
final class Shredder {
    private final ColumnType type;
    /** The repetition level of all elements but the first, if this is a list or a map. */
    private final int depth;
    /** What a value that is not null adds to the definition level. */
    private final int presence;

    private final List<Shredder> parts = new ArrayList<>();
    /** Null unless the type is a scalar. */
    final ChunkWriter column;

    /**
     * @param columns gives the columns in the order of the {@link Schema}
     * @param lists the number of lists and maps around the type
     */
    Shredder(FileField field, Iterator<ChunkWriter> columns, int lists) {
        this.type = field.type();
        this.presence = field.required() ? 0 : 1;
        this.depth = lists + 1;
        for (FileField part : field.parts()) {
            parts.add(new Shredder(part, columns, type instanceof RowType ? lists : depth));
        }
        this.column = parts.isEmpty() ? columns.next() : null;
    }

    /** @param definition the level of what is around the value */
    void add(Object value, int repetition, int definition) {
        if (value == null) {
            addNull(repetition, definition);
        } else if (column != null) {
            column.add(value, repetition);
        } else if (type instanceof RowType<?> row) {
            addFields(row, value, repetition, definition + presence);
        } else {
            addElements(
                    type instanceof ListType list ? list.elements(value) : ((Map<?, ?>) value).entrySet(),
                    repetition,
                    definition + presence);
        }
    }

    private void addFields(RowType<?> row, Object record, int repetition, int definition) {
        for (int i = 0; i < parts.size(); i++) {
            try {
                parts.get(i)
                        .add(
                                record instanceof Object[] values ? values[i] : row.get(record, i),
                                repetition,
                                definition);
            } catch (BadValue e) {
                throw e.in(row.fields().get(i).name());
            }
        }
    }

    private void addElements(Collection<?> elements, int firstRepetition, int definition) {
        if (elements.isEmpty()) {
            addNull(firstRepetition, definition);
        }
        int repetition = firstRepetition;
        for (Object element : elements) {
            if (type instanceof MapType) {
                Map.Entry<?, ?> entry = (Map.Entry<?, ?>) element;
                parts.get(0).add(MapType.keyOf(entry), repetition, definition + 1);
                parts.get(1).add(entry.getValue(), repetition, definition + 1);
            } else {
                parts.get(0).add(element, repetition, definition + 1);
            }
            repetition = depth;
        }
    }

    private void addNull(int repetition, int definition) {
        if (column != null) {
            column.addNull(repetition, definition);
        }
        for (Shredder part : parts) {
            part.addNull(repetition, definition);
        }
    }
}
