package io.rondo.formats.row;

import java.lang.reflect.Array;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** A List, a Set or an array. */
public record ListType(Class<?> javaClass, ColumnType element) implements ColumnType {
    /** Makes the Java value, which may keep the list. Throws {@link BadValue} for null in an array of primitives. */
    public Object create(List<Object> elements) {
        if (!javaClass.isArray()) {
            return javaClass == Set.class ? new LinkedHashSet<>(elements) : elements;
        }
        Object array = Array.newInstance(javaClass.componentType(), elements.size());
        for (int i = 0; i < elements.size(); i++) {
            if (elements.get(i) == null && !element.nullable()) {
                throw BadValue.mismatch("null", element);
            }
            Array.set(array, i, elements.get(i));
        }
        return array;
    }

    /** The elements of a value that is not null. */
    public Collection<?> elements(Object value) {
        return value instanceof Collection<?> collection
                ? collection
                : IntStream.range(0, Array.getLength(value))
                        .mapToObj(i -> Array.get(value, i))
                        .toList();
    }

    @Override
    public String toString() {
        return "a list of " + element;
    }
}
