package io.rondo.iceberg.catalog;

import io.rondo.api.IllegalPlan;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.io.ConnectorRefusal;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.Catalog;
import org.apache.iceberg.catalog.SupportsNamespaces;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.BadRequestException;
import org.apache.iceberg.exceptions.ForbiddenException;
import org.apache.iceberg.exceptions.NoSuchNamespaceException;
import org.apache.iceberg.exceptions.NoSuchTableException;
import org.apache.iceberg.exceptions.NoSuchWarehouseException;
import org.apache.iceberg.exceptions.NotAuthorizedException;
import org.apache.iceberg.exceptions.NotFoundException;
import org.apache.iceberg.jdbc.JdbcCatalog;
import org.apache.iceberg.rest.RESTCatalog;
import org.apache.iceberg.rest.RESTClient;
import org.apache.iceberg.rest.RESTSessionCatalog;

/**
 * A connection to a catalog, whose tables reach their files by a {@link StorageIo} with the rights of the job that this
 * thread works for. Its tables must not be used after it is closed. For one thread.
 */
public final class OpenCatalog implements Closeable {
    private static final int MAX_CAUSES = 20;
    private static final int MAX_MESSAGE = 500;

    /** The classes of SQL states that say that login, database or rights are wrong. */
    private static final List<String> LASTING_STATES = List.of("28", "3D", "42");

    /** PostgreSQL's state, and the standard one. */
    private static final List<String> NO_SUCH_TABLE = List.of("42P01", "42S02");

    private final CatalogAddress address;
    private final Map<String, String> properties;
    private Catalog catalog;
    private JobConnections connections;

    private OpenCatalog(CatalogAddress address) throws Exception {
        this.address = address;
        this.properties = address.fetchProperties();
    }

    /** Changes nothing. Throws as {@link #worded}. */
    public static OpenCatalog toRead(CatalogAddress address) throws Exception {
        return new OpenCatalog(address).connect(false);
    }

    /** Creates the tables of a JDBC catalog in a database that lacks them. Throws as {@link #worded}. */
    public static OpenCatalog toWrite(CatalogAddress address) throws Exception {
        return new OpenCatalog(address).connect(true);
    }

    /** False for a database that holds no catalog yet. Changes nothing, and throws as {@link #worded}. */
    public static boolean exists(CatalogAddress address) throws Exception {
        Matcher sqlite = Pattern.compile("jdbc:sqlite:([^:?]+)(\\?.*)?").matcher(address.uri());
        if (!address.isJdbc()) {
            return true;
        } else if (sqlite.matches() && Files.notExists(Path.of(sqlite.group(1)))) {
            return false; // a connection would create the file
        }
        OpenCatalog unopened = new OpenCatalog(address);
        try (var connections = new JobConnections(address.uri(), unopened.properties)) {
            return connections.holdsCatalogs();
        } catch (RuntimeException | SQLException e) {
            throw unopened.worded(e);
        }
    }

    private OpenCatalog connect(boolean writing) throws Exception {
        try {
            if (address.isJdbc()) {
                connectToDatabase(writing);
            } else if (address.isMetadataFile()) {
                catalog = new MetadataFile(Locations.absolute(address.uri()), new StorageIo());
            } else {
                connectToServer();
            }
            return this;
        } catch (RuntimeException | SQLException e) {
            close();
            throw worded(e);
        }
    }

    private void connectToDatabase(boolean writing) throws SQLException, InterruptedException {
        if (properties.containsKey(VendedKeys.ENDPOINT) && !properties.containsKey(VendedKeys.KEY_ID)) {
            throw new IllegalPlan("The property " + VendedKeys.ENDPOINT + " counts only with " + VendedKeys.KEY_ID
                    + ". Leave it out, and name the endpoint as for any bucket: by AWS_ENDPOINT_URL, or in the"
                    + " workers' file of buckets.");
        }
        connections = new JobConnections(address.uri(), properties);
        if (!writing && !connections.holdsCatalogs()) {
            throw new ConnectorRefusal("The database holds no Iceberg catalog, and so no table. Check its URL.");
        }
        properties.compute("warehouse", (key, path) -> Locations.absolute(path));
        StorageIo files = new StorageIo(JobStorages.current());
        files.initialize(properties);
        catalog = new JdbcCatalog(ignored -> files, ignored -> connections, writing);
        catalog.initialize(address.name(), properties);
    }

    private void connectToServer() {
        properties.putIfAbsent("header.X-Iceberg-Access-Delegation", "vended-credentials");
        // Both would start threads that outlive the job.
        properties.putIfAbsent("rest-metrics-reporting-enabled", "false");
        properties.putIfAbsent("token-refresh-enabled", "false");
        properties.putIfAbsent("rest.client.connection-timeout-ms", "20000");
        properties.putIfAbsent("rest.client.socket-timeout-ms", "120000");
        SignedRequests.useIfAskedFor(properties);
        Function<String, Storage> storages = JobStorages.current();
        catalog = new RESTCatalog() {
            @Override
            public Table loadTable(TableIdentifier name) {
                Table table = super.loadTable(name);
                if (table.io() instanceof StorageIo files) {
                    files.keys().renewBy(renewal(address, name, storages));
                }
                return table;
            }

            /** Not by the property io-impl, which servers replace with a class of their own choice. */
            @Override
            protected RESTSessionCatalog newSessionCatalog(Function<Map<String, String>, RESTClient> clients) {
                return new RESTSessionCatalog(clients, (session, ofTable) -> {
                    StorageIo files = new StorageIo(storages);
                    files.initialize(ofTable);
                    return files;
                });
            }
        };
        catalog.initialize(address.name(), properties);
    }

    /** On a connection of its own, since a task reads on in other threads and after its catalog is closed. */
    private static Callable<VendedKeys> renewal(
            CatalogAddress address, TableIdentifier name, Function<String, Storage> storages) {
        ClassLoader ofJob = Thread.currentThread().getContextClassLoader();
        return () -> {
            ClassLoader before = Thread.currentThread().getContextClassLoader();
            Thread.currentThread().setContextClassLoader(ofJob);
            JobStorages.Use use = JobStorages.use(storages);
            try (use;
                    OpenCatalog open = toRead(address)) {
                try {
                    return StorageIo.of(open.catalog.loadTable(name)).keys();
                } catch (RuntimeException e) {
                    throw open.worded(e);
                }
            } finally {
                Thread.currentThread().setContextClassLoader(before);
            }
        };
    }

    public Catalog catalog() {
        return catalog;
    }

    public SupportsNamespaces namespaces() {
        return (SupportsNamespaces) catalog;
    }

    /** Loads the table as it is now. Throws {@link ConnectorRefusal} if there is none, and otherwise as {@link #worded}. */
    public Table load(TableAddress table) throws Exception {
        try {
            try {
                return loadSignedIn(table.identifier());
            } catch (NoSuchTableException | NoSuchNamespaceException e) {
                throw new ConnectorRefusal(whyMissing(table));
            }
        } catch (RuntimeException | SQLException e) {
            throw worded(e);
        }
    }

    /** A token may expire during long work. The library would renew it in a thread that outlives the job. */
    private Table loadSignedIn(TableIdentifier name) throws Exception {
        try {
            return catalog.loadTable(name);
        } catch (NotAuthorizedException expired) {
            close();
            properties.putAll(address.fetchProperties());
            connectToServer();
            return catalog.loadTable(name);
        }
    }

    private String whyMissing(TableAddress table) throws SQLException, InterruptedException {
        List<String> others = connections == null ? List.of() : connections.catalogsWith(table.identifier());
        if (!others.isEmpty() && !others.contains(address.name())) {
            return "The catalog named " + address.name() + " has no such table, but " + String.join(" and ", others)
                    + " in the same database has. Give the catalog's name: .name(\"" + others.get(0) + "\").";
        }
        Optional<String> selector = Selectors.refusal(this, table.identifier());
        if (selector.isPresent()) {
            return selector.get();
        }
        return namespaces().namespaceExists(table.identifier().namespace())
                ? "There is no such table. Check its name."
                : "There is no namespace " + table.identifier().namespace() + ". Check the table's name.";
    }

    /**
     * What to throw for a failure of the catalog or of a table's files: a {@link ConnectorRefusal} if trying again cannot
     * help, and otherwise an {@link IOException}. Neither has secrets, nor a cause, which might. An {@link IllegalPlan}
     * stays one.
     */
    public Exception worded(Exception failure) {
        List<Throwable> causes = Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .toList();
        for (Throwable cause : causes) {
            if (cause instanceof IllegalPlan || cause instanceof ConnectorRefusal) {
                return (RuntimeException) cause;
            } else if (cause instanceof RondoException e) {
                return e.kind() == ErrorKind.USER
                        ? new ConnectorRefusal(e.getMessage())
                        : new IOException(e.getMessage());
            } else if (cause instanceof NotAuthorizedException || cause instanceof ForbiddenException) {
                return new ConnectorRefusal("The catalog denies access (" + said(cause) + "). Check the "
                        + (SignedRequests.isUsed(properties)
                                ? "AWS key, rest.signing-name and rest.signing-region, and the key's"
                                : "secret token or credential, and its")
                        + " rights.");
            } else if (cause instanceof SQLException e && lacksOwnTables(e)) {
                return new ConnectorRefusal(
                        "The catalog's table iceberg_tables lies in another schema than the URL's, and"
                                + " Iceberg keeps only one in a database. Name that schema in the URL; .name(…) tells the"
                                + " catalogs in it apart.");
            } else if (cause instanceof BadRequestException
                    || cause instanceof NoSuchWarehouseException
                    || cause instanceof SQLException e && isLasting(e)) {
                return new ConnectorRefusal("The catalog refuses the request: " + said(cause));
            } else if (cause instanceof NotFoundException && cause.getCause() == null) {
                return new IOException(said(cause));
            }
        }
        Throwable reason = causes.stream()
                .filter(cause -> cause instanceof SQLException)
                .findFirst()
                .orElse(causes.get(causes.size() - 1));
        return new IOException("The catalog or a file of the table cannot be reached or used: " + said(reason));
    }

    /** The library creates its tables only if no schema has them. */
    private static boolean lacksOwnTables(SQLException e) {
        return e.getSQLState() != null
                && NO_SUCH_TABLE.contains(e.getSQLState())
                && String.valueOf(e.getMessage()).contains("iceberg_tables");
    }

    private static boolean isLasting(SQLException e) {
        return e.getSQLState() != null && LASTING_STATES.stream().anyMatch(e.getSQLState()::startsWith);
    }

    private String said(Throwable cause) {
        String text = address.hiddenIn(Objects.requireNonNullElse(cause.getMessage(), cause.toString()), properties);
        return text.length() > MAX_MESSAGE ? text.substring(0, MAX_MESSAGE) + "…" : text;
    }

    @Override
    public void close() throws IOException {
        if (catalog instanceof Closeable open) {
            open.close();
        }
        if (connections != null && !connections.isClosed()) {
            connections.close();
        }
    }
}
