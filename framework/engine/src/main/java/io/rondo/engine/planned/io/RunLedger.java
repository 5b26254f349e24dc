package io.rondo.engine.planned.io;

import io.rondo.engine.data.storage.Storage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * What a database or an Iceberg table remembers of the runs that write to it: durable texts by their keys. A key consists
 * of lower-case letters, digits, dots and hyphens. Thread-safe.
 */
public interface RunLedger {
    /** How long a ledger keeps the claim of a job that has ended. Its table's {@link TableMemory} keeps the id. */
    Duration RETENTION = Duration.ofDays(30);

    /** The most such claims. */
    int MAX_IDS = 10_000;

    /** A path within the target, beside which runs keep their records as they do beside an output. */
    record Site(Storage storage, String uri) {}

    /** A digest that can be a part of a key. */
    static String digest(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8))
                .toString()
                .replace("-", "");
    }

    /**
     * The names of a table in claims.
     *
     * @param full the one name that all spellings share
     * @param identity stays if the table is renamed; its full name if the database has nothing better
     * @param written those that a new claim gets; a claim of 0.6.0 has only the first
     * @param certain those that mean only this table, and that new claims have
     * @param likely those that are taken for it in a claim of 0.6.0
     */
    record Spellings(String full, String identity, List<String> written, List<String> certain, List<String> likely) {
        /** Of a table that has only this name. */
        public static Spellings of(String name) {
            return new Spellings(name, name, List.of(name), List.of(name), List.of(name));
        }
    }

    default Spellings spellingsOf(TrackedSink table) throws IOException {
        return Spellings.of(table.nameInLedger());
    }

    List<String> keys(String prefix) throws IOException;

    /** A value may be incomplete until its {@link #put} has returned. */
    Optional<String> get(String key) throws IOException;

    /** As {@link #get}, for those of the keys that have a value. */
    default Map<String, String> values(List<String> keys) throws IOException {
        Map<String, String> values = new HashMap<>();
        for (String key : keys) {
            get(key).ifPresent(value -> values.put(key, value));
        }
        return values;
    }

    /** All writers of a key give it the same value. */
    void put(String key, String value) throws IOException;

    void remove(Collection<String> keys) throws IOException;

    /** Empty if the target has no files that Rondo could write beside. */
    Optional<Site> site();

    /** The jobs that have not ended here, alive or not, by {@link io.rondo.api.io.Attempt#job}. */
    default Map<String, PendingTables> pendingCommits() throws IOException {
        return Map.of();
    }

    /** The entries of the latest commits once more, if other systems may take the ledger for litter. As it was opened. */
    default Map<String, String> copies() {
        return Map.of();
    }

    /** Changes the {@link #copies}, if it keeps any. */
    default void copy(Map<String, String> next) throws IOException {}
}
