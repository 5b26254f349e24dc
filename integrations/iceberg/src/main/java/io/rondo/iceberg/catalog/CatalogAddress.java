package io.rondo.iceberg.catalog;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.planned.io.Passwords;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;

/**
 * How to reach a catalog. Its {@link #toString} has no secrets.
 *
 * @param uri of HTTP or JDBC, or the path of a {@link MetadataFile}
 * @param secrets the keys of the properties whose values no message may show
 */
public record CatalogAddress(String uri, String name, Map<String, Callable<String>> properties, Set<String> secrets) {
    private static final String DEFAULT_NAME = "default";
    private static final Pattern PARAMETERS = Pattern.compile("(?s)[?;,(:&/][\\w.]+=.*");
    private static final Pattern BEFORE_HOST = Pattern.compile("(?s)^(jdbc:\\w+:(?://)?).*@");

    /** They would replace what this integration is made of. */
    private static final Set<String> FIXED = Set.of("uri", "type", "catalog-impl", "io-impl");

    public static CatalogAddress rest(String uri) {
        if (!uri.matches("https?://[^/@?#\\s]+(/[^?#\\s]*)?")) {
            throw new IllegalPlan("The URI of a REST catalog is written like https://host:8181/path, without a user"
                    + " or parameters. Give those with property and secret.");
        }
        return new CatalogAddress(uri.replaceFirst("/+$", ""), DEFAULT_NAME, Map.of(), Set.of());
    }

    public static CatalogAddress jdbc(String url, String warehouse) {
        if (!url.matches("(?s)jdbc:\\w+:.*") || url.matches("(?s)jdbc:postgresql:([^=]*@|[^?]*=).*")) {
            throw new IllegalPlan("The catalog's URL is no JDBC URL. Write it like jdbc:postgresql://host/name?user=ann"
                    + " or jdbc:sqlite:/data/catalog.db.");
        }
        if (warehouse.isEmpty()) {
            throw new IllegalPlan("The catalog's warehouse is empty. Name the directory for new tables.");
        }
        return new CatalogAddress(url, DEFAULT_NAME, Map.of(), Set.of()).with("warehouse", () -> warehouse);
    }

    public static CatalogAddress metadataFile(String path) {
        if (!path.matches("(?s)(?!https?:|jdbc:).*\\.metadata\\.json(\\.gz)?")) {
            throw new IllegalPlan("The metadata of a table is a file in one of Rondo's storages whose name ends in"
                    + " .metadata.json. Name the latest in the table's directory metadata.");
        }
        return new CatalogAddress(path, DEFAULT_NAME, Map.of(), Set.of());
    }

    public boolean isMetadataFile() {
        return !isJdbc() && !uri.matches("(?s)https?:.*");
    }

    public CatalogAddress named(String other) {
        return new CatalogAddress(uri, other, properties, secrets);
    }

    public CatalogAddress with(String key, Callable<String> value) {
        if (FIXED.contains(key)) {
            throw new IllegalPlan("Rondo sets the catalog property " + key + " itself. Leave it out.");
        }
        Map<String, Callable<String>> more = new HashMap<>(properties);
        more.put(key, value);
        return new CatalogAddress(uri, name, Map.copyOf(more), secrets);
    }

    public CatalogAddress withSecret(String key, Callable<String> value) {
        Set<String> more = new HashSet<>(secrets);
        more.add(key);
        return new CatalogAddress(uri, name, properties, Set.copyOf(more)).with(key, value);
    }

    boolean isJdbc() {
        return uri.startsWith("jdbc:");
    }

    /** Asks for the values of all properties. */
    Map<String, String> fetchProperties() throws Exception {
        Map<String, String> values = new HashMap<>(Map.of("uri", uri));
        for (Map.Entry<String, Callable<String>> property : properties.entrySet()) {
            String value = property.getValue().call();
            if (value != null) {
                values.put(property.getKey(), value);
            }
        }
        return values;
    }

    /** Another system's message without the URL's parameters and the values of secrets. */
    String hiddenIn(String message, Map<String, String> values) {
        String hidden = message.replace(uri, place());
        for (Map.Entry<String, String> property : values.entrySet()) {
            String value = property.getValue();
            boolean secret = secrets.contains(property.getKey())
                    || Passwords.hiddenInSetting(property.getKey(), "").equals("***");
            hidden = secret && !value.isEmpty() ? hidden.replace(value, "***") : hidden;
        }
        return Passwords.hiddenIn(hidden);
    }

    private String place() {
        return isJdbc()
                ? BEFORE_HOST.matcher(PARAMETERS.matcher(uri).replaceFirst("")).replaceFirst("$1")
                : uri;
    }

    @Override
    public String toString() {
        return name.equals(DEFAULT_NAME) ? place() : name + " in " + place();
    }
}
