package io.rondo.formats.parquet;

import java.util.function.Consumer;
import org.apache.parquet.column.Dictionary;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.io.api.PrimitiveConverter;

/**
 * Converts the values that the library finds within records, lists and maps. An entry of a dictionary is converted
 * once, when it is first used.
 */
final class ScalarConverter extends PrimitiveConverter {
    private final SchemaNode column;
    private final Conversion conversion;
    private final Consumer<Object> target;
    private Dictionary dictionary;
    private Object[] entries;

    ScalarConverter(SchemaNode column, Conversion conversion, Consumer<Object> target) {
        this.column = column;
        this.conversion = conversion;
        this.target = target;
    }

    private Object convert(Binary stored) {
        return conversion.value(0, Values.span(0, stored.length()), stored.getBytesUnsafe());
    }

    @Override
    public boolean hasDictionarySupport() {
        return column.holdsBytes() && conversion.isWorthSharing();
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
        addLong(value ? 1 : 0);
    }

    @Override
    public void addDouble(double value) {
        addLong(Double.doubleToRawLongBits(value));
    }

    @Override
    public void addFloat(float value) {
        addLong(Float.floatToRawIntBits(value));
    }

    @Override
    public void addInt(int value) {
        addLong(value);
    }

    @Override
    public void addLong(long value) {
        target.accept(conversion.value(0, value, null));
    }
}
