package io.rondo.spark;

import io.rondo.base.error.RondoException;
import io.rondo.client.engine.TemporaryDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.UUID;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.spark.api.java.JavaSparkContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A temporary directory on a file system that all executors see. */
record SharedDirectory(FileSystem system, Path path) implements TemporaryDirectory {
    /** The setting of Spark that names the parent. */
    static final String PARENT = "spark.rondo.temporary";

    private static final Logger LOG = LoggerFactory.getLogger(SharedDirectory.class);

    /** Makes one in the parent that is set, or in the user's home on Hadoop's default file system. */
    static SharedDirectory make(JavaSparkContext spark) {
        Path parent = new Path(spark.getConf().get(PARENT, "."));
        try {
            FileSystem system = parent.getFileSystem(spark.hadoopConfiguration());
            if (!spark.getConf().contains(PARENT) && system.getUri().getScheme().equals("file")) {
                throw RondoException.user(
                        "setting-missing",
                        "The workflow stores records between its jobs."
                                + " Name a directory that all executors see in Spark's setting "
                                + PARENT + ".");
            }
            Path path = system.makeQualified(new Path(parent, "rondo-client-" + UUID.randomUUID()));
            system.mkdirs(path, new FsPermission("700"));
            return new SharedDirectory(system, path);
        } catch (IOException e) {
            throw new UncheckedIOException("no temporary directory can be made in " + parent, e);
        }
    }

    @Override
    public String output(String name) {
        return new Path(path, name).toString();
    }

    @Override
    public void remove(String name) {
        delete(new Path(path, name));
    }

    @Override
    public void close() {
        delete(path);
    }

    private void delete(Path directory) {
        try {
            system.delete(directory, true);
        } catch (IOException e) {
            LOG.warn("{} cannot be removed: {}", directory, e.toString());
        }
    }
}
