package io.rondo.formats.parquet;

import java.util.List;

/**
 * A column of a table whose files may be older than its schema, and so name their columns by ids.
 *
 * @param name what the table calls it now
 * @param storedNames what files without ids may call it
 * @param absent its value in a file that lacks it, as {@code ScalarType.convert} takes it; may be null
 * @param children the members of a struct, the element of a list, or the key and the value of a map
 */
public record TableColumn(int id, String name, List<String> storedNames, Object absent, List<TableColumn> children) {}
