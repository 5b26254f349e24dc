package io.rondo.spark.task;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.hadoop.HadoopStorage;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.data.storage.Storage;
import java.io.IOException;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Supplier;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;

/**
 * The file systems of jobs on Spark: local files as everywhere in Rondo, and all others by Spark's Hadoop, whose
 * settings may hold the credentials. Buckets are served by Rondo's own storage, since Hadoop's could commit only by
 * copying, file by file. If Spark has a file system for them, its settings count.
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
        return scheme.matches("s3a?")
                ? Storages.bucketGrants().likeS3a(scheme, name -> setting(hadoop, name))
                : new HadoopStorage(scheme, hadoop);
    }

    /** Also from Hadoop's stores of credentials. */
    private static String setting(Configuration hadoop, String name) {
        try {
            char[] value = hadoop.getPassword(name);
            return value == null ? null : new String(value);
        } catch (IOException e) {
            throw new RondoException(
                    ErrorKind.USER,
                    "bucket-settings-unusable",
                    "Spark's setting " + name + " cannot be read (" + e.getMessage()
                            + "). Check its store of credentials.",
                    e);
        }
    }

    private static Optional<Storage> ownStorage(String scheme) {
        return ServiceLoader.load(Storage.class, SparkStorages.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .filter(storage -> storage.scheme().equals(scheme))
                .findFirst();
    }
}
