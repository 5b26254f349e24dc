package io.rondo.formats.parquet;

import java.util.List;
import java.util.Locale;

/**
 * A column of a table whose files may be older than its schema, and so name their columns by ids.
 *
 * @param name what the table calls it now
 * @param storedNames what files without ids may call it, exactly or {@link #inAnyCase}
 * @param absent its value in a file that lacks it, as {@code ScalarType.convert} takes it; may be null
 * @param children the members of a struct, the element of a list, or the key and the value of a map
 */
public record TableColumn(int id, String name, List<String> storedNames, Object absent, List<TableColumn> children) {
    /** The stored name that stands for all spellings of a name in upper and lower case. No column is called so. */
    public static String inAnyCase(String name) {
        return "\0" + name.toLowerCase(Locale.ROOT);
    }
}
