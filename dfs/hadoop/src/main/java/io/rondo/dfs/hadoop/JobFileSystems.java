package io.rondo.dfs.hadoop;

import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.storage.RondoStorage;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.data.storage.Storage;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Function;
import org.apache.hadoop.conf.Configuration;

/**
 * Lets Hadoop's code reach {@code rondo:}, {@code s3:} and {@code s3a:} through the storages of the job that it works for,
 * and so with that job's rights. Hadoop shares file systems within a JVM, and jobs make threads and configurations of their
 * own, so a thread without a job borrows from one that has a job. A task process serves one user, and any other one engine.
 */
public final class JobFileSystems {
    private static final List<String> BUCKET_SCHEMES = List.of("s3", "s3a");

    /** The latest comes first. */
    private static final Deque<Lent> LENT = new ConcurrentLinkedDeque<>();

    /** The settings of the system that owns this process and its Hadoop, such as Spark. Null if Rondo does. */
    private static volatile Configuration host;

    /** @param addresses by which paths name the store of these storages */
    private record Lent(Function<String, Storage> storages, List<String> addresses) {}

    private JobFileSystems() {}

    /** For a process of another system, whose settings jobs inherit, and whose own file systems must stay as they are. */
    public static void hostedBy(Configuration settings) {
        host = settings;
    }

    /** Copies the settings of the {@linkplain #hostedBy host}, if there is one. */
    public static void inherit(Configuration conf) {
        if (host != null) {
            host.forEach(setting -> {
                if (!setting.getKey().startsWith("fs.s3a.")) { // the job's storages have those that count
                    conf.set(setting.getKey(), setting.getValue());
                }
            });
            // Hadoop's cache would give the host's client to the job, or the job's to the host.
            BUCKET_SCHEMES.forEach(scheme -> conf.setBoolean("fs." + scheme + ".impl.disable.cache", true));
        }
    }

    /** Makes buckets known to all configurations of this process, unless it has a host or Hadoop's own client for them. */
    public static void addBuckets() {
        if (host == null
                && JobFileSystems.class.getClassLoader().getResource("org/apache/hadoop/fs/s3a/S3AFileSystem.class")
                        == null) {
            Configuration.addDefaultResource("rondo-buckets.xml");
        }
    }

    /** For the client of an embedded engine: {@code rondo:/data} is in the store of these storages from now on. */
    public static void use(Function<String, Storage> storages) {
        LENT.addFirst(new Lent(storages, List.of()));
        addBuckets();
    }

    /**
     * Uses the storages of the job that this thread works for, for as long as it does.
     *
     * @param addresses by which paths name that job's own store, separated by commas; may be null
     */
    public static void useThoseOfThread(String addresses) {
        HadoopLogin.ensure();
        JobStorages.find().ifPresent(storages -> {
            Lent lent = new Lent(storages, addresses == null ? List.of() : ClusterAddresses.addresses(addresses));
            LENT.addFirst(lent);
            JobStorages.atEnd(() -> LENT.remove(lent));
            addBuckets();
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
        return lent(authority).map(storages -> ((RondoStorage) storages.apply("rondo:/")).store());
    }

    private static Optional<Function<String, Storage>> lent(String authority) {
        List<Function<String, Storage>> all = LENT.stream()
                .filter(lent -> authority == null || lent.addresses.contains(authority))
                .map(Lent::storages)
                .toList();
        return all.isEmpty() // as always in the jar for Hadoop's clients, which lacks the engine's classes
                ? Optional.empty()
                : JobStorages.find().filter(all::contains).or(all.stream()::findFirst);
    }

    /** The storage of a bucket. Unless a worker grants the access, settings such as {@code fs.s3a.endpoint} count. */
    public static BucketStorage bucket(String uri, Configuration conf) {
        Storage storage = JobStorages.find()
                .or(() -> lent(null))
                .orElseGet(() -> Storages.withoutStore()::of)
                .apply(uri);
        return ((BucketStorage) storage).withS3aSettings(conf::get);
    }
}
