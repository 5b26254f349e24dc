package io.rondo.base.undo;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;

/**
 * A map in insertion order whose changes can be undone; a removed key then returns to its place. A new value does not
 * move its key. Iterators and entries are read-only.
 */
public final class UndoLinkedMap<K, V> extends AbstractMap<K, V> {
    private final UndoMap<K, Placed<V>> values;
    private final UndoSortedMap<Long, K> order;

    private record Placed<V>(long place, V value) {}

    public UndoLinkedMap(UndoLog log) {
        values = new UndoMap<>(log);
        order = new UndoSortedMap<>(log);
    }

    @Override
    public V put(K key, V value) {
        Placed<V> before = values.get(key);
        if (before != null) {
            values.put(key, new Placed<>(before.place(), value));
            return before.value();
        }
        long place = order.isEmpty() ? 0 : order.sorted().lastKey() + 1;
        order.put(place, key);
        values.put(key, new Placed<>(place, value));
        return null;
    }

    @Override
    public V remove(Object key) {
        Placed<V> before = values.remove(key);
        if (before == null) {
            return null;
        }
        order.remove(before.place());
        return before.value();
    }

    /** Removes the oldest keys until at most {@code max} are left. */
    public void keepLast(int max) {
        while (size() > max) {
            remove(order.sorted().firstEntry().getValue());
        }
    }

    @Override
    public void clear() {
        keepLast(0);
    }

    @Override
    public V get(Object key) {
        Placed<V> placed = values.get(key);
        return placed == null ? null : placed.value();
    }

    @Override
    public boolean containsKey(Object key) {
        return values.containsKey(key);
    }

    @Override
    public int size() {
        return values.size();
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return values.size();
            }

            @Override
            public Iterator<Entry<K, V>> iterator() {
                Iterator<K> keys = order.values().iterator();
                return new Iterator<>() {
                    @Override
                    public boolean hasNext() {
                        return keys.hasNext();
                    }

                    @Override
                    public Entry<K, V> next() {
                        K key = keys.next();
                        return Map.entry(key, values.get(key).value());
                    }
                };
            }
        };
    }
}
