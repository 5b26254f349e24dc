package io.rondo.iceberg.catalog;

import io.rondo.api.IllegalPlan;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.iceberg.catalog.TableIdentifier;

/** A table's name in a catalog. Its {@link #toString} has no secrets, and is equal in all processes. */
public record TableAddress(CatalogAddress catalog, List<String> parts) {
    private static final String KIND = "Iceberg table ";
    private static final Pattern PART = Pattern.compile("`([^`\0]+)`|([^.`\0]+)");
    private static final Pattern NAME = Pattern.compile("(?:%1$s)(?:\\.(?:%1$s))+".formatted(PART));

    public static TableAddress of(CatalogAddress catalog, String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalPlan("'" + name + "' is no name of an Iceberg table. Write it as NAMESPACE.TABLE.");
        }
        return new TableAddress(
                catalog,
                PART.matcher(name)
                        .results()
                        .map(part -> part.group(1) == null ? part.group(2) : part.group(1))
                        .toList());
    }

    /** The table of the same catalog whose {@link #toString} begins a text, before this delimiter. */
    public Optional<TableAddress> siblingIn(String text, String delimiter) {
        int end = text.indexOf(" of " + catalog + delimiter, KIND.length());
        return text.startsWith(KIND) && end > 0
                ? Optional.of(text.substring(KIND.length(), end))
                        .filter(NAME.asMatchPredicate())
                        .map(name -> of(catalog, name))
                : Optional.empty();
    }

    public TableIdentifier identifier() {
        return TableIdentifier.of(parts.toArray(String[]::new));
    }

    /** As the program wrote it. */
    public String name() {
        return parts.stream()
                .map(part -> part.contains(".") ? "`" + part + "`" : part)
                .collect(Collectors.joining("."));
    }

    @Override
    public String toString() {
        return KIND + name() + " of " + catalog;
    }
}
