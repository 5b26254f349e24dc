package io.rondo.iceberg.write;

import io.rondo.api.IllegalPlan;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.MapType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.iceberg.read.StoredScalars;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.UpdateSchema;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;

/**
 * Gives a mirror the columns of its record, in two steps. Before the first task, columns are added, widened and made
 * optional, which loses nothing. The job's own commit drops the others. A type that Iceberg cannot promote gets a
 * successor: a new column, which takes the old one's name in that commit.
 */
public final class Evolution {
    /** Begins the name of a successor, which goes on with the id of the column that it replaces. */
    private static final String SUCCESSOR = "_rondo_replaces_";

    private final RowType<?> row;
    private final Schema schema;
    private final boolean relaxes;

    /** By component; null if it has none. */
    private final List<NestedField> columns = new ArrayList<>();

    /** @param row its components with a default need no column */
    Evolution(RowType<?> row, Schema schema) {
        this(row, schema, true);
    }

    /** @param relaxes whether a column becomes optional if its component may be null */
    Evolution(RowType<?> row, Schema schema, boolean relaxes) {
        this.relaxes = relaxes;
        this.row = row;
        this.schema = schema;
        for (int i = 0; i < row.fields().size(); i++) {
            columns.add(columnOf(row, i, schema.asStruct()));
        }
    }

    /**
     * The names of the columns that need a successor.
     *
     * @param alsoPromoted whether to include an int or a float that is promoted. Old files keep its narrow bounds, on which
     *     PyIceberg's filters fail.
     */
    public static List<String> retyped(RowType<?> row, Schema schema, boolean alsoPromoted) {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < row.fields().size(); i++) {
            ColumnType type = row.fields().get(i).type();
            NestedField column = columnOf(row, i, schema.asStruct());
            if (column != null
                    && (!fits(type, column.type()) || (alsoPromoted && getsWiderBounds(type, column.type())))) {
                names.add(column.name());
            }
        }
        return names;
    }

    private static boolean getsWiderBounds(ColumnType from, Type to) {
        return from instanceof ScalarType scalar && !holds(scalar, to) && !(to instanceof Types.DecimalType);
    }

    private static NestedField columnOf(RowType<?> row, int component, Types.StructType struct) {
        NestedField exact = struct.field(row.fields().get(component).name());
        return exact != null
                ? exact
                : struct.fields().stream()
                        .filter(column -> row.fieldOf(column.name()) == component)
                        .findFirst()
                        .orElse(null);
    }

    boolean lacks(int component) {
        return columns.get(component) == null && !row.hasDefault(component);
    }

    /**
     * Takes the first step.
     *
     * @param key the components that are never null, and by which old rows are found
     * @param replacesAll whether no old row stays
     */
    void widen(UpdateSchema update, List<Integer> key, boolean replacesAll) {
        for (int i = 0; i < columns.size(); i++) {
            RowType.Field field = row.fields().get(i);
            NestedField column = columns.get(i);
            if (lacks(i)) {
                requireThat(!key.contains(i), "The table has no column " + field.name() + " for the upsert's key.");
                update.addColumn(null, field.name(), NewTable.typeOf(field.type(), field.name()));
            } else if (column != null && fits(field.type(), column.type())) {
                widen(update, field.type(), column, key.contains(i));
            } else if (column != null) {
                Type type = NewTable.typeOf(field.type(), field.name());
                requireThat(
                        replacesAll,
                        "Iceberg cannot change the column " + column.name() + " from " + column.type() + " to " + type
                                + ".");
                NestedField left = successorOf(column); // by a job that has failed
                if (left != null && fits(field.type(), left.type())) {
                    widen(update, field.type(), left, false);
                } else {
                    if (left != null) {
                        update.deleteColumn(left.name());
                    }
                    update.addColumn(null, SUCCESSOR + column.fieldId(), type);
                }
            }
        }
        dropped().stream().filter(NestedField::isRequired).forEach(column -> update.makeColumnOptional(column.name()));
    }

    /** An overwrite that has failed may have added the key's column, in which the old rows have no value. */
    void requireKeyIn(OldValues rows, List<Integer> key) {
        for (int component : key) {
            NestedField column = columns.get(component);
            requireThat(
                    column == null || !rows.lack(column),
                    "The table's rows have no " + row.fields().get(component).name() + " for the upsert's key.");
        }
    }

    private static void requireThat(boolean possible, String otherwise) {
        if (!possible) {
            throw new IllegalPlan(
                    otherwise
                            + " Overwrite the table once with all rows of its source. For bin/copy, give --overwrite in place of --incremental and the options of a mirror.");
        }
    }

    private void widen(UpdateSchema update, ColumnType from, NestedField column, boolean inKey) {
        String path = schema.findColumnName(column.fieldId());
        if (column.isRequired()
                && relaxes
                && from.nullable()
                && !inKey
                && !schema.identifierFieldIds().contains(column.fieldId())) {
            update.makeColumnOptional(path);
        }
        if (from instanceof ListType list) {
            widen(update, list.element(), column.type().asListType().fields().get(0), false);
        } else if (from instanceof MapType map) {
            widen(update, map.value(), column.type().asMapType().fields().get(1), false);
        } else if (from instanceof RowType<?> struct) {
            for (int i = 0; i < struct.fields().size(); i++) {
                RowType.Field field = struct.fields().get(i);
                NestedField member = columnOf(struct, i, column.type().asStructType());
                if (member == null) {
                    update.addColumn(path, field.name(), NewTable.typeOf(field.type(), field.name()));
                } else {
                    widen(update, field.type(), member, false);
                }
            }
        } else if (!holds((ScalarType) from, column.type())) {
            update.updateColumn(path, NewTable.typeOf(from, path).asPrimitiveType());
        }
    }

    /** Whether a column has the type, or can be widened to it. */
    private static boolean fits(ColumnType from, Type to) {
        if (from instanceof ListType list) {
            return to.isListType() && fits(list.element(), to.asListType().elementType());
        } else if (from instanceof MapType map) {
            return to.isMapType()
                    && holds(map.key(), to.asMapType().keyType())
                    && fits(map.value(), to.asMapType().valueType());
        } else if (from instanceof RowType<?> struct) {
            return to.isStructType()
                    && to.asStructType().fields().stream().allMatch(member -> {
                        int component = struct.fieldOf(member.name());
                        return component >= 0
                                && fits(struct.fields().get(component).type(), member.type());
                    });
        }
        return holds((ScalarType) from, to)
                || TypeUtil.isPromotionAllowed(
                        to, NewTable.typeOf(from, "of the type " + from).asPrimitiveType());
    }

    /** A decimal without declared digits is checked value by value. */
    private static boolean holds(ScalarType from, Type to) {
        if (from.kind() == ScalarType.Kind.DECIMAL
                && from.hasDeclaredDigits()
                && to instanceof Types.DecimalType decimal) {
            return decimal.scale() >= from.scale()
                    && decimal.precision() - decimal.scale() >= from.precision() - from.scale();
        }
        return StoredScalars.of(to)
                .flatMap(stored -> StoredScalars.conversion(from, stored))
                .isPresent();
    }

    private NestedField successorOf(NestedField column) {
        return schema.asStruct().field(SUCCESSOR + column.fieldId());
    }

    /** The columns that the job writes, under the names that they will have. */
    Schema written() {
        List<NestedField> written = new ArrayList<>();
        for (NestedField column : schema.columns()) {
            int component = columns.indexOf(column);
            if (component >= 0 && fits(row.fields().get(component).type(), column.type())) {
                written.add(column);
            } else if (component >= 0 && successorOf(column) != null) {
                written.add(NestedField.from(successorOf(column))
                        .withName(column.name())
                        .build());
            }
        }
        return new Schema(written);
    }

    List<NestedField> dropped() {
        Schema written = written();
        return schema.columns().stream()
                .filter(column -> written.findField(column.fieldId()) == null)
                .toList();
    }

    /** Takes the second step. It needs no record, since another version of the program may finish the job. */
    static void drop(Transaction change, List<Integer> ids) {
        Types.StructType present = change.table().schema().asStruct();
        List<NestedField> old =
                ids.stream().map(present::field).filter(Objects::nonNull).toList();
        if (old.isEmpty()) {
            return;
        }
        UpdateSchema update = change.updateSchema();
        old.forEach(column -> update.deleteColumn(column.name()));
        update.commit();
        for (NestedField column : old) {
            NestedField successor = present.field(SUCCESSOR + column.fieldId());
            if (successor != null && !old.contains(successor)) {
                change.updateSchema()
                        .renameColumn(successor.name(), column.name())
                        .commit();
            }
        }
    }
}
