package io.rondo.iceberg.write;

import io.rondo.api.IllegalPlan;
import java.util.ArrayList;
import java.util.List;
import org.apache.iceberg.Table;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types.NestedField;

/** Says in clauses what a sink will do to the columns of its table. */
public final class SchemaChanges {
    private SchemaChanges() {}

    public static List<String> of(TableTarget sink, Table table) {
        List<String> changes = new ArrayList<>();
        try {
            compare(
                    "",
                    table.schema().asStruct(),
                    sink.schemaOf(sink.grown(table)).asStruct(),
                    changes);
        } catch (IllegalPlan reportedByTheJob) {
            return List.of();
        }
        return changes;
    }

    private static void compare(String prefix, Type.NestedType before, Type.NestedType after, List<String> changes) {
        for (NestedField field : after.fields()) {
            String path = prefix + field.name();
            NestedField old = named(before, field.name());
            if (old == null) {
                changes.add("it adds " + path + " " + field.type());
                continue;
            }
            if (old.type().isNestedType() && old.type().typeId() == field.type().typeId()) {
                compare(path + ".", old.type().asNestedType(), field.type().asNestedType(), changes);
            } else if (!old.type().equals(field.type())) {
                changes.add("it turns " + path + " from " + old.type() + " into " + field.type());
            }
            if (old.isRequired() && field.isOptional()) {
                changes.add("it allows nulls in " + path);
            }
        }
        before.fields().stream()
                .filter(old -> named(after, old.name()) == null)
                .forEach(old -> changes.add("it drops " + prefix + old.name()));
    }

    /** Null if the type has no such field. */
    private static NestedField named(Type.NestedType type, String name) {
        return type.fields().stream()
                .filter(field -> field.name().equals(name))
                .findFirst()
                .orElse(null);
    }
}
