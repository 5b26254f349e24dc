package io.rondo.engine.executed.io;

import io.rondo.engine.recorded.graph.ColumnDirectories;
import io.rondo.engine.recorded.graph.OutputPlan;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Makes safe paths of the directory names that a program takes from its data. Characters are escaped as Hive does, so
 * Hive and Spark read the values of {@code country=…} as they were. Different names stay different, but for null and
 * the empty one.
 */
public final class DirectoryNames {
    private static final String ESCAPED = "\"#%'*:?\\{}[]^";
    private static final int MAX_NAME_BYTES = 255;
    private static final int MAX_PATH_BYTES = 1024;
    private static final int MAX_DEPTH = 32;
    private static final int SHOWN = 60;

    private DirectoryNames() {}

    /** The path within an output for a name that it has given a record. */
    public static String pathIn(OutputPlan<?, ?> output, String name) {
        return output.directory().orElseThrow() instanceof ColumnDirectories ? checked(name) : path(name);
    }

    /** The name by which records are grouped. */
    static String orDefault(String name) {
        return name == null || name.isEmpty() ? "null" : name;
    }

    /**
     * The relative path for a name that is not empty.
     *
     * @throws RefusedDirectory if file systems do not allow so long a path
     */
    static String path(String name) {
        StringBuilder path = new StringBuilder();
        for (int at = 0; at < name.length(); at = name.offsetByCodePoints(at, 1)) {
            int c = name.codePointAt(at);
            if (Character.getType(c) == Character.SURROGATE) {
                path.append(String.format("%%u%04X", c));
            } else if (needsEscape(name, at, at == 0 || path.charAt(path.length() - 1) == '/')) {
                path.append(String.format("%%%02X", c));
            } else {
                path.appendCodePoint(c);
            }
        }
        return checked(path.toString());
    }

    /**
     * Readers skip names that begin with a dot or an underscore, and a directory must not take the name of a part file.
     */
    private static boolean needsEscape(String name, int at, boolean first) {
        char c = name.charAt(at);
        if (c == '/') {
            return first || at == name.length() - 1;
        }
        return Character.isISOControl(c)
                || ESCAPED.indexOf(c) >= 0
                || first && (c == '.' || c == '_' || name.startsWith("part-m-", at) || name.startsWith("part-r-", at));
    }

    /** Returns a path that is escaped already, unless it is too long. */
    static String checked(String path) {
        List<String> names = List.of(path.split("/"));
        if (names.size() > MAX_DEPTH
                || bytes(path) > MAX_PATH_BYTES
                || names.stream().anyMatch(name -> bytes(name) > MAX_NAME_BYTES)) {
            throw new RefusedDirectory("The directory " + path.substring(0, path.offsetByCodePoints(0, SHOWN))
                    + "… has too long a name. The limits are " + MAX_NAME_BYTES + " bytes a level, " + MAX_DEPTH
                    + " levels, and " + MAX_PATH_BYTES + " bytes in all.");
        }
        return path;
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
