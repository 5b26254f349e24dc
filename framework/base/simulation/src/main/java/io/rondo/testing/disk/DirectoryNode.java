package io.rondo.testing.disk;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;

/** A directory: its current names, the names at the last force, and the changes between. */
final class DirectoryNode implements DiskNode {
    /**
     * For up to this many changes since the last force all subsets are tried; for more, only those of {@link
     * ChangeSubsets#of}.
     */
    private static final int MAX_IN_ALL_SUBSETS = 8;

    private final SortedMap<String, DiskNode> names = new TreeMap<>();
    private SortedMap<String, DiskNode> forced = new TreeMap<>();
    private final List<Change> unforced = new ArrayList<>();

    /**
     * @param node null if the name is deleted
     * @param instead a name that disappears at the same moment, or null
     */
    private record Change(String name, DiskNode node, String instead) {
        void applyTo(Map<String, DiskNode> names) {
            if (instead != null) {
                names.remove(instead);
            }
            if (node == null) {
                names.remove(name);
            } else {
                names.put(name, node);
            }
        }
    }

    SortedMap<String, DiskNode> names() {
        return Collections.unmodifiableSortedMap(names);
    }

    private void change(Change change) {
        change.applyTo(names);
        unforced.add(change);
    }

    void put(String name, DiskNode node) {
        change(new Change(name, node, null));
    }

    void remove(String name) {
        change(new Change(name, null, null));
    }

    void rename(String from, String to, DiskNode node) {
        change(new Change(to, node, from));
    }

    void force() {
        forced = new TreeMap<>(names);
        unforced.clear();
    }

    /** All sets of names that a crash may leave. */
    Set<SortedMap<String, DiskNode>> variants() {
        Set<SortedMap<String, DiskNode>> variants = new LinkedHashSet<>();
        for (List<Change> reached : ChangeSubsets.of(unforced, MAX_IN_ALL_SUBSETS)) {
            SortedMap<String, DiskNode> after = new TreeMap<>(forced);
            reached.forEach(change -> change.applyTo(after));
            variants.add(after);
        }
        return variants;
    }

    /** A random set of names that a crash may leave. */
    SortedMap<String, DiskNode> variant(IntUnaryOperator below) {
        SortedMap<String, DiskNode> after = new TreeMap<>(forced);
        unforced.stream().filter(change -> below.applyAsInt(2) == 0).forEach(change -> change.applyTo(after));
        return after;
    }
}
