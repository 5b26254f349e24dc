package io.rondo.engine.executed.table;

import io.rondo.engine.data.batch.Column;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Weighs the records that lie whole in a column, as both sides of a join do in a record of them, without encoding them. */
final class NestedWeights {
    private static final int OBJECT = 16;

    /** Empty for a class with a component whose size only its codec knows. */
    private static final ClassValue<Optional<NestedWeights>> KNOWN = new ClassValue<>() {
        @Override
        protected Optional<NestedWeights> computeValue(Class<?> type) {
            return of(type, new HashSet<>());
        }
    };

    /** That of the record itself and of its components of a fixed size. */
    private long fixed = OBJECT;

    private final List<Field> texts = new ArrayList<>();
    private final Map<Field, NestedWeights> records = new LinkedHashMap<>();

    private NestedWeights() {}

    static Optional<NestedWeights> of(Class<?> type) {
        return KNOWN.get(type);
    }

    /** @param around the classes that hold it, since a record may have a component of its own class */
    private static Optional<NestedWeights> of(Class<?> type, Set<Class<?>> around) {
        if (!type.isRecord() || !around.add(type)) {
            return Optional.empty();
        }
        NestedWeights weights = new NestedWeights();
        for (Field field : type.getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers()) && !(field.trySetAccessible() && weights.add(field, around))) {
                return Optional.empty();
            }
        }
        around.remove(type);
        return Optional.of(weights);
    }

    private boolean add(Field field, Set<Class<?>> around) {
        Class<?> type = field.getType();
        fixed += type.isPrimitive() ? Long.BYTES : Integer.BYTES;
        if (type == String.class) {
            return texts.add(field);
        } else if (Column.holdsNumbers(type)
                || type.isEnum()
                || (Temporal.class.isAssignableFrom(type) && !type.isInterface())) {
            fixed += type.isPrimitive() ? 0 : OBJECT;
            return true;
        }
        of(type, around).ifPresent(inner -> records.put(field, inner));
        return records.containsKey(field);
    }

    long weigh(Object record) {
        if (record == null) {
            return 0;
        }
        long bytes = fixed;
        try {
            for (Field text : texts) {
                bytes += Schema.weigh((String) text.get(record));
            }
            for (Map.Entry<Field, NestedWeights> inner : records.entrySet()) {
                bytes += inner.getValue().weigh(inner.getKey().get(record));
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
        return bytes;
    }
}
