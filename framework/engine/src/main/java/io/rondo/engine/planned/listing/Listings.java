package io.rondo.engine.planned.listing;

import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.data.storage.Storage.Entry;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** Asks a storage about each path once, however many alternatives of a pattern lead there. A bucket
 * is asked once for all that lies below a directory. For one thread. */
final class Listings {
    private final Map<String, Optional<Entry>> entries = new HashMap<>();
    private final Map<String, List<Entry>> children = new HashMap<>();
    private final Map<String, NavigableMap<String, Entry>> names = new HashMap<>();
    private final Map<String, BucketTree> trees = new HashMap<>();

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
            children.put(
                    uri,
                    storage instanceof BucketStorage bucket
                            ? tree(bucket, uri).children(uri)
                            : storage.list(directory.uri()));
        }
        return children.get(uri);
    }

    /** A listing that covers the directory, whose URI has no last slash. */
    BucketTree tree(BucketStorage bucket, String directory) throws IOException {
        Optional<BucketTree> known = treeWith(directory + "/");
        if (known.isPresent()) {
            return known.get();
        }
        BucketTree tree = new BucketTree(bucket, directory + "/");
        trees.put(directory, tree);
        return tree;
    }

    /** The listing that would have an object. Of several it is the innermost, which was made first. */
    Optional<BucketTree> treeWith(String uri) {
        int slash = trees.isEmpty() ? -1 : uri.lastIndexOf('/');
        for (; slash > 0; slash = uri.lastIndexOf('/', slash - 1)) {
            BucketTree tree = trees.get(uri.substring(0, slash));
            if (tree != null) {
                return Optional.of(tree);
            }
        }
        return Optional.empty();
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
