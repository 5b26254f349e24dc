package io.rondo.dfs.model;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.text.Excerpt;
import io.rondo.base.text.Surrogates;
import java.util.ArrayList;
import java.util.List;

/**
 * A path in the store, as the list of its names. Repeated and trailing slashes are ignored, so equal places are equal
 * paths.
 */
public record StorePath(List<String> names) {
    public static final StorePath ROOT = new StorePath(List.of());

    /** The engine's own directory, which listings hide. */
    public static final String ENGINE_DIRECTORY = "/.rondo";

    /** Holds a directory for each running workflow. Jobs may write their outputs into these. */
    public static final String TEMPORARY_DIRECTORY = ENGINE_DIRECTORY + "/temporary";

    /** Like HDFS's limits. They make each path fit into a message and bound the depth of the tree. */
    public static final int MAX_NAMES = 1_000;

    private static final int MAX_CHARACTERS = 8_000;
    private static final int MAX_NAME = 1_000;
    /** The limits as text for error messages. */
    public static final String LIMITS = MAX_NAMES + " names and " + MAX_CHARACTERS + " characters";

    public StorePath {
        names = List.copyOf(names);
    }

    /** Parses a path from a user. Throws {@code bad-path} if it breaks a rule or a limit. */
    public static StorePath of(String path) {
        if (!path.startsWith("/")) {
            throw bad("A path in the store begins with /, and " + excerpt(path) + " does not.");
        }
        if (path.length() > MAX_CHARACTERS) {
            throw bad("A path has at most " + MAX_CHARACTERS + " characters, and " + excerpt(path) + " has "
                    + path.length() + ".");
        }
        StorePath known = known(path);
        for (String name : known.names) {
            if (!isName(name)) {
                throw bad("The path " + excerpt(path) + " contains the invalid name " + excerpt(name) + ".");
            }
        }
        return known.requireShallow();
    }

    /** Parses a path that was checked before. An earlier version may have allowed more. */
    public static StorePath known(String path) {
        List<String> names = new ArrayList<>();
        for (String name : path.split("/")) {
            if (!name.isEmpty()) {
                names.add(name);
            }
        }
        return new StorePath(names);
    }

    /** Whether a string is a valid name of a file or directory. */
    public static boolean isName(String name) {
        return !name.isEmpty()
                && !name.equals(".")
                && !name.equals("..")
                && name.indexOf('/') < 0
                && Surrogates.lone(name, 0) == name.length() // such a name cannot be encoded in UTF-8
                && name.length() <= MAX_NAME;
    }

    /** Whether {@link #of} accepts a path of this size. */
    public static boolean isWithinLimits(int names, int characters) {
        return names <= MAX_NAMES && characters <= MAX_CHARACTERS;
    }

    private StorePath requireShallow() {
        if (names.size() > MAX_NAMES) {
            throw bad("A path has at most " + MAX_NAMES + " names, and " + excerpt(toString()) + " has " + names.size()
                    + ".");
        }
        return this;
    }

    private static String excerpt(String path) {
        return Excerpt.shortened(path, 200);
    }

    /** The refusal of a request for a path at which there is nothing. */
    public static RondoException missing(String path) {
        return RondoException.user(ErrorCode.NO_SUCH_PATH, "There is no " + path + " in the store.");
    }

    private static RondoException bad(String message) {
        return RondoException.user(ErrorCode.BAD_PATH, message);
    }

    public boolean isRoot() {
        return names.isEmpty();
    }

    /** The parent directory; for the root, the root. */
    public StorePath parent() {
        return isRoot() ? this : new StorePath(names.subList(0, names.size() - 1));
    }

    /** The last name; empty for the root. */
    public String name() {
        return isRoot() ? "" : names.get(names.size() - 1);
    }

    /** Whether the other path is this path or below it. */
    public boolean contains(StorePath other) {
        return other.names.size() >= names.size()
                && other.names.subList(0, names.size()).equals(names);
    }

    /** Whether one of the two paths contains the other. */
    public boolean overlaps(StorePath other) {
        return contains(other) || other.contains(this);
    }

    @Override
    public String toString() {
        return "/" + String.join("/", names);
    }
}
