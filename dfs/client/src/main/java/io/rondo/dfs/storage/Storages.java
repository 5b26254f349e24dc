package io.rondo.dfs.storage;

import io.rondo.base.error.RondoException;
import io.rondo.dfs.client.FileStore;
import io.rondo.engine.storage.LocalStorage;
import io.rondo.plan.storage.OutputStorage;
import io.rondo.plan.storage.Storage;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Finds the storage for a URI by its scheme. Storages of other systems, such as {@code hdfs}, are loaded from the class
 * path.
 */
public final class Storages {
    private final Map<String, Storage> byScheme = new ConcurrentHashMap<>();

    private final Function<String, Storage> others;

    /**
     * For an engine without Rondo's store. {@code others} gives the storage of each scheme but {@code file}, or throws.
     */
    public static Storages localAnd(Function<String, Storage> others) {
        return new Storages(new LocalStorage(), others);
    }

    /** All storages but Rondo's store. */
    public static Storages withoutStore() {
        return new Storages();
    }

    private Storages(Storage local, Function<String, Storage> others) {
        this.others = others;
        add(local);
    }

    public Storages(FileStore store) {
        this();
        add(new RondoStorage(store));
    }

    private Storages() {
        this(new LocalStorage(), scheme -> null);
        ServiceLoader.load(Storage.class, Storages.class.getClassLoader()).forEach(this::add);
    }

    private void add(Storage storage) {
        byScheme.put(storage.scheme(), storage);
    }

    public Storage of(String uri) {
        int colon = uri.indexOf(':');
        Storage storage = colon < 0 ? null : byScheme.computeIfAbsent(uri.substring(0, colon), others);
        if (storage == null) {
            throw RondoException.user(
                    "unknown-scheme",
                    "There is no storage for " + uri + ". The schemes known here are " + byScheme.keySet() + ".");
        }
        return storage;
    }

    /** The storage for an output that is not in Rondo's store. */
    public OutputStorage output(String uri) {
        if (of(uri) instanceof OutputStorage output) {
            return output;
        }
        throw RondoException.user("unknown-scheme", "Nothing can be written to " + uri + ".");
    }
}
