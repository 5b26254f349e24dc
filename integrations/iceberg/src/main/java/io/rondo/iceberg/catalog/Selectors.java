package io.rondo.iceberg.catalog;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.iceberg.MetadataTableType;
import org.apache.iceberg.catalog.TableIdentifier;

/**
 * The names by which other engines select a part of a table, such as Spark's {@code shop.orders.branch_audit} and Trino's
 * {@code shop.orders$files}. A table of such a name would hide that part.
 */
public final class Selectors {
    private static final Pattern VERSION =
            Pattern.compile("(branch|tag)_.+|(snapshot_id|at_timestamp)_\\d+", Pattern.CASE_INSENSITIVE);

    private Selectors() {}

    /** If the name, which no table has, is a selector: sentences that say so, and what to do. */
    public static Optional<String> refusal(OpenCatalog open, TableIdentifier name) {
        int dollar = name.name().lastIndexOf('$');
        if (dollar > 0 && isMetadata(name.name().substring(dollar + 1))) {
            return ofMetadata(
                    open, TableIdentifier.of(name.namespace(), name.name().substring(0, dollar)));
        } else if (name.namespace().length() < 2) {
            return Optional.empty();
        }
        TableIdentifier table = TableIdentifier.of(name.namespace().levels());
        Matcher version = VERSION.matcher(name.name());
        if (!version.matches()) {
            return isMetadata(name.name()) ? ofMetadata(open, table) : Optional.empty();
        }
        String meaning = "In Spark this name means a " + (version.group(1) == null ? "snapshot" : version.group(1))
                + " of the table " + table
                + ". Name the table itself, and choose the version by toBranch or by the methods of scan().";
        if (open.catalog().tableExists(table)) {
            return Optional.of(meaning);
        }
        return open.namespaces().namespaceExists(name.namespace())
                ? Optional.empty()
                : Optional.of(meaning + " If " + table + " is meant as a namespace, create that first.");
    }

    private static boolean isMetadata(String word) {
        return MetadataTableType.from(word) != null || word.equalsIgnoreCase("changes");
    }

    private static Optional<String> ofMetadata(OpenCatalog open, TableIdentifier table) {
        return open.catalog().tableExists(table)
                ? Optional.of("To other engines this name means a table of metadata of " + table
                        + ", which Rondo does not support. Choose another name.")
                : Optional.empty();
    }
}
