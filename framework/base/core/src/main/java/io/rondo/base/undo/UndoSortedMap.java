package io.rondo.base.undo;

import java.util.Collections;
import java.util.NavigableMap;
import java.util.TreeMap;

/** An {@link UndoMap} in the natural order of its keys. */
public final class UndoSortedMap<K extends Comparable<? super K>, V> extends UndoMap<K, V> {
    private final NavigableMap<K, V> readable;

    public UndoSortedMap(UndoLog log) {
        this(log, new TreeMap<>());
    }

    private UndoSortedMap(UndoLog log, TreeMap<K, V> map) {
        super(log, map);
        this.readable = Collections.unmodifiableNavigableMap(map);
    }

    /** Returns the map, read-only, for queries of ranges. It shows later changes. */
    public NavigableMap<K, V> sorted() {
        return readable;
    }
}
