package io.rondo.spark.task;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.hadoop.HadoopStorage;
import io.rondo.dfs.storage.Storages;
import io.rondo.plan.storage.Storage;
import java.io.IOException;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Supplier;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;

/**
 * The file systems of jobs on Spark: local files as everywhere in Rondo, and all others by Spark's Hadoop, whose
 * settings may hold the credentials. Where that has no file system for buckets, Rondo's own storage serves them.
 */
public final class SparkStorages {
    /** Why paths in the store are refused, and what to do. */
    public static final String NO_STORE = "Jobs on Spark neither read nor write Rondo's store."
            + " Copy the data with bin/fs -cp, or run the job with --cluster.";

    private SparkStorages() {}

    /** @param hadoop asked when another scheme than {@code file} is first used */
    public static Storages of(Supplier<Configuration> hadoop) {
        return Storages.localAnd(scheme -> storage(scheme, hadoop.get()));
    }

    private static Storage storage(String scheme, Configuration hadoop) {
        if (scheme.equals("rondo")) {
            throw RondoException.user("unknown-scheme", NO_STORE);
        }
        try {
            FileSystem.getFileSystemClass(scheme, hadoop);
        } catch (IOException | RuntimeException e) {
            return ownStorage(scheme)
                    .orElseThrow(() -> new RondoException(
                            ErrorKind.USER,
                            "unknown-scheme",
                            "Spark has no file system for " + scheme + ": (" + e.getMessage()
                                    + "). Check the path, or add the file system's jars to Spark.",
                            e));
        }
        return new HadoopStorage(scheme, hadoop);
    }

    private static Optional<Storage> ownStorage(String scheme) {
        return ServiceLoader.load(Storage.class, SparkStorages.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .filter(storage -> storage.scheme().equals(scheme))
                .findFirst();
    }
}
