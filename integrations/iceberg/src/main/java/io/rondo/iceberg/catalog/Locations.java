package io.rondo.iceberg.catalog;

import java.nio.file.Path;
import java.util.regex.Pattern;

/** Iceberg's locations look like URIs, but nothing in them is escaped: a {@code %20} is part of a file's name. */
final class Locations {
    private static final Pattern SCHEME = Pattern.compile("(?s)[a-zA-Z][a-zA-Z0-9+.-]+:/.*");
    private static final Pattern LOCAL = Pattern.compile("^file:(//(localhost)?(?=/))?");

    private Locations() {}

    /** The location of a path that a user gave, which may be relative. */
    static String absolute(String path) {
        return SCHEME.matcher(path).matches()
                ? path
                : "file://" + Path.of(path).toAbsolutePath().normalize();
    }

    /** The URI by which Rondo's storages know a location. */
    static String uri(String location) {
        if (SCHEME.matcher(location).matches() && !location.startsWith("file:")) {
            return location;
        }
        return Path.of(LOCAL.matcher(location).replaceFirst("")).toUri().toString();
    }
}
