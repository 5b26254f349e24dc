package io.rondo.formats.row;

/** The Java type of a column, or of the elements of one. */
public sealed interface ColumnType permits ScalarType, ListType, MapType, RowType {
    /** Whether a value may be null, which all but primitives may. */
    default boolean nullable() {
        return true;
    }
}
