package io.rondo.formats.file;

import io.rondo.engine.recorded.graph.ColumnDirectories;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the columns that Hive, Spark and DuckDB keep in names of directories, such as {@code year=2024}, and leave out
 * of the files.
 */
public final class DirectoryColumns {
    private static final Pattern ESCAPES = Pattern.compile("(?:%\\p{XDigit}{2})++");

    private DirectoryColumns() {}

    /** The values by their columns, from the outermost directory on; a value may be null. */
    public static Map<String, String> of(String uri) {
        String path = uri.startsWith("file:") ? unescaped(uri) : uri; // only these URIs escape their path
        Map<String, String> columns = new LinkedHashMap<>();
        for (String directory : path.substring(0, path.lastIndexOf('/') + 1).split("/", -1)) {
            String[] parts = directory.split("=", 2);
            if (parts.length == 2) {
                columns.put(unescaped(parts[0]), parts[1].equals(ColumnDirectories.NULL) ? null : unescaped(parts[1]));
            }
        }
        return columns;
    }

    private static String unescaped(String name) {
        return ESCAPES.matcher(name)
                .replaceAll(run -> Matcher.quoteReplacement(URLDecoder.decode(run.group(), StandardCharsets.UTF_8)));
    }
}
