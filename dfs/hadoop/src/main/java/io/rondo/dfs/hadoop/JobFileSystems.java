package io.rondo.dfs.hadoop;

import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.storage.RondoStorage;
import io.rondo.dfs.storage.Storages;
import io.rondo.plan.storage.BucketStorage;
import io.rondo.plan.storage.JobStorages;
import io.rondo.plan.storage.Storage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.hadoop.conf.Configuration;

/**
 * Lets Hadoop's code reach {@code rondo:}, {@code s3:} and {@code s3a:} through the storages of the job that it works for,
 * and so with that job's rights. Hadoop shares file systems within a JVM, and jobs make threads and configurations of their
 * own, so the storages are remembered for the whole process. A task process serves one user, and any other one engine.
 */
public final class JobFileSystems {
    private static final List<String> BUCKET_SCHEMES = List.of("s3", "s3a");

    private static final Map<String, Function<String, Storage>> BY_ADDRESS = new ConcurrentHashMap<>();

    /** Null until a job has used this process. */
    private static volatile Function<String, Storage> latest;

    private static final Set<String> SPARED = ConcurrentHashMap.newKeySet();

    private JobFileSystems() {}

    /**
     * Lets the next deletion of this path in a store do nothing. Hadoop's client deletes a job's files whenever its
     * submission throws, and cannot be told that the job may run nevertheless.
     */
    public static void spareOnce(String path) {
        SPARED.add(path);
    }

    static boolean takeSparing(String path) {
        return SPARED.remove(path);
    }

    /** Makes buckets known to all configurations of this process, unless it has Hadoop's own client for them. */
    public static void addBuckets() {
        if (JobFileSystems.class.getClassLoader().getResource("org/apache/hadoop/fs/s3a/S3AFileSystem.class") == null) {
            Configuration.addDefaultResource("rondo-buckets.xml");
        }
    }

    /** For the client of an embedded engine: {@code rondo:/data} is in the store of these storages from now on. */
    public static void use(Function<String, Storage> storages) {
        latest = storages;
        addBuckets();
    }

    /**
     * Uses the storages of the job that this thread works for, if it does.
     *
     * @param addresses by which paths name that job's own store, separated by commas; may be null
     */
    public static void useThoseOfThread(String addresses) {
        JobStorages.find().ifPresent(storages -> {
            use(storages);
            if (addresses != null) {
                ClusterAddresses.addresses(addresses).forEach(address -> BY_ADDRESS.put(address, storages));
            }
        });
    }

    /** The site's configuration, for a recovery. */
    public static Configuration ofSite() {
        Configuration conf = SiteConfiguration.ofEnvironment();
        adapt(conf);
        return conf;
    }

    /** Replaces what a job's configuration says of the classes for buckets, which are those of its client. */
    public static void adapt(Configuration conf) {
        for (String scheme : BUCKET_SCHEMES) {
            conf.set("fs." + scheme + ".impl", JobBucketFileSystem.class.getName());
            conf.set("mapreduce.outputcommitter.factory.scheme." + scheme, "");
        }
    }

    /**
     * Empty unless it is the store of a job that this process works for.
     *
     * @param authority of a URI; may be null
     */
    static Optional<FileStore> store(String authority) {
        return Optional.ofNullable(authority == null ? latest : BY_ADDRESS.get(authority))
                .map(storages -> ((RondoStorage) storages.apply("rondo:/")).store());
    }

    /** The storage of a bucket. Unless a worker grants the access, settings such as {@code fs.s3a.endpoint} count. */
    public static BucketStorage bucket(String uri, Configuration conf) {
        Storage storage = JobStorages.find()
                .or(() -> Optional.ofNullable(latest))
                .orElseGet(() -> Storages.withoutStore()::of)
                .apply(uri);
        return ((BucketStorage) storage).withS3aSettings(conf::get);
    }
}
