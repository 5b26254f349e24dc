package io.rondo.engine.planned.listing;

import io.rondo.engine.data.storage.BucketLayout;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.Storage.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** One listing of all objects below a directory in a bucket, which answers for all directories within it. */
final class BucketTree {
    private static final char AFTER_SLASH = '/' + 1;

    private final BucketStorage bucket;
    private final String prefix;
    private final NavigableMap<String, Entry> objects = new TreeMap<>();

    BucketTree(BucketStorage bucket, String directory) throws IOException {
        this.bucket = bucket;
        this.prefix = BucketLayout.prefix(bucket, directory);
        BucketLayout.objects(bucket, directory).forEach(object -> objects.put(object.uri(), object));
    }

    BucketStorage bucket() {
        return bucket;
    }

    /** How the URIs of its objects begin. */
    String prefix() {
        return prefix;
    }

    /** Whether it has all objects below a directory, whose URI has no last slash. */
    boolean covers(String directory) {
        return (directory + "/").startsWith(prefix);
    }

    Optional<Entry> object(String uri) {
        return Optional.ofNullable(objects.get(uri));
    }

    /** The objects at any depth below a directory, whose URI has no last slash. */
    NavigableMap<String, Entry> below(String directory) {
        return objects.subMap(directory + "/", true, directory + AFTER_SLASH, false);
    }

    /** The children of such a directory, sorted by name. */
    List<Entry> children(String directory) {
        NavigableMap<String, Entry> below = below(directory);
        List<Entry> children = new ArrayList<>();
        for (Map.Entry<String, Entry> next = below.firstEntry(); next != null; ) {
            int slash = next.getKey().indexOf('/', directory.length() + 1);
            if (slash < 0) {
                children.add(next.getValue());
                next = below.higherEntry(next.getKey());
            } else {
                String child = next.getKey().substring(0, slash);
                if (slash > directory.length() + 1) {
                    children.add(new Entry(child, true, 0, ""));
                } else { // two slashes in a row: a directory without a name could not be told from its parent
                    children.addAll(below(child).values());
                }
                next = below.ceilingEntry(child + AFTER_SLASH);
            }
        }
        children.sort(Comparator.comparing(bucket::name));
        return children;
    }
}
