package io.rondo.iceberg.catalog;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.OutputFile;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.data.storage.WritableStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.iceberg.Table;
import org.apache.iceberg.io.StorageCredential;
import org.apache.iceberg.io.SupportsBulkOperations;
import org.apache.iceberg.io.SupportsStorageCredentials;

/** The files of tables, in the storages of a job. All its methods take Iceberg's {@link Locations}. Thread-safe. */
public final class StorageIo implements SupportsBulkOperations, SupportsStorageCredentials {
    private static final long serialVersionUID = 1L;

    /** The values of the header, by those of {@code s3.sse.type}. */
    private static final Map<String, String> ENCRYPTIONS =
            Map.of("s3", "AES256", "kms", "aws:kms", "dsse-kms", "aws:kms:dsse");

    private final transient Function<String, Storage> storages;
    private transient volatile Map<String, String> properties = Map.of();
    private transient volatile List<StorageCredential> credentials = List.of();
    private transient volatile VendedKeys keys = new VendedKeys(Map.of(), List.of());

    /** With the storages of the job that this thread works for. */
    public StorageIo() {
        this(JobStorages.current());
    }

    /** @param storages finds the storage of a URI */
    public StorageIo(Function<String, Storage> storages) {
        this.storages = storages;
    }

    /** That of a table of an {@link OpenCatalog}. */
    public static StorageIo of(Table table) {
        if (table.io() instanceof StorageIo files) {
            return files;
        }
        throw new IllegalPlan("The table is encrypted, or its catalog demands the file access "
                + table.io().getClass().getName() + ". Rondo supports neither.");
    }

    @Override
    public void initialize(Map<String, String> ofCatalog) {
        properties = ofCatalog;
        keys = new VendedKeys(properties, credentials);
    }

    @Override
    public void setCredentials(List<StorageCredential> vended) {
        credentials = List.copyOf(vended);
        keys = new VendedKeys(properties, credentials);
    }

    @Override
    public List<StorageCredential> credentials() {
        return credentials;
    }

    /** Empty, since the library copies them into places that are shown. */
    @Override
    public Map<String, String> properties() {
        return Map.of();
    }

    /** Whether the location is reached with a key of the catalog, and not with the job's own rights. */
    public boolean hasKeyFor(String location) {
        return keys.grant(location).isPresent();
    }

    VendedKeys keys() {
        return keys;
    }

    /** Throws {@link IllegalPlan} if the catalog asks for an encryption that new files would not get. */
    public void requireWritesAsAsked() {
        String type = encryptionType(properties);
        if (!type.equals("none") && !ENCRYPTIONS.containsKey(type)) {
            throw new IllegalPlan("The catalog's property s3.sse.type is " + type + ", which Rondo does not support."
                    + " Choose s3, kms or dsse-kms, or remove it for the bucket's default.");
        }
    }

    private static String encryptionType(Map<String, String> config) {
        return config.getOrDefault("s3.sse.type", "none").toLowerCase(Locale.ROOT);
    }

    public Storage storage(String location) {
        Storage storage = keys.storage(location)
                .map(Storage.class::cast)
                .orElseGet(() -> storages.apply(Locations.uri(location)));
        if (storage instanceof BucketStorage bucket) {
            Map<String, String> config = keys.config(location);
            String algorithm = ENCRYPTIONS.get(encryptionType(config));
            if (algorithm != null) {
                return bucket.encrypting(
                        algorithm, algorithm.startsWith("aws:kms") ? config.getOrDefault("s3.sse.key", "") : "");
            }
        }
        return storage;
    }

    /** The URI by which its {@link #storage} knows a location. */
    public static String uri(String location) {
        return Locations.uri(location);
    }

    public Optional<Storage.Entry> stat(String location) throws IOException {
        return storage(location).stat(Locations.uri(location));
    }

    /** Throws {@link NoSuchFileException} if there is none. */
    public InputFile open(String location) throws IOException {
        Storage.Entry file = stat(location)
                .filter(entry -> !entry.directory())
                .orElseThrow(() -> new NoSuchFileException(location, null, "the table's file is missing"));
        return storage(location)
                .open(new FileSlice(file.uri(), file.identity(), 0, file.length(), file.length(), List.of()));
    }

    /** Creates a file and its directories. A bucket replaces a file that exists; the other storages refuse. */
    public OutputFile create(String location) throws IOException {
        String uri = Locations.uri(location);
        Storage storage = storage(location);
        if (storage instanceof BucketStorage bucket) {
            return bucket.create(uri);
        } else if (storage instanceof WritableStorage store) {
            return store.create(uri);
        }
        OutputStorage directories = writable(storage, location);
        directories.makeDirectories(uri.substring(0, uri.lastIndexOf('/')));
        return directories.create(uri);
    }

    /** The locations of all files below a directory, at any depth; none if it does not exist. */
    public List<String> listTree(String directory) throws IOException {
        Storage storage = storage(directory);
        if (storage instanceof BucketStorage bucket) {
            return bucket.listTree(directory).stream().map(Storage.Entry::uri).toList();
        }
        List<String> files = new ArrayList<>();
        if (stat(directory).filter(Storage.Entry::directory).isPresent()) {
            for (Storage.Entry child : storage.list(Locations.uri(directory))) {
                String location = directory + "/" + storage.name(child);
                files.addAll(child.directory() ? listTree(location) : List.of(location));
            }
        }
        return files;
    }

    /** Deletes a file, if it exists. Outside buckets it may also be a directory, with all that is in it. */
    public void delete(String location) throws IOException {
        Storage storage = storage(location);
        if (storage instanceof BucketStorage bucket) {
            bucket.delete(List.of(location));
        } else if (storage instanceof WritableStorage store) {
            store.deleteTree(location);
        } else {
            writable(storage, location).deleteTree(Locations.uri(location));
        }
    }

    private static OutputStorage writable(Storage storage, String location) {
        if (storage instanceof OutputStorage output && !storage.readOnly()) {
            return output;
        }
        throw new IllegalPlan("Nothing can be written to " + location + ", since " + storage.scheme()
                + ": is only read. Keep the table in a local directory, rondo:, hdfs: or s3:.");
    }

    @Override
    public org.apache.iceberg.io.InputFile newInputFile(String location) {
        return new TableFile(this, location, TableFile.UNKNOWN_LENGTH);
    }

    @Override
    public org.apache.iceberg.io.InputFile newInputFile(String location, long length) {
        return new TableFile(this, location, length);
    }

    @Override
    public org.apache.iceberg.io.OutputFile newOutputFile(String location) {
        return new TableFile(this, location, TableFile.UNKNOWN_LENGTH);
    }

    @Override
    public void deleteFile(String location) {
        try {
            delete(location);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Without this, the library would delete in its own pool of threads, which outlives a job. */
    @Override
    public void deleteFiles(Iterable<String> locations) {
        locations.forEach(this::deleteFile);
    }
}
