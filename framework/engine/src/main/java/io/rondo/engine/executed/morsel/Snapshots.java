package io.rondo.engine.executed.morsel;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.bytecode.PlainRecords;
import io.rondo.engine.data.codec.Copies;
import io.rondo.engine.data.codec.ImmutableTypes;
import io.rondo.engine.data.codec.Properties;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Copies objects so exactly that no later step or format can tell the copy from the original. A codec cannot promise that:
 * the copy of a {@code HashMap} may have another order.
 */
final class Snapshots {
    /** The result for an object that has no such copy. */
    static final Object NONE = new Object();

    private static final int MAX_DEPTH = 16;

    private Snapshots() {}

    /** An immutable object is its own snapshot. */
    static Object of(Object value) {
        return of(value, MAX_DEPTH);
    }

    private static Object of(Object value, int depth) {
        if (value == null || value instanceof String || ImmutableTypes.isImmutable(value)) {
            return value;
        }
        Class<?> type = value.getClass();
        if (depth == 0) {
            return NONE;
        } else if (value instanceof ByteView) {
            return Copies.detached(value);
        } else if (type.isArray()) {
            int length = Array.getLength(value);
            Object copy = Array.newInstance(type.componentType(), length);
            System.arraycopy(value, 0, copy, 0, length);
            return copy instanceof Object[] elements && !replaceAll(elements, depth) ? NONE : copy;
        } else if (type == ArrayList.class) {
            Object[] elements = ((List<?>) value).toArray();
            return replaceAll(elements, depth) ? new ArrayList<>(Arrays.asList(elements)) : NONE;
        } else if (type.isRecord() && PlainRecords.isPlain(type)) {
            Properties record = Properties.of(type).orElseThrow();
            Object[] components = new Object[record.all().size()];
            Arrays.setAll(components, i -> record.all().get(i).of(value));
            return replaceAll(components, depth) ? record.build(components) : NONE;
        }
        return isConstantContainer(value, depth) ? value : NONE;
    }

    /** Returns false if an element has no snapshot. */
    private static boolean replaceAll(Object[] elements, int depth) {
        for (int i = 0; i < elements.length; i++) {
            Object snapshot = of(elements[i], depth - 1);
            if (snapshot == NONE) {
                return false;
            }
            elements[i] = snapshot;
        }
        return true;
    }

    /** Whether it is an {@code Optional}, or what {@code List.of} and its kin make, and holds nothing that can change. */
    private static boolean isConstantContainer(Object value, int depth) {
        if (value instanceof Optional<?> optional) {
            return areConstant(optional.stream().toList(), depth);
        } else if (!value.getClass().getName().startsWith("java.util.ImmutableCollections$")) {
            return false;
        }
        return value instanceof Map<?, ?> map
                ? areConstant(map.keySet(), depth) && areConstant(map.values(), depth)
                : value instanceof Collection<?> elements && areConstant(elements, depth);
    }

    private static boolean areConstant(Collection<?> elements, int depth) {
        for (Object element : elements) {
            if (of(element, depth - 1) != element) {
                return false;
            }
        }
        return true;
    }
}
