package io.rondo.formats.json;

import io.rondo.engine.executed.connector.Connectors;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.MapType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;

/** The JSON of a list, a map or a record, as a file of JSON would have it.
 *
 * @param texts is given each text before it is quoted, and may refuse it
 */
public record NestedJson(UnaryOperator<String> texts) {
    public String of(ColumnType type, Object value) {
        if (value == null) {
            return "null";
        } else if (type instanceof ListType list) {
            StringJoiner array = new StringJoiner(",", "[", "]");
            list.elements(value).forEach(element -> array.add(of(list.element(), element)));
            return array.toString();
        } else if (type instanceof ScalarType scalar && scalar.isDocument()) {
            return texts.apply((String) value);
        } else if (type instanceof ScalarType) {
            boolean literal = value instanceof Boolean || (value instanceof Number number && isFinite(number));
            return literal ? ScalarType.format(value) : quoted(value);
        }
        StringJoiner object = new StringJoiner(",", "{", "}");
        if (type instanceof MapType map) {
            for (Map.Entry<?, ?> entry : ((Map<?, ?>) value).entrySet()) {
                object.add(quoted(MapType.keyOf(entry)) + ":" + of(map.value(), entry.getValue()));
            }
        } else if (type instanceof RowType<?> row) {
            for (int i = 0; i < row.fields().size(); i++) {
                RowType.Field field = row.fields().get(i);
                object.add(quoted(field.name()) + ":" + of(field.type(), row.get(value, i)));
            }
        }
        return object.toString();
    }

    private static boolean isFinite(Number number) {
        return !(number instanceof Double || number instanceof Float) || Double.isFinite(number.doubleValue());
    }

    private String quoted(Object value) {
        return Connectors.jsonString(texts.apply(ScalarType.format(value)));
    }
}
