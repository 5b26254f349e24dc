package io.rondo.iceberg;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.Sink;
import io.rondo.api.io.Source;
import io.rondo.formats.row.RowType;
import io.rondo.formats.shape.Shape;
import io.rondo.formats.table.Location;
import io.rondo.formats.table.Row;
import io.rondo.formats.table.Schema;
import io.rondo.formats.table.Shapes;
import io.rondo.formats.table.Table;
import io.rondo.formats.table.Tables;
import io.rondo.iceberg.catalog.CatalogAddress;
import io.rondo.iceberg.catalog.OpenCatalog;
import io.rondo.iceberg.catalog.TableAddress;
import io.rondo.iceberg.write.Evolution;
import io.rondo.iceberg.write.SchemaChanges;
import io.rondo.iceberg.write.TableTarget;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.NoSuchNamespaceException;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;

record IcebergTables(CatalogAddress catalog, List<String> namespace) implements Tables {
    public static final class Opener implements Location.Opener {
        @Override
        public Optional<Tables> open(Location.Parts location) {
            if (!location.address().startsWith(Location.ICEBERG)) {
                return Optional.empty();
            }
            String uri = location.address().substring(Location.ICEBERG.length());
            // Only a new table needs the warehouse, which is among the properties.
            Iceberg lake = uri.startsWith(Location.JDBC)
                    ? Iceberg.jdbc(uri, ".").password(location.password())
                    : Iceberg.rest(uri).secret("token", location.password());
            for (var property : location.properties().entrySet()) {
                lake = property.getKey().equals("name")
                        ? lake.name(property.getValue())
                        : lake.property(property.getKey(), property.getValue());
            }
            for (var secret : location.secrets().entrySet()) {
                lake = lake.secret(secret.getKey(), secret.getValue());
            }
            return Optional.of(lake.tables(location.schema().orElseThrow()));
        }
    }

    @Override
    public List<String> names() throws Exception {
        if (!OpenCatalog.exists(catalog)) {
            return List.of();
        }
        try (OpenCatalog open = OpenCatalog.toRead(catalog)) {
            try {
                return open.catalog().listTables(Namespace.of(namespace.toArray(String[]::new))).stream()
                        .map(TableIdentifier::name)
                        .sorted()
                        .toList();
            } catch (NoSuchNamespaceException e) {
                return List.of();
            } catch (RuntimeException e) {
                throw open.worded(e);
            }
        }
    }

    @Override
    public List<Table> describe(List<String> names) throws Exception {
        try (OpenCatalog open = OpenCatalog.toRead(catalog)) {
            List<Table> tables = new ArrayList<>();
            for (String name : names) {
                var schema = open.load(address(name)).schema();
                Schema columns = Shapes.schemaOf(members(schema.asStruct()));
                List<String> key = columns.names().stream()
                        .filter(schema.identifierFieldNames()::contains)
                        .toList();
                tables.add(new Table(
                        name, columns, key.size() == schema.identifierFieldIds().size() ? key : List.of()));
            }
            return tables;
        }
    }

    private static List<Shape.Member> members(Types.StructType struct) {
        return struct.fields().stream()
                .map(field -> new Shape.Member(field.name(), shape(field.type(), field.name())))
                .toList();
    }

    private static Shape shape(Type type, String column) {
        if (type instanceof Types.StructType struct) {
            return new Shape.Struct(members(struct));
        } else if (type instanceof Types.ListType list) {
            return new Shape.ListOf(shape(list.elementType(), column));
        } else if (type instanceof Types.MapType map && shape(map.keyType(), column) instanceof Shape.Scalar key) {
            return new Shape.MapOf(key, shape(map.valueType(), column));
        } else if (type instanceof Types.DecimalType decimal) {
            return new Shape.Scalar(BigDecimal.class, "", decimal.precision(), decimal.scale());
        }
        return new Shape.Scalar(
                switch (type.typeId()) {
                    case BOOLEAN -> Boolean.class;
                    case INTEGER -> Integer.class;
                    case LONG -> Long.class;
                    case FLOAT -> Float.class;
                    case DOUBLE -> Double.class;
                    case STRING -> String.class;
                    case UUID -> UUID.class;
                    case FIXED, BINARY -> byte[].class;
                    case DATE -> LocalDate.class;
                    case TIME -> LocalTime.class;
                    case TIMESTAMP ->
                        ((Types.TimestampType) type).shouldAdjustToUTC() ? Instant.class : LocalDateTime.class;
                    case TIMESTAMP_NANO ->
                        ((Types.TimestampNanoType) type).shouldAdjustToUTC() ? Instant.class : LocalDateTime.class;
                    default ->
                        throw new IllegalPlan("The column " + column + " has the type " + type
                                + ", which no row can hold. A program with a record can read the others.");
                });
    }

    private TableAddress address(String name) {
        return new TableAddress(
                catalog, Stream.concat(namespace.stream(), Stream.of(name)).toList());
    }

    private IcebergTable named(Table table) {
        return new IcebergTable(address(table.name()));
    }

    @Override
    public Source<Long, Row, ?> read(Table table) {
        return named(table).read(table.schema().rowClass());
    }

    @Override
    public Source<Long, Row, ?> readNew(Table table, Optional<String> rising, String position) {
        return named(table).scan().incremental(position).read(table.schema().rowClass());
    }

    @Override
    public Sink<Object, Row> append(Table table) {
        return named(table).append(table.schema().rowClass()).creatingTable().addingColumns();
    }

    @Override
    public Sink<Object, Row> replace(Table table) {
        return named(table).overwrite(table.schema().rowClass()).mirroring();
    }

    /** The caller gives each column that is to stay the table's own type. */
    @Override
    public Sink<Object, Row> replaceKeepingTypes(Table table, Set<String> retyped) {
        return new IcebergSink<>(named(table)
                .overwrite(table.schema().rowClass())
                .mirroring()
                .target()
                .keepingRequired());
    }

    @Override
    public Sink<Object, Row> replaceRows(Table table) {
        return named(table).overwrite(table.schema().rowClass()).creatingTable();
    }

    @Override
    public List<String> filledWithoutDefault(String table, List<String> columns) throws Exception {
        try (OpenCatalog open = OpenCatalog.toRead(catalog)) {
            var found = open.load(address(table));
            List<String> filled = new ArrayList<>();
            for (var column : found.schema().columns()) {
                if (columns.contains(column.name())
                        && column.writeDefault() == null
                        && mayHaveValue(found, column.name())) {
                    filled.add(column.name());
                }
            }
            return filled;
        }
    }

    /** The statistics of its files tell that. A file that has them for other columns only was written without this one. */
    private static boolean mayHaveValue(org.apache.iceberg.Table table, String column) throws IOException {
        var field = table.schema().findField(column);
        boolean counted = field.type().isPrimitiveType()
                && field.fieldId() <= TableProperties.METRICS_MAX_INFERRED_COLUMN_DEFAULTS_DEFAULT;
        try (var tasks = table.newScan()
                .includeColumnStats()
                .filter(Expressions.notNull(column))
                .planFiles()) {
            for (var task : tasks) {
                Map<Integer, Long> counts = task.file().valueCounts();
                if (!counted || counts == null || counts.isEmpty() || counts.containsKey(field.fieldId())) {
                    return true;
                }
            }
            return false;
        }
    }

    @Override
    public List<Changes> changesBy(List<Sink<Object, Row>> sinks) throws Exception {
        try (OpenCatalog open = OpenCatalog.toRead(catalog)) {
            List<Changes> all = new ArrayList<>();
            for (Sink<Object, Row> sink : sinks) {
                TableTarget target = ((IcebergSink<?>) sink).target();
                all.add(new Changes(SchemaChanges.of(target, open.load(target.address())), List.of()));
            }
            return all;
        }
    }

    @Override
    public Sink<Object, Row> upsert(Table table, Optional<String> mark) {
        IcebergSink<Row> sink = named(table)
                .upsert(
                        table.schema().rowClass(),
                        table.key().get(0),
                        table.key().stream().skip(1).toArray(String[]::new))
                .mirroring();
        return mark.map(sink::deletingMarked).orElse(sink);
    }

    @Override
    public List<String> columnsToRewrite(Table table, boolean alsoWidened) throws Exception {
        try (OpenCatalog open = OpenCatalog.toRead(catalog)) {
            return Evolution.retyped(
                    RowType.of(table.schema().rowClass()),
                    open.load(address(table.name())).schema(),
                    alsoWidened);
        }
    }

    @Override
    public String toString() {
        return "Iceberg namespace " + String.join(".", namespace) + " of " + catalog;
    }
}
