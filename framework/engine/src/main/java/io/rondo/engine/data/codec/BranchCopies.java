package io.rondo.engine.data.codec;

import io.rondo.api.codec.ByteView;
import io.rondo.base.log.Warnings;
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

/**
 * Copies a value for one of several consumers, if its declared type has no codec. The class of each object decides how.
 * An object that shows no way to change it stays shared; a mutable one that cannot be copied does so with a notice.
 * For one thread.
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

    private final Map<Class<?>, UnaryOperator<Object>> byClass = new HashMap<>();

    /** The records that are being copied, to which their own components may refer. */
    private final Set<Object> enclosing = Collections.newSetFromMap(new IdentityHashMap<>());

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
            return shared(type);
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
            return replaceByCopies(components) || mutable ? properties.build(components) : record;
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
            return shared(type);
        }
        Codec<Object> codec = Codecs.value(DataType.of(type));
        return value -> {
            try {
                return codec.copy(value);
            } catch (RuntimeException refused) {
                byClass.put(type, shared(type));
                return value;
            }
        };
    }

    private static UnaryOperator<Object> shared(Class<?> type) {
        Warnings.notice("Several steps get the same " + type.getName() + ", which Rondo cannot copy, so each sees what"
                + " the others change in it. Use standard types, or register a ValueCodec for its declared class.");
        return UnaryOperator.identity();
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
