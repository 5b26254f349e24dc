package io.rondo.iceberg.write;

import java.util.function.UnaryOperator;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.Transactions;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.CommitStateUnknownException;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.LocationProvider;

/**
 * Lets a transaction try its commit once, on the metadata that was loaded, with manifests that are named after the try.
 *
 * <p>The library would repeat a commit that the catalog has refused, and delete its manifests if that fails. But a client
 * that sends a request again can be refused because its first request was executed, and the table then needs them.
 */
final class OneTry implements TableOperations {
    /** Another commit has come first, which may be this one. The library neither retries nor cleans up after it. */
    static final class Overtaken extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Overtaken(CommitFailedException cause) {
            super(cause);
        }
    }

    private final TableOperations table;
    private final TableMetadata loaded;
    private final UnaryOperator<String> locations;

    static Transaction on(Table table, JobManifests manifests, String tag) {
        return Transactions.newTransaction(
                table.name(),
                new OneTry(((HasTableOperations) table).operations(), name -> manifests.location(name, tag)));
    }

    /** @param locations gives the location of a manifest for the library's name */
    private OneTry(TableOperations table, UnaryOperator<String> locations) {
        this.table = table;
        this.loaded = table.current();
        this.locations = locations;
    }

    @Override
    public TableMetadata current() {
        return loaded;
    }

    @Override
    public TableMetadata refresh() {
        return loaded;
    }

    @Override
    public void commit(TableMetadata base, TableMetadata changed) {
        try {
            table.commit(base, changed);
        } catch (CommitFailedException e) {
            throw new Overtaken(e);
        } catch (RuntimeException e) { // such as an expired token, after which the library would clean up too
            throw new CommitStateUnknownException(e);
        }
    }

    @Override
    public boolean requireStrictCleanup() {
        return true;
    }

    @Override
    public String metadataFileLocation(String name) {
        return locations.apply(name);
    }

    @Override
    public FileIO io() {
        return table.io();
    }

    @Override
    public LocationProvider locationProvider() {
        return table.locationProvider();
    }
}
