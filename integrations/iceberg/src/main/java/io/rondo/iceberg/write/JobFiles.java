package io.rondo.iceberg.write;

import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.iceberg.catalog.StorageIo;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.io.PositionOutputStream;
import org.apache.iceberg.util.LocationUtil;

/** A directory within a table that a job writes to. Its files are named relative to it. */
record JobFiles(StorageIo storage, String directory) {
    /** Holds the job's data files, and until it is cleaned its reservation and its lists of files. */
    static JobFiles data(Table table, String job) {
        return new JobFiles(StorageIo.of(table), root(table) + "/" + job);
    }

    /** The directory that has those of all jobs. */
    static String root(Table table) {
        String standard = LocationUtil.stripTrailingSlash(table.location()) + "/data";
        String data = table.properties().getOrDefault(TableProperties.WRITE_DATA_LOCATION, standard);
        return LocationUtil.stripTrailingSlash(data);
    }

    /** A part of the names of the files that Rondo writes for this table, and for no other that shares its directory. */
    static String stamp(Table table) {
        return "r" + HexFormat.of().toHexDigits(table.uuid().getLeastSignificantBits());
    }

    String location(String name) {
        return directory + "/" + name;
    }

    boolean has(String name) throws IOException {
        return storage.stat(location(name)).isPresent();
    }

    /** The stream is buffered. */
    PositionOutputStream create(String name) {
        return storage.newOutputFile(location(name)).create();
    }

    InputStream open(String name) {
        return storage.newInputFile(location(name)).newStream();
    }

    void write(String name, String text) throws IOException {
        try (OutputStream out = create(name)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Creates a file, unless it exists. */
    void ensure(String name, String text) throws IOException {
        try {
            if (!has(name)) {
                write(name, text);
            }
        } catch (IOException | RuntimeException e) {
            if (!has(name)) { // else another call has made it meanwhile
                throw e;
            }
        }
    }

    String read(String name) throws IOException {
        try (InputStream in = open(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    List<String> names() throws IOException {
        return storage.listTree(directory).stream()
                .map(file -> file.substring(file.lastIndexOf('/') + 1))
                .toList();
    }

    void delete(Collection<String> names) throws IOException {
        if (storage.storage(directory) instanceof BucketStorage bucket) {
            bucket.delete(names.stream().map(this::location).toList());
        } else {
            for (String name : names) {
                storage.delete(location(name));
            }
        }
    }

    /** Deletes files, and throws if a listing still has one of them. */
    void deleteAndCheck(Set<String> names) throws IOException {
        if (!names.isEmpty()) {
            delete(names);
            Optional<String> left = names().stream().filter(names::contains).findFirst();
            if (left.isPresent()) {
                throw new IOException(location(left.get()) + " is still there after its deletion.");
            }
        }
    }

    /**
     * A large file is an upload until it is closed. Polaris's keys may neither list nor abort uploads, which are then
     * left to the bucket's lifecycle rule.
     */
    void abortUploads(Predicate<String> locations) throws IOException {
        if (storage.storage(directory) instanceof BucketStorage bucket) {
            try {
                for (BucketStorage.Upload upload : bucket.uploadsIn(directory)) {
                    if (locations.test(upload.uri())) {
                        bucket.abort(upload);
                    }
                }
            } catch (RondoException e) {
                if (!e.code().equals("access-denied")) {
                    throw e;
                }
            }
        }
    }

    /** Only for the data of a job that is over, to which nothing of worth can be added meanwhile. */
    void removeIfEmpty() throws IOException {
        if (!(storage.storage(directory) instanceof BucketStorage) && names().isEmpty()) {
            storage.delete(directory);
        }
    }
}
