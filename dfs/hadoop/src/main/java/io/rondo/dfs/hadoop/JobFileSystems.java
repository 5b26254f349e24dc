package io.rondo.dfs.hadoop;

import io.rondo.base.error.RondoException;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.storage.RondoStorage;
import io.rondo.dfs.storage.Storages;
import io.rondo.plan.storage.BucketStorage;
import io.rondo.plan.storage.JobStorages;
import io.rondo.plan.storage.Storage;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.hadoop.conf.Configuration;

/**
 * Lets Hadoop's code reach {@code rondo:}, {@code s3:} and {@code s3a:} through the storages of the job that it works for,
 * and so with that job's rights. Hadoop shares file systems within a JVM, and jobs make threads and configurations of their
 * own, so the storages are remembered for the whole process. A task process serves one user, and any other one engine.
 */
public final class JobFileSystems {
    private static final List<String> BUCKET_SCHEMES = List.of("s3", "s3a");

    /** Null until a job has used this process. */
    private static volatile Function<String, Storage> latest;

    private JobFileSystems() {}

    /** Makes buckets known to all configurations of this process, unless it has Hadoop's own client for them. */
    public static void addBuckets() {
        if (JobFileSystems.class.getClassLoader().getResource("org/apache/hadoop/fs/s3a/S3AFileSystem.class") == null) {
            Configuration.addDefaultResource("rondo-buckets.xml");
        }
    }

    /** For a client: paths like {@code rondo:/data} are in the store of these storages from now on. */
    public static void use(Function<String, Storage> storages) {
        latest = storages;
        addBuckets();
    }

    /** Uses the storages of the job that this thread works for, if it does. */
    public static void useThoseOfThread() {
        JobStorages.find().filter(storages -> storages != latest).ifPresent(JobFileSystems::use);
    }

    /** Replaces what a job's configuration says of the classes for buckets, which are those of its client. */
    public static void adapt(Configuration conf) {
        for (String scheme : BUCKET_SCHEMES) {
            conf.set("fs." + scheme + ".impl", JobBucketFileSystem.class.getName());
            conf.set("mapreduce.outputcommitter.factory.scheme." + scheme, "");
        }
    }

    private static Optional<Function<String, Storage>> storages() {
        Function<String, Storage> remembered = latest;
        return remembered == null ? Optional.empty() : JobStorages.find().or(() -> Optional.of(remembered));
    }

    /** Empty outside a job, and in a recovery. */
    static Optional<FileStore> store() {
        try {
            return storages().map(storages -> ((RondoStorage) storages.apply("rondo:/")).store());
        } catch (RondoException e) {
            if (e.code().equals("unknown-scheme")) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** The storage of a bucket. Unless a worker grants the access, settings such as {@code fs.s3a.endpoint} count. */
    public static BucketStorage bucket(String uri, Configuration conf) {
        Storage storage =
                storages().orElseGet(() -> Storages.withoutStore()::of).apply(uri);
        return ((BucketStorage) storage).withS3aSettings(conf::get);
    }
}
