package io.rondo.engine.data.codec;

import io.rondo.base.log.Warnings;
import io.rondo.engine.data.bytecode.FieldCode;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Lock;

/**
 * The transient fields of a class, other than caches. A {@linkplain FallbackCodecs fallback codec} does not write them,
 * so a decoded object has what its constructor puts there. For one thread.
 */
public final class TransientFields {
    private static final Set<String> WRITERS = Set.of("writeObject", "writeReplace", "writeExternal");

    private final Class<?> type;
    private final List<Field> fields = new ArrayList<>();
    /** Those that the class's own code for Java's serialisation may write, so that they may be its contents. */
    private final List<Field> contents;

    private boolean noticed;

    public TransientFields(Class<?> type) {
        this(type, null);
    }

    /** Those that a class adds to a superclass which the codec writes by other means. */
    public static TransientFields below(Class<?> superclass, Class<?> type) {
        return new TransientFields(type, superclass);
    }

    private TransientFields(Class<?> type, Class<?> end) {
        this.type = type;
        for (Class<?> level = type; level != end; level = level.getSuperclass()) {
            for (Field field : level.getDeclaredFields()) {
                if ((field.getModifiers() & (Modifier.TRANSIENT | Modifier.STATIC)) == Modifier.TRANSIENT
                        && field.trySetAccessible()
                        && !FieldCode.isCache(field)) {
                    fields.add(field);
                }
            }
        }
        contents = end != null
                ? List.of()
                : fields.stream().filter(field -> isWritten(type, field)).toList();
    }

    private static boolean isWritten(Class<?> type, Field field) {
        return type != null
                && (isWritten(type.getSuperclass(), field)
                        || Arrays.stream(type.getDeclaredMethods())
                                .filter(method -> WRITERS.contains(method.getName()))
                                .anyMatch(method -> !FieldCode.ignores(method, field)));
    }

    public boolean isEmpty() {
        return fields.isEmpty();
    }

    /**
     * Refuses an object that would lose its contents, and gives one notice of any other that would lose data, which
     * no later step may need.
     *
     * @param blank an object as the decoder creates it
     */
    public void checkEncoding(Object object, Object blank) {
        for (int i = 0; i < fields.size(); i++) {
            Field field = fields.get(i);
            if (noticed && !contents.contains(field)) {
                continue;
            }
            Object value = get(field, object);
            if (isLost(field, value, get(field, blank)) && isData(value)) {
                noticed = true;
                Warnings.notice("The transient field " + field.getName() + " of " + type.getName()
                        + " loses its value when the object is serialised, as in a shuffle or a join."
                        + " Compute the value in its getter, or remove transient.");
            }
        }
    }

    /** Gives a decoded copy what it lacks of its original. It keeps its own tools, such as a parser or a lock. */
    public void complete(Object copy, Object original) {
        for (Field field : fields) {
            Object value = get(field, original);
            Object initial = get(field, copy);
            if (isLost(field, value, initial) && (initial == null || isData(value))) {
                try {
                    field.set(copy, UntypedCopies.of(value));
                } catch (IllegalAccessException e) {
                    throw new IllegalStateException(e);
                }
            }
        }
    }

    private boolean isLost(Field field, Object value, Object initial) {
        boolean lost = !Objects.deepEquals(value, initial);
        if (lost
                && contents.contains(field)
                && value != null
                && value.getClass() != Object.class
                && !(value instanceof Lock)) {
            throw new IllegalArgumentException("a " + type.getName() + " keeps its contents in the transient field "
                    + field.getName() + ", which only Java's serialisation writes");
        }
        return lost;
    }

    private static boolean isData(Object value) {
        return value != null
                && (ImmutableTypes.isImmutable(value)
                        || value instanceof Collection
                        || value instanceof Map
                        || value instanceof Record
                        || value instanceof Date
                        || value instanceof Optional
                        || value.getClass().isArray());
    }

    private static Object get(Field field, Object object) {
        try {
            return field.get(object);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
