package io.rondo.engine.planned.listing;

import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.data.storage.Storage.Entry;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Refuses the directory of a Delta, Hudi or Iceberg table as an input. Only the table's log says which files and rows
 * belong to it: the directory also has those that were deleted, replaced or never committed.
 */
final class TableDirectories {
    private static final String DELTA = "_delta_log";
    private static final String HUDI = ".hoodie";
    private static final String ICEBERG = "metadata";

    private static final String ICEBERG_TABLE = "an Iceberg table";

    /** Where Iceberg keeps a table's partitions. */
    private static final String ICEBERG_DATA = "data";

    private final Listings listings;

    TableDirectories(Listings listings) {
        this.listings = listings;
    }

    /** Throws USER {@code input-is-table} if the directory is that of a table. */
    void requireNoTable(Storage storage, Entry directory) throws IOException {
        for (Entry child : listings.list(storage, directory)) {
            Optional<String> table = tableWithLog(storage, child);
            if (table.isPresent()) {
                throw refusal(directory, "is", table.get());
            }
        }
    }

    /** The same for a table's partition, such as {@code table/day=1}. Looks above a directory only if its name is such. */
    void requireNoPartition(Storage storage, Entry directory) {
        String uri = Listings.withoutLastSlash(directory);
        int slash = uri.lastIndexOf('/');
        // What follows two slashes is a host or a bucket.
        while (slash > 0 && uri.charAt(slash - 1) != '/' && isPartitionName(uri.substring(slash + 1))) {
            uri = uri.substring(0, slash);
            for (String log : List.of(DELTA, HUDI, ICEBERG)) {
                Optional<String> table = tableWithLogAt(storage, uri + "/" + log);
                if (table.isPresent()) {
                    throw refusal(directory, "is a part of", table.get());
                }
            }
            slash = uri.lastIndexOf('/');
        }
    }

    private static boolean isPartitionName(String name) {
        return name.indexOf('=') > 0 || name.equals(ICEBERG_DATA);
    }

    private Optional<String> tableWithLogAt(Storage storage, String uri) {
        try {
            Optional<Entry> log = listings.stat(storage, uri);
            return log.isPresent() ? tableWithLog(storage, log.get()) : Optional.empty();
        } catch (IOException | RondoException e) {
            return Optional.empty(); // a user may have the right to read the input, and nothing beside it
        }
    }

    private Optional<String> tableWithLog(Storage storage, Entry log) throws IOException {
        if (!log.directory()) {
            return Optional.empty();
        }
        return switch (storage.name(log)) {
            case DELTA -> Optional.of("a Delta table");
            case HUDI -> Optional.of("a Hudi table");
            case ICEBERG ->
                listings.list(storage, log).stream()
                                .anyMatch(file -> storage.name(file).matches(".+\\.metadata\\.json(\\.gz)?"))
                        ? Optional.of(ICEBERG_TABLE)
                        : Optional.empty();
            default -> Optional.empty();
        };
    }

    private static RondoException refusal(Entry directory, String is, String table) {
        String advice = table.equals(ICEBERG_TABLE)
                ? "Its files may hold rows that were deleted or replaced. Read it through its catalog (docs/reference/iceberg.md)"
                : "Rondo does not read its log, and its files may hold rows that were deleted or replaced. Export the table";
        return RondoException.user(
                "input-is-table",
                "The input " + directory.uri() + " " + is + " " + table + ". " + advice + ", or name the files with a"
                        + " pattern such as DIRECTORY/*.parquet if all of their rows are wanted.");
    }
}
