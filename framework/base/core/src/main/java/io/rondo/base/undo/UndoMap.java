package io.rondo.base.undo;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * A map whose changes can be undone. Keys and values must be immutable, or record their own changes. Iterators and
 * entries are read-only. For each key the log keeps only the value of the last commit, however often it changes.
 */
public class UndoMap<K, V> extends AbstractMap<K, V> {
    private final UndoLog log;
    private final Map<K, V> map;

    /** Identifies this map in the log. The map itself cannot, since it equals others with the same content. */
    private final Object identity = new Object();

    /** A key as a variable of the log. */
    private record Variable(Object map, Object key) {
        /** Written out, since the JVM takes milliseconds to link those of a record, and every start needs these. */
        @Override
        public boolean equals(Object other) {
            return other instanceof Variable that && map.equals(that.map) && Objects.equals(key, that.key);
        }

        @Override
        public int hashCode() {
            return 31 * map.hashCode() + Objects.hashCode(key);
        }
    }

    /** Creates an unordered map. */
    public UndoMap(UndoLog log) {
        this(log, new HashMap<>());
    }

    /** @param map empty; its order must not depend on the order of insertion */
    UndoMap(UndoLog log, Map<K, V> map) {
        this.log = log;
        this.map = map;
    }

    @Override
    public V put(K key, V value) {
        if (value == null) {
            throw new NullPointerException("no value for " + key);
        }
        V before = map.get(key);
        keep(key, before);
        map.put(key, value);
        return before;
    }

    @Override
    @SuppressWarnings("unchecked")
    public V remove(Object key) {
        V before = map.get(key);
        if (before != null) {
            keep((K) key, before);
            map.remove(key);
        }
        return before;
    }

    private void keep(K key, V before) {
        log.addOnce(new Variable(identity, key), () -> {
            if (before == null) {
                map.remove(key);
            } else {
                map.put(key, before);
            }
        });
    }

    @Override
    public void clear() {
        List.copyOf(map.keySet()).forEach(this::remove);
    }

    @Override
    public void replaceAll(BiFunction<? super K, ? super V, ? extends V> function) {
        for (Entry<K, V> entry : List.copyOf(map.entrySet())) {
            V next = function.apply(entry.getKey(), entry.getValue());
            if (next != entry.getValue()) {
                put(entry.getKey(), next);
            }
        }
    }

    @Override
    public V get(Object key) {
        return map.get(key);
    }

    @Override
    public boolean containsKey(Object key) {
        return map.containsKey(key);
    }

    @Override
    public int size() {
        return map.size();
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return Collections.unmodifiableMap(map).entrySet();
    }
}
