package io.rondo.iceberg;

import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.data.storage.Storage;
import io.rondo.iceberg.catalog.CatalogAddress;
import io.rondo.iceberg.catalog.OpenCatalog;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/**
 * A catalog that programs reach by two arguments, and tests with Iceberg's library.
 *
 * @param uri of JDBC or of a REST server
 */
public record TestCatalog(String uri, String warehouse) {
    public static TestCatalog sqlite(Path directory) {
        return new TestCatalog(
                "jdbc:sqlite:" + directory.resolve("catalog.db") + "?synchronous=off",
                directory.resolve("warehouse").toString());
    }

    public List<String> arguments() {
        return List.of(uri, warehouse);
    }

    public Iceberg iceberg() {
        return uri.startsWith("jdbc:") ? Iceberg.jdbc(uri, warehouse) : Iceberg.rest(uri);
    }

    /** For tables in local files. */
    public OpenCatalog open() throws Exception {
        return open(location -> new LocalStorage());
    }

    public OpenCatalog open(Function<String, Storage> storages) throws Exception {
        JobStorages.Use use = JobStorages.use(storages);
        try (use) {
            return OpenCatalog.toWrite(
                    uri.startsWith("jdbc:") ? CatalogAddress.jdbc(uri, warehouse) : CatalogAddress.rest(uri));
        }
    }
}
