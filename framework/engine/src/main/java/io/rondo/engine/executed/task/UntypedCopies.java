package io.rondo.engine.executed.task;

import static java.util.Map.entry;

import io.rondo.engine.data.codec.Copies;
import java.lang.reflect.Array;
import java.util.AbstractMap.SimpleEntry;
import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.UnaryOperator;

/**
 * Copies values that have no codec, such as the list that a lambda returns. It knows arrays, views, pairs and the JDK's
 * usual mutable collections, within each other too. Any other object, the elements of sets and queues, and a map's keys stay shared.
 */
final class UntypedCopies {
    /** A clone keeps the comparator or the order of its original. */
    private static final Map<Class<?>, UnaryOperator<Object>> SHALLOW = Map.ofEntries(
            entry(ArrayList.class, list -> ((ArrayList<?>) list).clone()),
            entry(LinkedList.class, list -> ((LinkedList<?>) list).clone()),
            entry(Arrays.asList().getClass(), list -> Arrays.asList(((List<?>) list).toArray())),
            entry(ArrayDeque.class, queue -> ((ArrayDeque<?>) queue).clone()),
            entry(PriorityQueue.class, queue -> new PriorityQueue<>((PriorityQueue<?>) queue)),
            entry(HashSet.class, set -> ((HashSet<?>) set).clone()),
            entry(LinkedHashSet.class, set -> ((HashSet<?>) set).clone()),
            entry(TreeSet.class, set -> ((TreeSet<?>) set).clone()),
            entry(ConcurrentSkipListSet.class, set -> ((ConcurrentSkipListSet<?>) set).clone()),
            entry(HashMap.class, map -> ((HashMap<?, ?>) map).clone()),
            entry(LinkedHashMap.class, map -> ((HashMap<?, ?>) map).clone()),
            entry(TreeMap.class, map -> ((TreeMap<?, ?>) map).clone()),
            entry(EnumMap.class, map -> ((EnumMap<?, ?>) map).clone()),
            entry(IdentityHashMap.class, map -> ((IdentityHashMap<?, ?>) map).clone()),
            entry(ConcurrentSkipListMap.class, map -> ((ConcurrentSkipListMap<?, ?>) map).clone()));

    private static final Class<?> PAIR_WITHOUT_NULLS = entry("", "").getClass();

    private UntypedCopies() {}

    @SuppressWarnings("unchecked") // each element is replaced by one of its own class
    static Object of(Object value) {
        if (value == null) {
            return null;
        } else if (value instanceof EnumSet<?> constants) {
            return constants.clone();
        } else if (value instanceof Map.Entry<?, ?> pair) {
            return ofPair(pair, UntypedCopies::of, UntypedCopies::of);
        }
        UnaryOperator<Object> shallow = SHALLOW.get(value.getClass());
        if (shallow == null) {
            return value.getClass().isArray() ? ofArray(value) : Copies.detached(value);
        }
        Object copy = shallow.apply(value);
        if (copy instanceof List<?> list) {
            ((List<Object>) list).replaceAll(UntypedCopies::of);
        } else if (copy instanceof Map<?, ?> map) {
            ((Map<?, Object>) map).replaceAll((key, element) -> of(element));
        }
        return copy;
    }

    /** A copy of the same class. The entry of a map, or one of the program's own class, stays shared. */
    static Object ofPair(Map.Entry<?, ?> pair, UnaryOperator<Object> keys, UnaryOperator<Object> values) {
        Class<?> type = pair == null ? null : pair.getClass();
        if (type != SimpleEntry.class && type != SimpleImmutableEntry.class && type != PAIR_WITHOUT_NULLS) {
            return pair;
        }
        Object key = keys.apply(pair.getKey());
        Object value = values.apply(pair.getValue());
        if (type == SimpleEntry.class) {
            return new SimpleEntry<>(key, value);
        }
        return type == PAIR_WITHOUT_NULLS ? entry(key, value) : new SimpleImmutableEntry<>(key, value);
    }

    private static Object ofArray(Object array) {
        int length = Array.getLength(array);
        Object copy = Array.newInstance(array.getClass().getComponentType(), length);
        System.arraycopy(array, 0, copy, 0, length);
        if (copy instanceof Object[] elements) {
            Arrays.asList(elements).replaceAll(UntypedCopies::of);
        }
        return copy;
    }
}
