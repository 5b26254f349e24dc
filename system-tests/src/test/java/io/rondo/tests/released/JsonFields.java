package io.rondo.tests.released;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;
import java.util.Set;

/** Lists the fields of a document with their types, as in {@code jobs[].maps.done: number}. */
public final class JsonFields {
    /** Objects whose keys are data. */
    private static final Set<String> MAPS = Set.of("bundles", "settings");

    /** Values whose content depends on how long a job took. */
    private static final Set<String> OPAQUE = Set.of("counters", "findings");

    private JsonFields() {}

    public static void add(Listing listing, String heading, JsonNode document) {
        listing.add(heading);
        document.properties().forEach(field -> add(listing, heading, field.getKey(), field.getValue()));
    }

    private static void add(Listing listing, String heading, String path, JsonNode value) {
        String name = path.substring(path.lastIndexOf('.') + 1);
        String line = path + ": " + value.getNodeType().name().toLowerCase(Locale.ROOT);
        if (value.isEmpty() || OPAQUE.contains(name)) {
            listing.add(heading, line);
            return;
        }
        listing.imply(heading, line);
        value.properties()
                .forEach(field -> add(
                        listing, heading, path + "." + (MAPS.contains(name) ? "*" : field.getKey()), field.getValue()));
        if (value.isArray()) {
            value.forEach(element -> add(listing, heading, path + "[]", element));
        }
    }
}
