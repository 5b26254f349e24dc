package io.rondo.iceberg.write;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.recorded.Advice;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.MapType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.UpdateSchema;
import org.apache.iceberg.exceptions.ValidationException;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.apache.iceberg.util.PropertyUtil;

/** Derives the schema, the partitioning and the properties of a table from a record. */
final class NewTable {
    private static final int MAX_PRECISION = 38;
    private static final Pattern OF_TIME = Pattern.compile("(?i)(year|month|day|hour)s?\\s*\\((.+)\\)");
    private static final Pattern WITH_NUMBER =
            Pattern.compile("(?i)(bucket|truncate)\\s*\\(\\s*([1-9]\\d{0,8})\\s*,(.+)\\)");

    /** Each job makes three versions of the metadata, and each version lists all snapshots. */
    private static final Map<String, String> USUAL_PROPERTIES = Map.of(
            TableProperties.METADATA_DELETE_AFTER_COMMIT_ENABLED,
            "true",
            TableProperties.METADATA_PREVIOUS_VERSIONS_MAX,
            "10");

    private int lastId;

    private NewTable() {}

    /** Columns of primitives are required, and all others optional. A component with a default gets none. */
    static Schema schema(RowType<?> row) {
        return new Schema(new NewTable().struct(row, "").fields());
    }

    /** Adds a column for each optional component that has none, also within structs. Returns whether there is any. */
    static boolean addMissing(RowType<?> row, Schema schema, UpdateSchema update) {
        return addMissing(row, schema.asStruct(), null, schema, update);
    }

    /** @param path of the column that has this type; null for the table */
    private static boolean addMissing(ColumnType from, Type to, String path, Schema schema, UpdateSchema update) {
        if (from instanceof ListType list && to.isListType()) {
            return addMissing(list.element(), to.asListType().elementType(), path + ".element", schema, update);
        } else if (from instanceof MapType map && to.isMapType()) {
            return addMissing(map.value(), to.asMapType().valueType(), path + ".value", schema, update);
        }
        boolean added = false;
        if (from instanceof RowType<?> row && to.isStructType()) {
            List<NestedField> columns = to.asStructType().fields();
            for (int i = 0; i < row.fields().size(); i++) {
                RowType.Field field = row.fields().get(i);
                int component = i;
                List<NestedField> matches = columns.stream()
                        .filter(column -> row.fieldOf(column.name()) == component)
                        .toList();
                for (NestedField column : matches) {
                    added |= addMissing(
                            field.type(), column.type(), schema.findColumnName(column.fieldId()), schema, update);
                }
                if (matches.isEmpty() && field.optional() && !row.hasDefault(i)) {
                    update.addColumn(path, field.name(), typeOf(field.type(), field.name()));
                    added = true;
                }
            }
        }
        return added;
    }

    static Type typeOf(ColumnType type, String path) {
        return new NewTable().type(type, path);
    }

    private Types.StructType struct(RowType<?> row, String prefix) {
        List<NestedField> fields = new ArrayList<>();
        for (RowType.Field field : row.fields()) {
            if (row.hasDefault(row.fieldOf(field.name()))) {
                continue;
            }
            Type type = type(field.type(), prefix + field.name());
            fields.add(
                    field.type().nullable()
                            ? NestedField.optional(++lastId, field.name(), type)
                            : NestedField.required(++lastId, field.name(), type));
        }
        return Types.StructType.of(fields);
    }

    private Type type(ColumnType type, String path) {
        if (type instanceof RowType<?> row) {
            return struct(row, path + ".");
        } else if (type instanceof ListType list) {
            Type element = type(list.element(), path);
            return list.element().nullable()
                    ? Types.ListType.ofOptional(++lastId, element)
                    : Types.ListType.ofRequired(++lastId, element);
        } else if (type instanceof MapType map) {
            int keyId = ++lastId;
            return Types.MapType.ofOptional(keyId, ++lastId, type(map.key(), path), type(map.value(), path));
        }
        ScalarType scalar = (ScalarType) type;
        return switch (scalar.kind()) {
            case BOOLEAN -> Types.BooleanType.get();
            case BYTE, SHORT, INT -> Types.IntegerType.get();
            case LONG -> Types.LongType.get();
            case FLOAT -> Types.FloatType.get();
            case DOUBLE -> Types.DoubleType.get();
            case DECIMAL -> decimal(scalar, path);
            case STRING -> Types.StringType.get();
            case FORMATTED -> scalar.javaClass() == UUID.class ? Types.UUIDType.get() : Types.StringType.get();
            case BYTES -> Types.BinaryType.get();
            case DATE -> Types.DateType.get();
            case TIME -> Types.TimeType.get();
            case INSTANT -> Types.TimestampType.withZone();
            case LOCAL_DATE_TIME -> Types.TimestampType.withoutZone();
        };
    }

    private static Type decimal(ScalarType type, String path) {
        if (type.precision() > MAX_PRECISION) {
            var advice = new Advice("with @Decimal, or with --type in bin/copy", "with --type");
            throw advice.on(new IllegalPlan("The column " + path + " would have " + type.precision()
                    + " digits, and Iceberg allows " + MAX_PRECISION + ". Choose fewer " + advice + "."));
        }
        return Types.DecimalType.of(type.precision(), type.scale());
    }

    /** Throws {@link IllegalPlan} for properties with which the library would create no table. */
    static Map<String, String> properties(Schema schema, Map<String, String> given) {
        Map<String, String> all = new HashMap<>(USUAL_PROPERTIES);
        all.putAll(given);
        try {
            TableMetadata.newTableMetadata(schema, PartitionSpec.unpartitioned(), "nowhere", all);
            all.keySet().stream()
                    .filter(key -> key.matches("write\\..*(-bytes|-max)"))
                    .forEach(key -> PropertyUtil.propertyAsLong(all, key, 0));
        } catch (IllegalArgumentException | ValidationException e) {
            throw new IllegalPlan("A table cannot have the properties of creatingTable. " + e.getMessage() + ".", e);
        }
        return all;
    }

    /** Throws {@link IllegalPlan} unless Rondo could write such a table. */
    static int formatVersion(Map<String, String> properties) {
        String version = properties.getOrDefault(TableProperties.FORMAT_VERSION, "2");
        if (!version.matches("[123]")) {
            throw new IllegalPlan("Rondo creates tables of the format versions 1, 2 and 3, not " + version + ".");
        }
        return Integer.parseInt(version);
    }

    /** @param terms as in Spark's {@code PARTITIONED BY} */
    static PartitionSpec partitioning(Schema schema, List<String> terms) {
        PartitionSpec.Builder spec = PartitionSpec.builderFor(schema);
        try {
            terms.forEach(term -> add(spec, schema, term.strip()));
            return spec.build();
        } catch (IllegalArgumentException | ValidationException e) {
            throw new IllegalPlan(
                    "A table cannot be partitioned by " + String.join(", ", terms) + ". " + e.getMessage() + ".", e);
        }
    }

    private static void add(PartitionSpec.Builder spec, Schema schema, String term) {
        Matcher ofTime = OF_TIME.matcher(term);
        Matcher withNumber = WITH_NUMBER.matcher(term);
        if (ofTime.matches()) {
            String column = column(schema, ofTime.group(2).strip());
            switch (ofTime.group(1).toLowerCase(Locale.ROOT)) {
                case "year" -> spec.year(column);
                case "month" -> spec.month(column);
                case "day" -> spec.day(column);
                default -> spec.hour(column);
            }
        } else if (!withNumber.matches()) {
            spec.identity(column(schema, term));
        } else if (withNumber.group(1).equalsIgnoreCase("bucket")) {
            spec.bucket(column(schema, withNumber.group(3).strip()), Integer.parseInt(withNumber.group(2)));
        } else {
            spec.truncate(column(schema, withNumber.group(3).strip()), Integer.parseInt(withNumber.group(2)));
        }
    }

    /** Finds a name as a record's components are found, so that {@code soldAt} is the column {@code sold_at}. */
    private static String column(Schema schema, String name) {
        if (schema.findField(name) != null) {
            return name;
        }
        RowType<?> columns = RowType.untyped(schema.columns().stream()
                .map(column -> new RowType.Field(column.name(), column.name(), null, false))
                .toList());
        int found = columns.fieldOf(name);
        if (found < 0) {
            throw new IllegalArgumentException("There is no column " + name + ". Write COLUMN, year(COLUMN),"
                    + " month(COLUMN), day(COLUMN), hour(COLUMN), bucket(N, COLUMN) or truncate(N, COLUMN)");
        }
        return schema.columns().get(found).name();
    }
}
