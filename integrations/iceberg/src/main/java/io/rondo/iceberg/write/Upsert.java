package io.rondo.iceberg.write;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.formats.parquet.write.FileField;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Types.NestedField;

/**
 * The components by which an upsert treats a record, as their places in it.
 *
 * @param version decides which of two rows with one key stays; may be {@link #NONE}
 * @param mark says that a row's key is to be deleted; may be {@link #NONE} or {@link #ALL}
 */
public record Upsert(List<Integer> key, int version, int mark) {
    static final int NONE = -1;
    private static final int ALL = -2;

    private static final Set<ScalarType.Kind> INEXACT = Set.of(ScalarType.Kind.FLOAT, ScalarType.Kind.DOUBLE);
    private static final Set<ScalarType.Kind> UNORDERED =
            Set.of(ScalarType.Kind.BOOLEAN, ScalarType.Kind.BYTES, ScalarType.Kind.FORMATTED);

    /** The same in the terms of a table, as the ids of columns. The key's are ascending. */
    record Columns(List<Integer> key, int version) {
        /** The key, and then the version if there is one. */
        List<NestedField> in(Schema schema) {
            List<NestedField> columns = new ArrayList<>();
            for (int id : withVersion(key, version)) {
                columns.add(schema.asStruct().field(id));
            }
            if (columns.contains(null)) {
                throw new ConnectorRefusal("A column of the upsert's key or version has been dropped from the table.");
            }
            return columns;
        }
    }

    public static Upsert by(RowType<?> row, List<String> key) {
        return new Upsert(
                key.stream()
                        .map(name -> keyField(row, field(row, name)))
                        .distinct()
                        .toList(),
                NONE,
                NONE);
    }

    /** All components are the key. */
    public static Upsert deleting(RowType<?> row) {
        return new Upsert(
                IntStream.range(0, row.fields().size())
                        .mapToObj(field -> keyField(row, field))
                        .toList(),
                NONE,
                ALL);
    }

    private static int keyField(RowType<?> row, int field) {
        if (!(row.fields().get(field).type() instanceof ScalarType scalar) || INEXACT.contains(scalar.kind())) {
            throw new IllegalPlan("The component " + row.fields().get(field).component() + " of " + row + " cannot be"
                    + " part of a key. Choose one that is neither nested nor a float or double.");
        }
        return field;
    }

    public Upsert keepingNewer(RowType<?> row, String component) {
        int field = field(row, component);
        if (key.contains(field)
                || !(row.fields().get(field).type() instanceof ScalarType scalar)
                || INEXACT.contains(scalar.kind())
                || UNORDERED.contains(scalar.kind())) {
            throw new IllegalPlan("The component " + component + " cannot be a version. Name a whole number, a decimal,"
                    + " a date, a time or a text that is not part of the key.");
        }
        return new Upsert(key, field, mark);
    }

    public Upsert deletingMarked(RowType<?> row, String component) {
        int field = field(row, component);
        if (key.contains(field) || row.classOf(field) != Boolean.class) {
            throw new IllegalPlan(
                    "The component " + component + " cannot mark rows. Name a boolean that is not part of the key.");
        }
        return new Upsert(key, version, field);
    }

    private static int field(RowType<?> row, String name) {
        List<String> components =
                row.fields().stream().map(RowType.Field::component).toList();
        int field = components.contains(name) ? components.indexOf(name) : row.fieldOf(name);
        if (field < 0) {
            throw new IllegalPlan("The upsert names " + name + ", which " + row + " does not have. Choose among "
                    + String.join(", ", components) + ".");
        }
        return field;
    }

    public boolean onlyDeletes() {
        return mark == ALL;
    }

    /** The same record, whose mark has a default, and so needs no column. */
    RowType<?> written(RowType<?> row) {
        return mark < 0 ? row : row.withDefaults(Map.of(row.fields().get(mark).name(), "false"));
    }

    private static List<Integer> withVersion(List<Integer> key, int version) {
        return version == NONE
                ? key
                : Stream.concat(key.stream(), Stream.of(version)).toList();
    }

    /** What is written of a marked row: its key, and then its version. */
    ColumnMapping marked(RowType<?> row, Schema schema) {
        return ColumnMapping.ofSome(written(row), schema, withVersion(key, version));
    }

    Columns columns(RowType<?> row, Schema schema) {
        List<Integer> ids =
                marked(row, schema).field().parts().stream().map(FileField::id).toList();
        return new Columns(
                ids.stream().limit(key.size()).sorted().toList(), version == NONE ? NONE : ids.get(key.size()));
    }

    /** Throws {@link BadValue} if the record's key or version is null. */
    void requireKey(RowType<?> row, Object record) {
        for (int field : key) {
            if (row.get(record, field) == null) {
                throw new BadValue("it has a null in its key. Filter such rows out, or give them a key")
                        .in(row.fields().get(field).name());
            }
        }
        if (version != NONE && row.get(record, version) == null) {
            throw new BadValue("its version is null. Filter such rows out, or give them a version")
                    .in(row.fields().get(version).name());
        }
    }

    boolean isMarked(RowType<?> row, Object record) {
        return mark == ALL || (mark != NONE && Objects.equals(row.get(record, mark), true));
    }
}
