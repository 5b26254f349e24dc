package io.rondo.engine.planner;

import io.rondo.plan.storage.Storage;
import io.rondo.plan.storage.Storage.Entry;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** Asks a storage about each path once, however many alternatives of a pattern lead there. For one thread. */
final class Listings {
    private final Map<String, Optional<Entry>> entries = new HashMap<>();
    private final Map<String, List<Entry>> children = new HashMap<>();
    private final Map<String, NavigableMap<String, Entry>> names = new HashMap<>();

    Optional<Entry> stat(Storage storage, String uri) throws IOException {
        if (!entries.containsKey(uri)) {
            entries.put(uri, storage.stat(uri));
        }
        return entries.get(uri);
    }

    /** The children of a directory, in the storage's order. */
    List<Entry> list(Storage storage, Entry directory) throws IOException {
        String uri = withoutLastSlash(directory);
        if (!children.containsKey(uri)) {
            children.put(uri, storage.list(directory.uri()));
        }
        return children.get(uri);
    }

    /** The children of a directory whose names begin with a text, by name. */
    Map<String, Entry> beginningWith(String prefix, Storage storage, Entry directory) throws IOException {
        List<Entry> all = list(storage, directory);
        NavigableMap<String, Entry> byName = names.computeIfAbsent(withoutLastSlash(directory), uri -> {
            NavigableMap<String, Entry> sorted = new TreeMap<>();
            all.forEach(child -> sorted.put(storage.name(child), child));
            return sorted;
        });
        return prefix.isEmpty() ? byName : byName.subMap(prefix, prefix + Character.MAX_VALUE);
    }

    static String withoutLastSlash(Entry entry) {
        String uri = entry.uri();
        return uri.endsWith("/") ? uri.substring(0, uri.length() - 1) : uri;
    }
}
