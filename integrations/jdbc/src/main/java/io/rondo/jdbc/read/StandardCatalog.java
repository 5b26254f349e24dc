package io.rondo.jdbc.read;

import io.rondo.formats.shape.Shape;
import java.math.BigDecimal;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The types of a database without a dialect of its own. Where JDBC's numbers for them say too little, their names decide. */
final class StandardCatalog extends Catalog {
    /** The name of an array with one dimension. */
    private static final Pattern ARRAY = Pattern.compile("([A-Z ]+?)(?:\\([\\d, ]*\\))?(?: ARRAY|\\[\\d*])");

    /** No column of PostgreSQL may declare more. */
    private static final int MAX_DIGITS = 1000;

    @Override
    protected Shape shapeOf(ResultSetMetaData columns, int index) throws SQLException {
        int type = columns.getColumnType(index);
        String name = String.valueOf(columns.getColumnTypeName(index)).toUpperCase(Locale.ROOT);
        Matcher array = ARRAY.matcher(name);
        if (StandardValues.isUuid(name)) {
            return new Shape.Scalar(UUID.class);
        } else if (type == Types.ARRAY && array.matches()) {
            return switch (array.group(1)) {
                case "BOOLEAN" -> listOf(Boolean.class);
                case "TINYINT", "SMALLINT" -> listOf(Short.class);
                case "INTEGER" -> listOf(Integer.class);
                case "BIGINT" -> listOf(Long.class);
                case "REAL", "FLOAT", "DOUBLE", "DOUBLE PRECISION" -> listOf(Double.class);
                case "DECIMAL", "NUMERIC", "DECFLOAT" -> listOf(BigDecimal.class);
                case "VARCHAR", "CHARACTER", "CHARACTER VARYING" -> listOf(String.class);
                case "UUID" -> listOf(UUID.class);
                default -> new Shape.Scalar(String.class);
            };
        } else if (type == Types.NUMERIC || type == Types.DECIMAL) {
            int precision = columns.getPrecision(index);
            if (name.equals("DECFLOAT") || precision <= 0 || precision > MAX_DIGITS || columns.getScale(index) < 0) {
                return new Shape.Scalar(BigDecimal.class);
            }
        }
        return super.shapeOf(columns, index);
    }

    private static Shape listOf(Class<?> element) {
        return new Shape.ListOf(new Shape.Scalar(element));
    }
}
