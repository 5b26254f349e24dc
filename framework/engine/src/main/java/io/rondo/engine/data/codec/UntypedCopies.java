package io.rondo.engine.data.codec;

import static java.util.Map.entry;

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
public final class UntypedCopies {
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

    public static Object of(Object value) {
        return of(value, UntypedCopies::of, Copies::detached);
    }

    /**
     * Copies one level of a value.
     *
     * @param elements copies what the value holds
     * @param others copies a value of a class that is not known here
     */
    @SuppressWarnings("unchecked") // each element is replaced by one of its own class
    static Object of(Object value, UnaryOperator<Object> elements, UnaryOperator<Object> others) {
        if (value == null) {
            return null;
        } else if (value instanceof EnumSet<?> constants) {
            return constants.clone();
        } else if (value instanceof Map.Entry<?, ?> pair) {
            return ofPair(pair, elements, elements);
        }
        UnaryOperator<Object> shallow = SHALLOW.get(value.getClass());
        if (shallow == null) {
            return value.getClass().isArray() ? ofArray(value, elements) : others.apply(value);
        }
        Object copy = shallow.apply(value);
        if (copy instanceof List<?> list) {
            ((List<Object>) list).replaceAll(elements);
        } else if (copy instanceof Map<?, ?> map) {
            ((Map<?, Object>) map).replaceAll((key, element) -> elements.apply(element));
        }
        return copy;
    }

    /** A copy of the same class. The entry of a map, or one of the program's own class, stays shared. */
    public static Object ofPair(Map.Entry<?, ?> pair, UnaryOperator<Object> keys, UnaryOperator<Object> values) {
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

    private static Object ofArray(Object array, UnaryOperator<Object> copies) {
        int length = Array.getLength(array);
        Object copy = Array.newInstance(array.getClass().getComponentType(), length);
        System.arraycopy(array, 0, copy, 0, length);
        if (copy instanceof Object[] elements) {
            Arrays.asList(elements).replaceAll(copies);
        }
        return copy;
    }
}
