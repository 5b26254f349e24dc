package io.rondo.plan.format;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/**
 * Refuses values whose text has the address of an object in it, such as {@code [I@1b6d3586} for an array: it says
 * nothing and differs in each run. An array may also be in a record, a collection, a map or an optional.
 */
public final class TextForm {
    /** Deeper parts are not looked at. A collection can contain itself. */
    private static final int MAX_DEPTH = 20;

    private enum Kind {
        /** The class has a text of its own. */
        TEXT,
        /** The text is made of those of its parts. */
        OF_PARTS,
        /** The text is the address. */
        ADDRESS
    }

    private static final ClassValue<Kind> KINDS = new ClassValue<>() {
        @Override
        protected Kind computeValue(Class<?> type) {
            Method method = toStringOf(type);
            if (type.isArray() || method.getDeclaringClass() == Object.class) {
                return Kind.ADDRESS;
            }
            if (type.isRecord()) {
                // the compiler's method is final
                return Modifier.isFinal(method.getModifiers()) && !hasPlainComponents(type) ? Kind.OF_PARTS : Kind.TEXT;
            }
            boolean container = Collection.class.isAssignableFrom(type)
                    || Map.class.isAssignableFrom(type)
                    || type == Optional.class;
            return container && method.getDeclaringClass().getName().startsWith("java.") ? Kind.OF_PARTS : Kind.TEXT;
        }
    };

    private TextForm() {}

    private static Method toStringOf(Class<?> type) {
        try {
            return type.getMethod("toString");
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e); // every class has one
        }
    }

    private static boolean hasPlainComponents(Class<?> type) {
        return Arrays.stream(type.getRecordComponents())
                .map(RecordComponent::getType)
                .allMatch(part -> part.isPrimitive()
                        || part.isEnum()
                        || part == String.class
                        || Number.class.isAssignableFrom(part));
    }

    /** @throws IllegalArgumentException if the text of the value, or of a part of it, is an address */
    public static void require(Object value) {
        require(value, 0);
    }

    private static void require(Object value, int depth) {
        if (value == null || depth > MAX_DEPTH) {
            return;
        }
        Kind kind = KINDS.get(value.getClass());
        if (kind == Kind.ADDRESS) {
            throw new IllegalArgumentException("A " + value.getClass().getTypeName()
                    + " cannot be written as text: it has no toString(), and would give another name in each run."
                    + " Write a list, a record, or text that you make of it.");
        }
        if (kind == Kind.OF_PARTS) {
            parts(value).forEach(part -> require(part, depth + 1));
        }
    }

    private static Collection<?> parts(Object value) {
        if (value instanceof Collection<?> all) {
            return all;
        }
        if (value instanceof Map<?, ?> map) {
            map.keySet().forEach(key -> require(key, 1));
            return map.values();
        }
        if (value instanceof Optional<?> optional) {
            return optional.stream().toList();
        }
        return Arrays.stream(value.getClass().getRecordComponents())
                .map(component -> component(component, value))
                .toList();
    }

    private static Object component(RecordComponent component, Object value) {
        try {
            Method accessor = component.getAccessor();
            accessor.setAccessible(true);
            return accessor.invoke(value);
        } catch (ReflectiveOperationException | RuntimeException e) {
            return null; // toString will fail in the same way, with the user's exception
        }
    }
}
