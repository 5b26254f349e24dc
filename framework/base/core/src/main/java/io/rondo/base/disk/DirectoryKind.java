package io.rondo.base.disk;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A kind of daemon that keeps its files in a directory. A directory without a marker file is recognised by its
 * content: all files are {@code distinctive} or {@code common}, and at least one is {@code distinctive}.
 *
 * @param name as it stands in messages and in the marker file, such as {@code storage node}
 * @param distinctive accepts files that no other program writes
 * @param common accepts files of the daemon whose names other programs use too
 */
public record DirectoryKind(String name, Predicate<Path> distinctive, Predicate<Path> common) {
    /** The only kind whose directory may contain the directories of other daemons. */
    public static final String MINICLUSTER = "minicluster";

    /** Returns a kind whose files are recognised by name, with two regular expressions. */
    public static DirectoryKind of(String name, String distinctive, String common) {
        return new DirectoryKind(name, named(distinctive), named(common));
    }

    /** Accepts files and directories whose whole name matches. */
    public static Predicate<Path> named(String expression) {
        Pattern pattern = Pattern.compile(expression);
        return file -> pattern.matcher(file.getFileName().toString()).matches();
    }

    /** Returns the files that a daemon of this kind did not write; all files if none is distinctive. */
    List<Path> unexpected(List<Path> found) {
        return found.stream().anyMatch(distinctive)
                ? found.stream().filter(distinctive.or(common).negate()).toList()
                : found;
    }
}
