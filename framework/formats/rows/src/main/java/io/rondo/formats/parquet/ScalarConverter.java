package io.rondo.formats.parquet;

import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ScalarType;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.parquet.column.Dictionary;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.io.api.PrimitiveConverter;
import org.apache.parquet.schema.PrimitiveType;

/**
 * Converts the values of a column to a Java type. An entry of a dictionary is converted once, when it is first used.
 */
final class ScalarConverter extends PrimitiveConverter {
    private final PrimitiveType column;
    private final UnaryOperator<Object> logical;
    private final ScalarType type;
    private final String path;
    private final Consumer<Object> target;
    private Dictionary dictionary;
    private Object[] entries;

    ScalarConverter(PrimitiveType column, ScalarType type, String path, Consumer<Object> target) {
        this.column = column;
        this.logical = LogicalValues.of(column);
        this.type = type;
        this.path = path;
        this.target = target;
    }

    private Object convert(Object stored) {
        try {
            return type.convert(logical.apply(stored));
        } catch (BadValue e) {
            throw e.in(path);
        }
    }

    /** Arrays can be changed, so rows must not share them. */
    @Override
    public boolean hasDictionarySupport() {
        return column.getPrimitiveTypeName().javaType == Binary.class && type.kind() != ScalarType.Kind.BYTES;
    }

    @Override
    public void setDictionary(Dictionary next) {
        dictionary = next;
        entries = new Object[next.getMaxId() + 1];
    }

    @Override
    public void addValueFromDictionary(int id) {
        if (entries[id] == null) {
            entries[id] = convert(dictionary.decodeToBinary(id));
        }
        target.accept(entries[id]);
    }

    @Override
    public void addBinary(Binary value) {
        target.accept(convert(value));
    }

    @Override
    public void addBoolean(boolean value) {
        target.accept(convert(value));
    }

    @Override
    public void addDouble(double value) {
        target.accept(convert(value));
    }

    @Override
    public void addFloat(float value) {
        target.accept(convert(value));
    }

    @Override
    public void addInt(int value) {
        target.accept(convert(value));
    }

    @Override
    public void addLong(long value) {
        target.accept(convert(value));
    }
}
