package io.rondo.formats.row;

import java.util.Map;

/** A Map. JSON and Avro have its keys as text. */
public record MapType(ScalarType key, ColumnType value) implements ColumnType {
    /** The key of an entry that is written. Throws {@link BadValue} for null, which no format allows. */
    public static Object keyOf(Map.Entry<?, ?> entry) {
        if (entry.getKey() == null) {
            throw new BadValue("a map has null as a key");
        }
        return entry.getKey();
    }

    @Override
    public String toString() {
        return "a map from " + key + " to " + value;
    }
}
