package io.rondo.engine.planned.analysis;

import io.rondo.engine.planned.analysis.code.KnownClasses;
import java.io.File;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Hashes by its text a value whose fields {@link CapturedValues} does not know: a path, an address, or an object of a library's class that
 * defines {@code equals} and {@code toString}, such as a tree of JSON or a time of Joda. Its fields would show caches too.
 */
final class PrintedValues {
    /** As {@link Object#toString} prints a part that has no value. */
    private static final Pattern IDENTITY = Pattern.compile("@[0-9a-f]{4,8}(?![\\w.])");

    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");

    private PrintedValues() {}

    /** Not for a library's collections, which may fetch their elements. */
    static boolean printsItsValue(Class<?> type) {
        if (!KnownClasses.isOfUser(type)) {
            return type == File.class || type == URI.class || type == URL.class || Path.class.isAssignableFrom(type);
        }
        try {
            return !Collection.class.isAssignableFrom(type)
                    && !Map.class.isAssignableFrom(type)
                    && type.getMethod("equals", Object.class).getDeclaringClass() != Object.class
                    && type.getMethod("toString").getDeclaringClass() != Object.class;
        } catch (NoSuchMethodException | LinkageError ofInterfaceOrUnreadable) {
            return false;
        }
    }

    /** The order of the words does not count, since it may be that of a set. Empty if the text depends on the process. */
    static OptionalLong hash(Object value) {
        String text = value.toString();
        if (IDENTITY.matcher(text).find() || isInOwnDirectory(text)) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(WORD.matcher(text)
                .results()
                .mapToLong(word -> CapturedValues.mix(0, word.group().hashCode()))
                .sum());
    }

    /** Each process has its own scratch files, and its own copies of the job's files. */
    private static boolean isInOwnDirectory(String path) {
        return Stream.of("file:", "jar:", System.getProperty("java.io.tmpdir"), System.getProperty("user.dir"))
                .anyMatch(path::startsWith);
    }
}
