package io.rondo.spark;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.client.engine.LocalDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;

/**
 * Finds by its name a file that was given to {@code spark-submit} with {@code --jars} or {@code --files}. YARN and
 * Kubernetes put those into a driver's working directory; in client mode and on a standalone cluster they stay where
 * they are. Closing removes the copies. For one thread.
 */
final class GivenFiles implements AutoCloseable {
    private static final String HADOOP = "spark.hadoop.";

    private final Map<?, ?> settings;
    private LocalDirectory copies;

    /** @param settings Spark's */
    GivenFiles(Map<?, ?> settings) {
        this.settings = settings;
    }

    /** The path of the file on this machine. A name that was not given, or that exists as it is, stays as it is. */
    String locate(String name) {
        if (name.contains("/") || Files.exists(Path.of(name))) {
            return name;
        }
        return Stream.of("spark.jars", "spark.files", "spark.yarn.dist.jars", "spark.yarn.dist.files")
                .map(settings::get)
                .filter(Objects::nonNull)
                .flatMap(list -> Stream.of(list.toString().split(",")))
                .map(GivenFiles::uri)
                .filter(uri -> ("/" + uri.getPath()).endsWith("/" + name))
                .findFirst()
                .map(uri -> local(uri, name))
                .orElse(name);
    }

    /** Spark leaves a path as it is if it comes from a setting. */
    private static URI uri(String given) {
        try {
            return URI.create(given.strip());
        } catch (IllegalArgumentException e) {
            return new org.apache.hadoop.fs.Path(given.strip()).toUri();
        }
    }

    private String local(URI uri, String name) {
        if (Objects.requireNonNullElse(uri.getScheme(), "file").matches("file|local")) {
            if (!Files.exists(Path.of(uri.getPath()))) {
                throw RondoException.user(
                        "file-missing",
                        "The driver's machine has no file " + uri.getPath() + ". A standalone cluster does not copy"
                                + " local files to a driver: give spark-submit an hdfs: or http: address, or a path that"
                                + " all workers see.");
            }
            return uri.getPath();
        }
        copies = copies == null ? LocalDirectory.make() : copies;
        try (FileSystem system = FileSystem.newInstance(uri, hadoop());
                InputStream in = system.open(new org.apache.hadoop.fs.Path(uri))) {
            Path copy = Files.createTempDirectory(copies.path(), "given-").resolve(name);
            Files.copy(in, copy);
            return copy.toString();
        } catch (IOException e) {
            throw new RondoException(
                    ErrorKind.USER,
                    "file-unreadable",
                    "The file " + name + " that was given to spark-submit cannot be fetched: " + e,
                    e);
        }
    }

    /** As Spark will have it. Spark starts only once the program is checked. */
    private Configuration hadoop() {
        Configuration hadoop = new Configuration();
        hadoop.setClassLoader(SparkDriver.SPARK_LOADER);
        settings.forEach((name, value) -> {
            if (name.toString().startsWith(HADOOP)) {
                hadoop.set(name.toString().substring(HADOOP.length()), value.toString());
            }
        });
        return hadoop;
    }

    @Override
    public void close() {
        if (copies != null) {
            copies.close();
        }
    }
}
