package io.rondo.iceberg;

import io.rondo.api.IllegalPlan;
import io.rondo.formats.table.Tables;
import io.rondo.iceberg.catalog.CatalogAddress;
import io.rondo.iceberg.catalog.TableAddress;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * A catalog of Iceberg tables, which a job reads and writes as records. Components are matched with columns by name, as
 * in files. It connects to nothing before the job is submitted. Immutable.
 *
 * <pre>{@code
 * Iceberg lake = Iceberg.rest("https://catalog.example.com").secret("token", () -> System.getenv("LAKE_TOKEN"));
 * plan.read(lake.table("shop.orders").read(Order.class));
 * }</pre>
 */
public final class Iceberg {
    private final CatalogAddress catalog;

    private Iceberg(CatalogAddress catalog) {
        this.catalog = catalog;
    }

    /**
     * A REST catalog. If it hands out keys for a table's bucket, they are used for that table.
     *
     * @param uri without {@code /v1}
     * @throws IllegalPlan if it is no URI of HTTP or HTTPS
     */
    public static Iceberg rest(String uri) {
        return new Iceberg(CatalogAddress.rest(uri));
    }

    /**
     * A catalog in a database, as Spark's of type {@code jdbc} and PyIceberg's of type {@code sql}. Rondo has the
     * drivers of PostgreSQL and SQLite; a job brings any other with {@code bin/submit --libjars}.
     *
     * @param url a JDBC URL; its parameters appear in no name or message
     * @param warehouse the directory for new tables, in any of Rondo's storages
     * @throws IllegalPlan if the URL is no JDBC URL
     */
    public static Iceberg jdbc(String url, String warehouse) {
        return new Iceberg(CatalogAddress.jdbc(url, warehouse));
    }

    /**
     * A table without its catalog, as one file of its metadata describes it. It can only be read.
     *
     * @param path such as {@code s3://lake/orders/metadata/v7.metadata.json}
     * @throws IllegalPlan if no such file can have that name
     */
    public static IcebergTable metadata(String path) {
        return new IcebergTable(TableAddress.of(CatalogAddress.metadataFile(path), "metadata.json"));
    }

    /**
     * The catalog of this name, in place of {@code default}. A database keeps the tables of each name apart, so give
     * the one that other programs use: {@code lake} for Spark's {@code spark.sql.catalog.lake}.
     */
    public Iceberg name(String name) {
        return new Iceberg(catalog.named(name));
    }

    /** The same catalog with one of Iceberg's catalog properties, such as {@code warehouse} or {@code jdbc.user}. */
    public Iceberg property(String key, String value) {
        return new Iceberg(catalog.with(key, () -> value));
    }

    /**
     * The same catalog with a property such as {@code token} or {@code credential}, which is fetched for each connection, and
     * so is not stored with the job's arguments. Null leaves the property out.
     */
    public Iceberg secret(String key, Callable<String> value) {
        return new Iceberg(catalog.withSecret(key, value));
    }

    /** The same JDBC catalog with the password of its database, which is the secret {@code jdbc.password}. */
    public Iceberg password(Callable<String> password) {
        return secret("jdbc.password", password);
    }

    /**
     * A table, which need not exist yet.
     *
     * @param name with its namespace, such as {@code shop.orders}; a part that has a dot stands in backticks
     * @throws IllegalPlan if it is no such name
     */
    public IcebergTable table(String name) {
        return new IcebergTable(TableAddress.of(catalog, name));
    }

    /** The tables of a namespace, for rows without a record. It is written as in {@link #table}. */
    public Tables tables(String namespace) {
        return new IcebergTables(
                catalog,
                List.of(TableAddress.of(catalog, namespace + ".any")
                        .identifier()
                        .namespace()
                        .levels()));
    }
}
