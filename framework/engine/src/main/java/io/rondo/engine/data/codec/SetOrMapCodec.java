package io.rondo.engine.data.codec;

import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.ArrayList;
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
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The codec of sets and maps. It writes the elements as {@link CollectionCodec} does, and then one byte for the
 * {@link CollectionKind} unless the declared type implies it. A key has no such byte, since equal keys need equal
 * encodings.
 */
final class SetOrMapCodec implements Codec<Object> {
    private static final CollectionKind[] KINDS = CollectionKind.values();

    private final DataType type;
    private final boolean key;
    private final List<Codec<Object>> parts;
    private final boolean isMap;

    /** What is read if no byte names a kind. */
    private final CollectionKind implied;

    private final Codec<List<Object>> inTheirOrder;
    private final Codec<List<Object>> byTheirBytes;

    /** @param parts the codec of the elements; two for a map: of keys and of values */
    SetOrMapCodec(DataType type, boolean key, List<Codec<Object>> parts) {
        this.type = type;
        this.key = key;
        this.parts = parts;
        Class<?> declared = type.type();
        isMap = Map.class.isAssignableFrom(declared);
        if (SortedMap.class.isAssignableFrom(declared) || SortedSet.class.isAssignableFrom(declared)) {
            implied = CollectionKind.NATURAL_ORDER;
        } else if (declared == HashMap.class || declared == HashSet.class) {
            implied = CollectionKind.UNORDERED;
        } else {
            implied = CollectionKind.INSERTION_ORDER;
        }
        inTheirOrder = new CollectionCodec<>(name(), parts, false, all -> all, all -> all);
        byTheirBytes = new CollectionCodec<>(name(), parts, true, all -> all, all -> all);
    }

    @Override
    public void write(Object value, ByteOutput out) {
        CollectionKind kind = CollectionKind.of(value);
        if (kind == CollectionKind.OWN_COMPARATOR && !key && implied != CollectionKind.NATURAL_ORDER) {
            Warnings.refuse(
                    Finding.CHANGED_VALUE,
                    "A " + value.getClass().getName() + ", declared as " + type
                            + ", loses its comparator when it leaves"
                            + " its task. If only its present order matters, copy it into a "
                            + (isMap ? "LinkedHashMap." : "LinkedHashSet."));
            kind = CollectionKind.INSERTION_ORDER;
        }
        requireEncoding(value, kind);
        boolean hasOrder = !key && kind != CollectionKind.UNORDERED;
        (hasOrder ? inTheirOrder : byTheirBytes).write(elementsOf(value), out);
        if (hasOrder && kind != implied) {
            out.writeByte(kind.ordinal());
        }
    }

    private void requireEncoding(Object value, CollectionKind kind) {
        if (kind == CollectionKind.OWN_RULES) {
            throw ownRules(type, value);
        } else if (kind == CollectionKind.IDENTITY) {
            throw refusal(
                    value,
                    "cannot leave its task, since it finds its keys by their identity. Copy it into a "
                            + (isMap ? "LinkedHashMap." : "LinkedHashSet."));
        } else if (key && (kind == CollectionKind.OWN_COMPARATOR || isLostInKey(kind))) {
            throw refusal(
                    value,
                    "cannot be part of a key, since keys are compared without its comparator. Use a list,"
                            + " or the natural order of elements that are normalised first.");
        } else if (kind == CollectionKind.OWN_COMPARATOR) {
            throw refusal(
                    value,
                    "cannot leave its task, since its comparator has no encoding. Use the natural order,"
                            + " Comparator.reverseOrder() or String.CASE_INSENSITIVE_ORDER. If only the present order matters,"
                            + " copy it into a " + (isMap ? "LinkedHashMap." : "LinkedHashSet."));
        }
    }

    /** A set in reverse order is equal to any other with its elements, but a sorted type promises its order too. */
    private boolean isLostInKey(CollectionKind kind) {
        return kind == CollectionKind.REVERSE_ORDER
                ? implied == CollectionKind.NATURAL_ORDER
                : kind.comparator() != null;
    }

    private IllegalArgumentException refusal(Object value, String why) {
        return refusal(type, value, why);
    }

    private static IllegalArgumentException refusal(DataType declared, Object value, String why) {
        return new IllegalArgumentException(
                "A " + value.getClass().getName() + ", declared as " + declared + ", " + why);
    }

    static IllegalArgumentException ownRules(DataType declared, Object value) {
        return refusal(
                declared,
                value,
                "cannot be copied or leave its task, since its class has rules of its own for what it"
                        + " holds or finds. Copy it into one of Java's collections, such as a TreeMap with"
                        + " String.CASE_INSENSITIVE_ORDER.");
    }

    /** For a map, keys and values alternate. */
    private List<Object> elementsOf(Object value) {
        if (!isMap) {
            return new ArrayList<>((Set<?>) value);
        }
        Map<?, ?> map = (Map<?, ?>) value;
        List<Object> all = new ArrayList<>(2 * map.size());
        map.forEach((name, content) -> {
            all.add(name);
            all.add(content);
        });
        return all;
    }

    @Override
    public Object read(ByteInput in) {
        List<Object> all = inTheirOrder.read(in);
        CollectionKind kind = key || in.remaining() == 0 ? implied : KINDS[in.bytes[in.position++]];
        return build(kind, kind.comparator(), all);
    }

    @Override
    public Object copy(Object value) {
        CollectionKind kind = CollectionKind.of(value);
        if (kind == CollectionKind.OWN_RULES) {
            throw ownRules(type, value);
        }
        List<Object> all = elementsOf(value);
        for (int i = 0; i < all.size(); i++) {
            int part = i % parts.size();
            if (part > 0 || kind != CollectionKind.IDENTITY) {
                all.set(i, Copies.of(all.get(i), parts.get(part)));
            }
        }
        return build(
                kind,
                kind == CollectionKind.OWN_COMPARATOR ? CollectionKind.comparatorOf(value) : kind.comparator(),
                all);
    }

    @SuppressWarnings("unchecked")
    private Object build(CollectionKind kind, Comparator<?> comparator, List<Object> all) {
        if (!isMap) {
            Set<Object> set = emptySet(kind, (Comparator<Object>) comparator);
            set.addAll(all);
            return set;
        }
        Map<Object, Object> map = emptyMap(kind, (Comparator<Object>) comparator);
        for (int i = 0; i < all.size(); i += 2) {
            map.put(all.get(i), all.get(i + 1));
        }
        return map;
    }

    /** Constants that are declared as their interface are sorted instead, which gives the same order. */
    @SuppressWarnings({"unchecked", "rawtypes"})
    private Set<Object> emptySet(CollectionKind kind, Comparator<Object> comparator) {
        Class keys = type.arguments().get(0).type();
        return switch (kind) {
            case UNORDERED -> new HashSet<>();
            case INSERTION_ORDER -> new LinkedHashSet<>();
            case IDENTITY -> Collections.newSetFromMap(new IdentityHashMap<>());
            case ENUM_ORDER -> keys.isEnum() ? EnumSet.noneOf(keys) : new TreeSet<>();
            default -> new TreeSet<>(comparator);
        };
    }

    @SuppressWarnings({"unchecked", "rawtypes", "IdentityHashMapUsage"})
    private Map<Object, Object> emptyMap(CollectionKind kind, Comparator<Object> comparator) {
        Class keys = type.arguments().get(0).type();
        return switch (kind) {
            case UNORDERED -> new HashMap<>();
            case INSERTION_ORDER -> new LinkedHashMap<>();
            case ACCESS_ORDER -> new LinkedHashMap<>(16, 0.75f, true);
            case IDENTITY -> new IdentityHashMap<>();
            case ENUM_ORDER -> keys.isEnum() ? new EnumMap(keys) : new TreeMap<>();
            default -> new TreeMap<>(comparator);
        };
    }

    @Override
    public String name() {
        return type.toString();
    }
}
