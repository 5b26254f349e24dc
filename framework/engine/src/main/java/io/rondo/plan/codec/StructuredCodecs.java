package io.rondo.plan.codec;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

/** The codecs of types that contain values of other types. */
final class StructuredCodecs {
    private static final Map<Class<?>, Supplier<Collection<Object>>> LISTS =
            Map.of(List.class, ArrayList::new, ArrayList.class, ArrayList::new, LinkedList.class, LinkedList::new);
    private static final Map<Class<?>, Supplier<Collection<Object>>> SETS = Map.of(
            Set.class, LinkedHashSet::new,
            HashSet.class, HashSet::new,
            LinkedHashSet.class, LinkedHashSet::new,
            SortedSet.class, TreeSet::new,
            NavigableSet.class, TreeSet::new,
            TreeSet.class, TreeSet::new);
    private static final Map<Class<?>, Supplier<Map<Object, Object>>> MAPS = Map.of(
            Map.class, LinkedHashMap::new,
            HashMap.class, HashMap::new,
            LinkedHashMap.class, LinkedHashMap::new,
            SortedMap.class, TreeMap::new,
            NavigableMap.class, TreeMap::new,
            TreeMap.class, TreeMap::new);

    private StructuredCodecs() {}

    /**
     * Null if the type is not one of these.
     *
     * @param find finds the codec of a contained type
     * @param key whether equal values must have equal encodings
     */
    static Codec<?> of(DataType type, boolean key, Function<DataType, Codec<Object>> find) {
        Class<?> raw = type.type();
        if (raw == Optional.class) {
            return optional(type, find);
        } else if (LISTS.containsKey(raw)) {
            return collection(type, LISTS.get(raw), value -> false, find);
        } else if (SETS.containsKey(raw)) {
            return collection(type, SETS.get(raw), value -> key || !isOrdered(value), find);
        } else if (MAPS.containsKey(raw)) {
            return map(type, MAPS.get(raw), key, find);
        }
        return raw.isSealed() ? sealed(type, find) : ScalaTypes.container(type, key, find);
    }

    /** Whether the collection keeps its elements in a defined order. */
    private static boolean isOrdered(Object collection) {
        return collection instanceof LinkedHashSet
                || collection instanceof SortedSet
                || collection instanceof LinkedHashMap
                || collection instanceof SortedMap;
    }

    private static List<Codec<Object>> elements(DataType type, int count, Function<DataType, Codec<Object>> find) {
        if (type.arguments().size() < count) {
            throw new NoCodecException(
                    "The type " + type + " has no type arguments. Name them, as in List<String>, in a"
                            + " class that implements Mapper: a lambda does not keep them.");
        }
        return type.arguments().stream().map(find).toList();
    }

    private static Codec<Optional<Object>> optional(DataType type, Function<DataType, Codec<Object>> find) {
        return new CollectionCodec<>(
                type.toString(),
                elements(type, 1, find),
                value -> false,
                value -> value.map(List::of).orElse(List.of()),
                all -> all.isEmpty() ? Optional.empty() : Optional.of(all.get(0)));
    }

    private static Codec<Collection<Object>> collection(
            DataType type,
            Supplier<Collection<Object>> empty,
            java.util.function.Predicate<Collection<Object>> sorted,
            Function<DataType, Codec<Object>> find) {
        return new CollectionCodec<>(
                type.toString(),
                elements(type, 1, find),
                sorted,
                value -> {
                    if (SortedSet.class.isAssignableFrom(type.type())) {
                        requireNaturalOrder(type, ((SortedSet<?>) value).comparator());
                    }
                    return new ArrayList<>(value);
                },
                all -> {
                    Collection<Object> result = empty.get();
                    result.addAll(all);
                    return result;
                });
    }

    private static Codec<Map<Object, Object>> map(
            DataType type, Supplier<Map<Object, Object>> empty, boolean key, Function<DataType, Codec<Object>> find) {
        return new CollectionCodec<>(
                type.toString(),
                elements(type, 2, find),
                value -> key || !isOrdered(value),
                value -> {
                    if (SortedMap.class.isAssignableFrom(type.type())) {
                        requireNaturalOrder(type, ((SortedMap<?, ?>) value).comparator());
                    }
                    List<Object> all = new ArrayList<>(2 * value.size());
                    value.forEach((name, content) -> {
                        all.add(name);
                        all.add(content);
                    });
                    return all;
                },
                all -> {
                    Map<Object, Object> result = empty.get();
                    for (int i = 0; i < all.size(); i += 2) {
                        result.put(all.get(i), all.get(i + 1));
                    }
                    return result;
                });
    }

    /** A comparator has no encoding, so the collection would be read back in another order. */
    private static void requireNaturalOrder(DataType type, Comparator<?> comparator) {
        if (comparator != null && comparator != Comparator.naturalOrder()) {
            throw new IllegalArgumentException(
                    "A " + type + " with a comparator of its own cannot be sent. Send a list,"
                            + " or declare the type as Set or Map, which keep the order of their elements.");
        }
    }

    private static Codec<Object> sealed(DataType type, Function<DataType, Codec<Object>> find) {
        List<Class<?>> types = new ArrayList<>();
        collect(type.type(), types);
        List<Codec<Object>> codecs =
                types.stream().map(one -> find.apply(DataType.of(one))).toList();
        return new SealedCodec<>(
                type + Arrays.toString(codecs.stream().map(Codec::name).toArray()), types, codecs);
    }

    private static void collect(Class<?> type, List<Class<?>> found) {
        if (type.isSealed() && !type.isEnum()) {
            for (Class<?> permitted : type.getPermittedSubclasses()) {
                collect(permitted, found);
            }
        } else {
            found.add(type);
        }
    }
}
