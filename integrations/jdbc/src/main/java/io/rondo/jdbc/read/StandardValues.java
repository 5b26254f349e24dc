package io.rondo.jdbc.read;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.executed.connector.Connectors;
import io.rondo.formats.row.ScalarType;
import java.nio.ByteBuffer;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.regex.Pattern;

/** The values of a database without a dialect of its own. An array comes as JSON. */
class StandardValues extends RawValues {
    private static final Pattern NESTED = Pattern.compile("(?s)(ROW|MAP)\\(.*");
    private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");

    static boolean isUuid(String typeName) {
        return typeName.equalsIgnoreCase("uuid") || typeName.equalsIgnoreCase("uniqueidentifier");
    }

    @Override
    protected Object fetch(SourceColumn column, ResultSet row, int index) throws SQLException {
        if (isUuid(column.typeName())) {
            String text = row.getString(index);
            return text == null ? null : text.toLowerCase(Locale.ROOT);
        } else if (column.jdbcType() == Types.ARRAY) {
            Array array = row.getArray(index);
            return array == null ? null : json(array, column);
        } else if (column.jdbcType() == Types.STRUCT
                || NESTED.matcher(column.typeName()).matches()) {
            throw unreadable(column);
        }
        return super.fetch(column, row, index);
    }

    /** Drivers shift the times in an array by the JVM's zone, and print a structure without quotes. */
    private static String json(Object value, SourceColumn column) throws SQLException {
        if (value instanceof Array array) {
            return json(array.getArray(), column);
        } else if (value instanceof Object[] elements) {
            StringJoiner all = new StringJoiner(",", "[", "]");
            for (Object element : elements) {
                all.add(json(element, column));
            }
            return all.toString();
        } else if (value == null
                || value instanceof Boolean
                || (value instanceof Number && !NOT_FINITE.contains(value.toString()))) {
            return String.valueOf(value);
        } else if (value instanceof String
                || value instanceof Number
                || value instanceof UUID
                || value instanceof byte[]) {
            return Connectors.jsonString(ScalarType.format(value));
        }
        throw unreadable(column);
    }

    private static IllegalPlan unreadable(SourceColumn column) {
        return new IllegalPlan("The driver does not give the values of " + column.name() + " (" + column.typeName()
                + ") as they are. Read a view that converts them to text or JSON.");
    }

    /** A time is passed on as such, so that a component which must lose nothing sees its nanoseconds. */
    @Override
    protected Object ofText(SourceColumn column, String text, String typeName, ScalarType wanted) {
        if (wanted.kind() == ScalarType.Kind.BYTES && isUuid(typeName)) {
            UUID id = UUID.fromString(text);
            return ByteBuffer.allocate(2 * Long.BYTES)
                    .putLong(id.getMostSignificantBits())
                    .putLong(id.getLeastSignificantBits())
                    .array();
        } else if (!column.isTime() || !wanted.isLossless() || wanted.kind() == ScalarType.Kind.STRING) {
            return super.ofText(column, text, typeName, wanted);
        }
        return switch (column.jdbcType()) {
            case Types.DATE -> LocalDate.parse(text);
            case Types.TIME -> LocalTime.parse(text);
            case Types.TIMESTAMP -> LocalDateTime.parse(text);
            default -> OffsetDateTime.parse(text).toInstant();
        };
    }

    /** SQL Server's driver sends a datetime2, to which a datetime that ends in .003 is not equal. */
    @Override
    protected Clause value(SourceColumn column, String bound) {
        return column.typeName().equals("datetime")
                ? new Clause("CAST(? AS datetime)", List.of(bound))
                : super.value(column, bound);
    }
}
