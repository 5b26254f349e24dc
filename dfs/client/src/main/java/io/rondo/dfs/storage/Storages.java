package io.rondo.dfs.storage;

import io.rondo.base.error.RondoException;
import io.rondo.base.integration.Integrations;
import io.rondo.dfs.client.FileStore;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.BucketGrant;
import io.rondo.engine.data.storage.BucketGrants;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.data.storage.StorageFinder;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Finds the storage for a URI by its scheme. Storages of other systems, such as {@code hdfs}, come from the class
 * path, or from an {@linkplain Integrations integration} when its scheme is first used.
 */
public final class Storages {
    private final Map<String, Storage> byScheme = new ConcurrentHashMap<>();

    /** Weak on both sides, since such a storage would keep its job's classes loaded. */
    private final Map<ClassLoader, Map<String, Reference<Storage>>> ofJobs = new WeakHashMap<>();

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
        this(new LocalStorage(), Storages::ofIntegration);
        ServiceLoader.load(Storage.class, Storages.class.getClassLoader()).forEach(this::add);
    }

    private static Storage ofIntegration(String scheme) {
        return Integrations.installed().providers(Storage.class, scheme).stream()
                .filter(storage -> storage.scheme().equals(scheme))
                .findFirst()
                .orElse(null);
    }

    /**
     * These storages for a job that must not use this process's credentials: buckets are reached only by the grants.
     */
    public Storages limitedTo(BucketGrant.Source grants) {
        return localAnd(scheme -> {
            Storage own = byScheme.computeIfAbsent(scheme, others);
            if (own == null) {
                throw RondoException.user(
                        "unknown-scheme",
                        "The workers of this cluster do not read " + scheme + ":, since jobs must not use their"
                                + " credentials. Copy the data to rondo:, hdfs: or s3:.");
            }
            return own instanceof BucketStorage ? bucketGrants().storage(scheme, grants) : own;
        });
    }

    /** Loads the integration for buckets. */
    public static BucketGrants bucketGrants() {
        return Buckets.GRANTS.orElseThrow(() -> RondoException.user(
                "unknown-scheme", "This installation lacks rondo-s3, the integration for buckets."));
    }

    private static final class Buckets {
        static final Optional<BucketGrants> GRANTS = service(BucketGrants.class, "s3");
    }

    /** From the class path, or else from the integration of a scheme. */
    private static <T> Optional<T> service(Class<T> type, String scheme) {
        return ServiceLoader.load(type, Storages.class.getClassLoader())
                .findFirst()
                .or(() -> Integrations.installed().providers(type, scheme).stream()
                        .findFirst());
    }

    private void add(Storage storage) {
        byScheme.put(storage.scheme(), storage);
    }

    public Storage of(String uri) {
        int colon = uri.indexOf(':');
        Storage storage = colon < 0 ? null : byScheme.computeIfAbsent(uri.substring(0, colon), others);
        if (storage != null) {
            return storage;
        }
        String scheme = uri.substring(0, Math.max(0, colon));
        return ofJob(scheme).orElseThrow(() -> {
            Set<String> known = new TreeSet<>(byScheme.keySet());
            known.addAll(Integrations.installed().schemes());
            return RondoException.user(
                    "unknown-scheme",
                    "There is no storage for " + uri + ". The schemes known here are " + known + "."
                            + Hadoop.FINDER
                                    .map(finder -> " " + finder.advice(scheme))
                                    .orElse(""));
        });
    }

    /** A storage in the jars of the job that this thread works for. */
    private Optional<Storage> ofJob(String scheme) {
        ClassLoader jars = Objects.requireNonNullElse(
                Thread.currentThread().getContextClassLoader(), Storages.class.getClassLoader());
        synchronized (ofJobs) {
            Map<String, Reference<Storage>> known = ofJobs.computeIfAbsent(jars, loader -> new HashMap<>());
            Optional<Storage> storage = Optional.ofNullable(known.get(scheme))
                    .map(Reference::get)
                    .or(() -> Hadoop.FINDER.flatMap(finder -> finder.find(scheme, jars)));
            storage.ifPresent(found -> known.put(scheme, new WeakReference<>(found)));
            return storage;
        }
    }

    private static final class Hadoop {
        static final Optional<StorageFinder> FINDER = service(StorageFinder.class, "hdfs");
    }

    /** The storage for an output that is not in Rondo's store. */
    public OutputStorage output(String uri) {
        if (of(uri) instanceof OutputStorage output) {
            return output;
        }
        throw RondoException.user("unknown-scheme", "Nothing can be written to " + uri + ".");
    }
}
