package io.rondo.formats.table;

import io.rondo.engine.planned.io.Passwords;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Tables as a command names them. It serves Rondo's own modules, and is no part of the API.
 *
 * @param address a JDBC URL, or {@code iceberg:} and the URI of a catalog
 * @param schema or the namespace
 * @param password gives null if there is none
 * @param properties of an Iceberg catalog, as the secrets are
 */
public record Location(
        String address,
        Optional<String> schema,
        Callable<String> password,
        int connections,
        Map<String, String> properties,
        Map<String, Callable<String>> secrets) {
    public static final String JDBC = "jdbc:";
    public static final String ICEBERG = "iceberg:";

    /** An integration's way to its tables. */
    public interface Opener {
        /** Empty if the address is another integration's. */
        Optional<Tables> open(Location location);
    }

    public static boolean isAddress(String word) {
        return word.startsWith(JDBC) || word.startsWith(ICEBERG);
    }

    @Override
    public String toString() {
        return Passwords.hiddenIn(address);
    }
}
