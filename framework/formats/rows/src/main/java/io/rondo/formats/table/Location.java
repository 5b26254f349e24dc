package io.rondo.formats.table;

import io.rondo.api.IllegalPlan;
import io.rondo.api.Internal;
import io.rondo.engine.executed.connector.Connectors;
import io.rondo.engine.planned.io.Passwords;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;

/**
 * Where tables are, for a program that learns only from its arguments whether they are in a database or in Iceberg.
 * Immutable.
 */
public final class Location {
    @Internal
    public static final String JDBC = "jdbc:";

    @Internal
    public static final String ICEBERG = "iceberg:";

    @Internal
    public static final int USUAL_CONNECTIONS = 8;

    private final Parts parts;

    /** @param password gives null if there is none */
    @Internal
    public record Parts(
            String address,
            Optional<String> schema,
            Callable<String> password,
            int connections,
            Map<String, String> properties,
            Map<String, Callable<String>> secrets) {
        @Override
        public String toString() {
            return Passwords.hiddenIn(address);
        }
    }

    /** An integration's way to its tables. */
    @Internal
    public interface Opener {
        /** Empty if the address is another integration's. */
        Optional<Tables> open(Parts location);
    }

    private Location(Parts parts) {
        this.parts = parts;
    }

    /** @param address a JDBC URL, or {@code iceberg:} and the JDBC URL or REST URI of a catalog */
    public static Location of(String address) {
        return new Location(new Parts(address, Optional.empty(), () -> null, USUAL_CONNECTIONS, Map.of(), Map.of()));
    }

    /** A database's schema, or the namespace that Iceberg needs. */
    public Location schema(String name) {
        return new Location(new Parts(
                parts.address, Optional.of(name), parts.password, parts.connections, parts.properties, parts.secrets));
    }

    /** The password, or a REST catalog's token. Each process that connects fetches it. */
    public Location password(Callable<String> password) {
        return new Location(
                new Parts(parts.address, parts.schema, password, parts.connections, parts.properties, parts.secrets));
    }

    /** The most connections to a database; 8 by default. */
    public Location maxConnections(int most) {
        return new Location(
                new Parts(parts.address, parts.schema, parts.password, most, parts.properties, parts.secrets));
    }

    /** A property of an Iceberg catalog, such as {@code warehouse} or {@code name}. */
    public Location property(String key, String value) {
        return new Location(new Parts(
                parts.address,
                parts.schema,
                parts.password,
                parts.connections,
                with(parts.properties, key, value),
                parts.secrets));
    }

    /** A property that is fetched as the password is. */
    public Location secret(String key, Callable<String> value) {
        return new Location(new Parts(
                parts.address,
                parts.schema,
                parts.password,
                parts.connections,
                parts.properties,
                with(parts.secrets, key, value)));
    }

    private static <V> Map<String, V> with(Map<String, V> map, String key, V value) {
        Map<String, V> more = new HashMap<>(map);
        more.put(key, value);
        return more;
    }

    /** The tables at this location. It does not connect. */
    public Tables tables() {
        String address = parts.address;
        if (!isAddress(address) || (address.startsWith(ICEBERG) && parts.schema.isEmpty())) {
            throw new IllegalPlan(
                    "Tables need a JDBC URL, or iceberg: with a catalog's URI and a namespace, and not just " + this
                            + ".");
        }
        ClassLoader loader = Connectors.withIntegrations(Location.class.getClassLoader());
        for (Opener opener : ServiceLoader.load(Opener.class, loader)) {
            Optional<Tables> tables = opener.open(parts);
            if (tables.isPresent()) {
                return tables.get();
            }
        }
        throw new IllegalPlan("This installation lacks rondo-" + address.split(":", 2)[0] + ".");
    }

    /** Whether a word is the address of tables, and so no path. */
    public static boolean isAddress(String word) {
        return word.startsWith(JDBC) || word.startsWith(ICEBERG);
    }

    @Override
    public String toString() {
        return parts.toString();
    }
}
