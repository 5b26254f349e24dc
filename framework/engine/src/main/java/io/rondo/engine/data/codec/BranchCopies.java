package io.rondo.engine.data.codec;

import io.rondo.api.codec.ByteView;
import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import io.rondo.engine.data.bytecode.ByClass;
import io.rondo.engine.data.bytecode.FieldCode;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Copies a value for one of several consumers, if its declared type has no codec. The class of each object decides how.
 * An object that shows no way to change it stays shared. So does a mutable one that cannot be copied, but the job fails if
 * the consumer {@linkplain #requireUnchanged changes it}. For one thread.
 */
public final class BranchCopies implements UnaryOperator<Object> {
    private static final Pattern MUTATOR = Pattern.compile("(set|add|put|remove|append|clear)([A-Z].*)?");
    private static final Set<Class<?>> READ_ONLY_LISTS = Set.copyOf(List.of(
            List.of().getClass(),
            List.of(1).getClass(),
            Collections.singletonList(1).getClass(),
            Collections.unmodifiableList(new ArrayList<>()).getClass()));
    private static final Set<Class<?>> READ_ONLY_MAPS = Set.copyOf(List.of(
            Map.of().getClass(),
            Map.of(1, 1).getClass(),
            Collections.singletonMap(1, 1).getClass()));

    /** The fields of a class other than caches, and than what an inner class has captured. */
    private static final ClassValue<List<Field>> STATE = new ByClass<>(type -> Stream.<Class<?>>iterate(
                    type, level -> level.getClassLoader() != null, Class::getSuperclass)
            .flatMap(level -> Arrays.stream(level.getDeclaredFields()))
            .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                    && !field.isSynthetic()
                    && field.trySetAccessible()
                    && !FieldCode.isCache(field))
            .toList());

    private final Map<Class<?>, UnaryOperator<Object>> byClass = new HashMap<>();

    /** The records that are being copied, to which their own components may refer. */
    private final Set<Object> enclosing = Collections.newSetFromMap(new IdentityHashMap<>());

    private record Shared(Object object, int digest) {}

    /** The mutable objects that were passed on without a copy since the last check. */
    private final List<Shared> shared = new ArrayList<>();

    /** Refuses what the consumer has changed in the objects that the other consumers get next. */
    public void requireUnchanged() {
        if (shared.isEmpty()) {
            return;
        }
        for (Shared one : shared) {
            if (digest(one.object) != one.digest) {
                Warnings.refuse(
                        Finding.CHANGED_VALUE,
                        "A step has changed a " + one.object.getClass().getName() + " that other steps get too, since"
                                + " Rondo cannot copy it. Let the step change a copy, or use standard types.");
            }
        }
        shared.clear();
    }

    @Override
    public Object apply(Object value) {
        return value == null || ImmutableTypes.isImmutable(value)
                ? value
                : UntypedCopies.of(value, this, this::byItsClass);
    }

    private Object byItsClass(Object value) {
        return byClass.computeIfAbsent(value.getClass(), this::find).apply(value);
    }

    private UnaryOperator<Object> find(Class<?> type) {
        if (type == ByteView.class) {
            return Copies::detached;
        } else if (type == Optional.class) {
            return value -> ((Optional<?>) value).map(this);
        } else if (READ_ONLY_LISTS.contains(type)) {
            return value -> ofList((List<?>) value);
        } else if (READ_ONLY_MAPS.contains(type)) {
            return value -> ofMap((Map<?, ?>) value);
        }
        try {
            Optional<UnaryOperator<Object>> deep = deepCopy(type);
            if (deep.isPresent()) {
                return deep.get();
            }
            Optional<Properties> properties = Properties.of(type);
            boolean mutable = !type.isRecord() && isMutable(type);
            if (properties.isPresent()) {
                return value -> ofRecord(value, properties.get(), mutable);
            }
            return mutable ? byCodec(type) : UnaryOperator.identity();
        } catch (RuntimeException | LinkageError noCodec) {
            return this::share;
        }
    }

    /** The trees of Jackson and Gson copy themselves. */
    private static Optional<UnaryOperator<Object>> deepCopy(Class<?> type) {
        try {
            Method method = type.getMethod("deepCopy");
            if (!method.getReturnType().isAssignableFrom(type) || !method.trySetAccessible()) {
                return Optional.empty();
            }
            return Optional.of(value -> {
                try {
                    return method.invoke(value);
                } catch (ReflectiveOperationException e) {
                    throw new IllegalStateException("deepCopy of " + type.getName() + " has failed.", e);
                }
            });
        } catch (NoSuchMethodException e) {
            return Optional.empty();
        }
    }

    private Object ofList(List<?> list) {
        Object[] elements = list.toArray();
        return replaceByCopies(elements) ? Arrays.stream(elements).toList() : list;
    }

    private Object ofMap(Map<?, ?> map) {
        Object[] values = map.values().toArray();
        if (!replaceByCopies(values)) {
            return map;
        }
        Map<Object, Object> copy = new LinkedHashMap<>();
        map.keySet().forEach(key -> copy.put(key, values[copy.size()]));
        return Collections.unmodifiableMap(copy);
    }

    private Object ofRecord(Object record, Properties properties, boolean mutable) {
        if (!enclosing.add(record)) {
            return record;
        }
        try {
            Object[] components = new Object[properties.all().size()];
            Arrays.setAll(components, i -> properties.all().get(i).of(record));
            if (!replaceByCopies(components) && !mutable) {
                return record;
            }
            properties.requireRebuildable(record);
            return properties.build(components);
        } finally {
            enclosing.remove(record);
        }
    }

    /** Returns whether any of the values needed a copy. */
    private boolean replaceByCopies(Object[] values) {
        boolean copied = false;
        for (int i = 0; i < values.length; i++) {
            Object copy = apply(values[i]);
            copied |= copy != values[i];
            values[i] = copy;
        }
        return copied;
    }

    private UnaryOperator<Object> byCodec(Class<?> type) {
        // Kryo would lose the fields of a collection class, and what an inner class has captured.
        if (Collection.class.isAssignableFrom(type)
                || Map.class.isAssignableFrom(type)
                || (type.getEnclosingClass() != null && !Modifier.isStatic(type.getModifiers()))) {
            return this::share;
        }
        Codec<Object> codec = Codecs.value(DataType.of(type));
        return value -> {
            try {
                return codec.copy(value);
            } catch (RuntimeException refused) {
                byClass.put(type, this::share);
                return share(value);
            }
        };
    }

    private Object share(Object value) {
        shared.add(new Shared(value, digest(value)));
        return value;
    }

    /** A number that follows an object's contents and fields, as far as their hash codes show them. */
    private static int digest(Object value) {
        int digest = value instanceof Collection<?> all
                ? Arrays.deepHashCode(all.toArray())
                : 31 * value.hashCode() + (value instanceof Map<?, ?> map ? map.size() : 0);
        for (Field field : STATE.get(value.getClass())) {
            try {
                digest = 31 * digest + Arrays.deepHashCode(new Object[] {field.get(value)});
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }
        return digest;
    }

    /** Read-only collections have mutators too, but their classes are hidden, or the methods deprecated. */
    private static boolean isMutable(Class<?> type) {
        String name = type.getName();
        if (name.startsWith("kotlin.")
                || name.startsWith("scala.")
                || (name.startsWith("java.")
                        && !(name.startsWith("java.util.") && Modifier.isPublic(type.getModifiers())))) {
            return type == StringBuilder.class || Date.class.isAssignableFrom(type);
        }
        int unassignable =
                Modifier.PRIVATE | Modifier.PROTECTED | Modifier.FINAL | Modifier.STATIC | Modifier.TRANSIENT;
        for (Class<?> level = type;
                level != null && (level == type || level.getClassLoader() != null);
                level = level.getSuperclass()) {
            for (Field field : level.getDeclaredFields()) {
                if ((field.getModifiers() & unassignable) == 0) {
                    return true;
                }
            }
            for (Method method : level.getDeclaredMethods()) {
                if ((method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) == 0
                        && !method.isAnnotationPresent(Deprecated.class)
                        && MUTATOR.matcher(method.getName()).matches()) {
                    return true;
                }
            }
        }
        return false;
    }
}
