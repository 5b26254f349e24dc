package io.rondo.base.wire;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates the serializers of a type and of all types that are reachable from it. */
final class Serializers {
    private static final Map<Class<?>, FieldSerializer> SCALARS = Map.of(
            int.class, ScalarSerializer.INT,
            Integer.class, ScalarSerializer.INT,
            long.class, ScalarSerializer.LONG,
            Long.class, ScalarSerializer.LONG,
            boolean.class, ScalarSerializer.BOOLEAN,
            Boolean.class, ScalarSerializer.BOOLEAN,
            double.class, ScalarSerializer.DOUBLE,
            Double.class, ScalarSerializer.DOUBLE,
            String.class, ScalarSerializer.STRING,
            byte[].class, ScalarSerializer.BYTES);
    private static final Map<Class<?>, Object> ZEROS =
            Map.of(int.class, 0, long.class, 0L, boolean.class, false, double.class, 0.0);

    private final Map<Class<?>, MessageSerializer> messages = new HashMap<>();

    private int newest = SinceLevels.FIRST;

    /** Returns the highest level that a message of these types can need. */
    int newest() {
        return newest;
    }

    MessageSerializer messageOf(Class<?> type) {
        MessageSerializer known = messages.get(type);
        if (known != null) {
            return known;
        }
        if (type.isRecord()) {
            return recordOf(type);
        }
        if (type.isSealed()) {
            UnionSerializer serializer = new UnionSerializer(type.getSimpleName(), type.getPermittedSubclasses());
            messages.put(type, serializer);
            serializer.alternatives(Arrays.stream(type.getPermittedSubclasses())
                    .map(this::messageOf)
                    .toArray(MessageSerializer[]::new));
            return serializer;
        }
        throw new WireException(type.getName() + " is neither a record nor a sealed interface of records");
    }

    private RecordSerializer recordOf(Class<?> type) {
        RecordComponent[] parts = type.getRecordComponents();
        RecordSerializer serializer = withoutComponents(type);
        messages.put(type, serializer);
        newest = Math.max(newest, SinceLevels.of(type));
        ComponentSerializer[] components = new ComponentSerializer[parts.length];
        for (int i = 0; i < parts.length; i++) {
            try {
                components[i] = parts[i].isAnnotationPresent(Unsigned.class)
                        ? new ComponentSerializer.Single(ScalarSerializer.UNSIGNED, 0)
                        : component(parts[i].getGenericType());
            } catch (WireException e) {
                throw new WireException(type.getSimpleName() + "." + parts[i].getName() + ": " + e.getMessage(), e);
            }
        }
        serializer.components(components);
        return serializer;
    }

    private static RecordSerializer withoutComponents(Class<?> type) {
        RecordComponent[] parts = type.getRecordComponents();
        Class<?>[] types = Arrays.stream(parts).map(RecordComponent::getType).toArray(Class<?>[]::new);
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            Method[] accessors = new Method[parts.length];
            for (int i = 0; i < parts.length; i++) {
                if (SinceLevels.of(type.getDeclaredField(parts[i].getName())) != SinceLevels.FIRST) {
                    throw new WireException(type.getSimpleName() + "." + parts[i].getName()
                            + " has @Since, but an older version would skip the component; add a new record instead");
                }
                accessors[i] = parts[i].getAccessor();
                accessors[i].setAccessible(true);
            }
            return new RecordSerializer(type.getSimpleName(), constructor, accessors);
        } catch (ReflectiveOperationException e) {
            throw new WireException(type.getName() + " has no canonical constructor", e);
        }
    }

    private ComponentSerializer component(Type type) {
        if (type instanceof ParameterizedType generic) {
            Type first = generic.getActualTypeArguments()[0];
            if (generic.getRawType() == List.class) {
                return new ComponentSerializer.Repeated(field(first));
            }
            if (generic.getRawType() == Optional.class) {
                return new ComponentSerializer.OptionalValue(field(first));
            }
            if (generic.getRawType() == Map.class) {
                return new ComponentSerializer.Entries(entry(first, generic.getActualTypeArguments()[1]));
            }
        }
        FieldSerializer serializer = field(type);
        return new ComponentSerializer.Single(serializer, ZEROS.get(type));
    }

    private RecordSerializer entry(Type key, Type value) {
        RecordSerializer serializer = withoutComponents(ComponentSerializer.Entries.Pair.class);
        serializer.components(new ComponentSerializer[] {
            new ComponentSerializer.Single(field(key), null), new ComponentSerializer.Single(field(value), null)
        });
        return serializer;
    }

    private FieldSerializer field(Type type) {
        if (!(type instanceof Class<?> plain)) {
            throw new WireException(
                    type + " cannot be encoded; only List, Map and Optional of plain types may be generic");
        }
        FieldSerializer scalar = SCALARS.get(plain);
        if (scalar != null) {
            return scalar;
        }
        if (plain.isEnum()) {
            newest = Math.max(
                    newest, Arrays.stream(SinceLevels.ofConstants(plain)).max().orElse(SinceLevels.FIRST));
            return new EnumSerializer(plain);
        }
        return messageOf(plain);
    }
}
