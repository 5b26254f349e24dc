package io.rondo.formats.parquet;

import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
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
    private final LongUnaryOperator rowBytes;
    private final int width;
    private Dictionary dictionary;
    private Object[] entries;

    /** @param rowBytes adds to the bytes of the row's value, and returns their sum */
    ScalarConverter(SchemaNode column, Conversion conversion, Consumer<Object> target, LongUnaryOperator rowBytes) {
        this.rowBytes = rowBytes;
        width = Math.max(1, column.width());
        this.column = column;
        this.conversion = conversion;
        this.target = target;
    }

    private void count(int bytes) {
        conversion.requireShort(0, rowBytes.applyAsLong(bytes));
    }

    private Object convert(Binary stored) {
        count(stored.length());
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
        } else {
            count(Integer.BYTES); // a further reference to the same object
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
        count(width);
        target.accept(conversion.value(0, value, null));
    }
}
