package io.rondo.engine.data.codec;

import io.rondo.engine.data.bytecode.ByClass;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Spliterator;

/** How a set or a map orders and finds its keys, which its declared type does not tell. Stored by ordinal. */
public enum CollectionKind {
    UNORDERED,
    INSERTION_ORDER,
    ACCESS_ORDER,
    ENUM_ORDER,
    NATURAL_ORDER,
    REVERSE_ORDER(Comparator.reverseOrder()),
    IGNORING_CASE(String.CASE_INSENSITIVE_ORDER),
    REVERSE_IGNORING_CASE(Collections.reverseOrder(String.CASE_INSENSITIVE_ORDER)),
    OWN_COMPARATOR,
    IDENTITY,
    /** Of a class whose own code decides what it holds or finds. */
    OWN_RULES;

    /** The comparators of Java, Guava and Kotlin that stand for the natural order. */
    private static final Set<String> NATURAL = Set.of(
            Comparator.naturalOrder().getClass().getName(),
            "com.google.common.collect.NaturalOrdering",
            "kotlin.comparisons.NaturalOrderComparator");

    private static final Set<String> RULES =
            Set.of("add", "contains", "containsKey", "get", "put", "removeEldestEntry");

    private static final ClassValue<Boolean> OVERRIDES_RULES = new ByClass<>(type -> {
        List<Method> own = new ArrayList<>();
        Class<?> each = type;
        for (; !isOfJava(each); each = each.getSuperclass()) {
            own.addAll(List.of(each.getDeclaredMethods()));
        }
        Class<?> base = each;
        // A method with narrower parameters overrides through its bridge.
        return base != Object.class
                && !Modifier.isAbstract(base.getModifiers())
                && own.stream().anyMatch(method -> RULES.contains(method.getName()) && declares(base, method));
    });

    @SuppressWarnings("ImmutableEnumChecker") // these have no state
    private final Comparator<?> comparator;

    CollectionKind() {
        this(null);
    }

    CollectionKind(Comparator<?> comparator) {
        this.comparator = comparator;
    }

    /** Null for the natural order, and unless the kind names one. */
    Comparator<?> comparator() {
        return comparator;
    }

    /** The kind of a set or a map. A wrapper has that of what it wraps, as far as its spliterator shows it. */
    static CollectionKind of(Object value) {
        Class<?> type = value.getClass();
        if (type == HashMap.class || type == HashSet.class) {
            return UNORDERED;
        } else if (type == LinkedHashSet.class) {
            return INSERTION_ORDER;
        } else if (overridesRules(type)) {
            return OWN_RULES;
        } else if (value instanceof LinkedHashMap<?, ?> map) {
            return isInAccessOrder(map) ? ACCESS_ORDER : INSERTION_ORDER;
        } else if (value instanceof EnumMap || value instanceof EnumSet) {
            return ENUM_ORDER;
        } else if (value instanceof SortedMap || value instanceof SortedSet) {
            return sortedBy(comparatorOf(value));
        }
        Spliterator<?> keys = keysOf(value).spliterator();
        if (keys.hasCharacteristics(Spliterator.SORTED)) {
            return sortedBy(keys.getComparator());
        } else if (keys.getClass().getNestHost() == IdentityHashMap.class) {
            return IDENTITY;
        } else if (!isOfJava(type) && ignoresCase(value)) {
            return OWN_RULES;
        }
        return keys.hasCharacteristics(Spliterator.ORDERED) ? INSERTION_ORDER : UNORDERED;
    }

    /** Whether the class of a collection or a map is seen to decide what it holds or finds. */
    public static boolean hasOwnRules(Object value) {
        return overridesRules(value.getClass())
                || ((value instanceof Set || value instanceof Map) && of(value) == OWN_RULES);
    }

    /** Whether a class extends one of Java's collections, and changes what that holds or finds. */
    static boolean overridesRules(Class<?> type) {
        return OVERRIDES_RULES.get(type);
    }

    /** That of a set or a map which is sorted. */
    static Comparator<?> comparatorOf(Object value) {
        if (value instanceof SortedMap<?, ?> map) {
            return map.comparator();
        }
        return value instanceof SortedSet<?> set
                ? set.comparator()
                : keysOf(value).spliterator().getComparator();
    }

    private static boolean declares(Class<?> type, Method like) {
        return type != null
                && (Arrays.stream(type.getDeclaredMethods())
                                .anyMatch(method -> method.getName().equals(like.getName())
                                        && Arrays.equals(method.getParameterTypes(), like.getParameterTypes()))
                        || declares(type.getSuperclass(), like));
    }

    private static boolean isOfJava(Class<?> type) {
        return type.getName().startsWith("java.");
    }

    private static Set<?> keysOf(Object value) {
        return value instanceof Map<?, ?> map ? map.keySet() : (Set<?>) value;
    }

    private static CollectionKind sortedBy(Comparator<?> given) {
        if (given == null || NATURAL.contains(given.getClass().getName())) {
            return NATURAL_ORDER;
        }
        for (CollectionKind kind : values()) {
            if (kind.comparator != null && kind.comparator.equals(given)) {
                return kind;
            }
        }
        return OWN_COMPARATOR;
    }

    /** The map does not say so, but its clone shows it. */
    @SuppressWarnings("unchecked")
    private static boolean isInAccessOrder(LinkedHashMap<?, ?> map) {
        Map<Object, Object> trial = (Map<Object, Object>) map.clone();
        trial.clear();
        trial.put(1, null);
        trial.put(2, null);
        trial.put(1, null);
        return trial.keySet().iterator().next().equals(2);
    }

    /** Whether it finds its first key in a spelling that it does not have. */
    private static boolean ignoresCase(Object value) {
        Set<?> keys = keysOf(value);
        if (keys.isEmpty() || !(keys.iterator().next() instanceof String key)) {
            return false;
        }
        String upper = key.toUpperCase(Locale.ROOT);
        String other = upper.equals(key) ? key.toLowerCase(Locale.ROOT) : upper;
        return (value instanceof Map<?, ?> map ? map.containsKey(other) : keys.contains(other))
                && keys.stream().noneMatch(other::equals);
    }
}
