package io.rondo.engine.planned.targets;

import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.Storage.Entry;
import io.rondo.engine.planned.listing.InputFiles.Found;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Tells which files of an incremental input may still be growing, by their names, their ages and their writers. */
final class Uploads {
    /** How {@code hadoop fs -put}, WinSCP, rclone, Flume, gsutil, browsers and others end a name until the file is whole. */
    private static final List<String> SUFFIXES = List.of(
            "._copying_",
            ".filepart",
            ".part",
            ".partial",
            ".tmp",
            ".temp",
            ".gstmp",
            ".crdownload",
            ".download",
            ".inprogress",
            ".uploading");

    /** No upload stands still for so long, and no clock is so far ahead. */
    private static final Duration OVERDUE = Duration.ofDays(1);

    private final List<String> suffixes;
    private final Duration minAge;
    private final Instant now;

    /** @param paths as the program gives them; one that ends in such a suffix asks for these files */
    Uploads(List<String> paths, Duration minAge, Instant now) {
        this.suffixes = SUFFIXES.stream()
                .filter(suffix -> paths.stream().noneMatch(path -> asksFor(path, suffix)))
                .toList();
        this.minAge = minAge;
        this.now = now;
    }

    /** A path may be a list, and have alternatives in braces. */
    private static boolean asksFor(String path, String suffix) {
        return Stream.of(path.split("[,}]", -1)).anyMatch(piece -> endsWith(piece, suffix));
    }

    private static boolean endsWith(String name, String suffix) {
        return name.regionMatches(true, name.length() - suffix.length(), suffix, 0, suffix.length());
    }

    boolean hasTemporaryName(Entry file) {
        return suffixes.stream().anyMatch(suffix -> endsWith(file.uri(), suffix));
    }

    boolean mayGrow(Found found) {
        return found.storage().isBeingWritten(found.file()) || isTooYoung(found.file());
    }

    private boolean isTooYoung(Entry file) {
        if (minAge.isZero()) {
            return false;
        } else if (file.modifiedMillis() == 0 && !file.uri().startsWith("file:")) {
            throw RondoException.user(
                    "input-unreadable",
                    "The age of " + file.uri() + " is not known, since its file system tells no times. Leave out"
                            + " --min-age.");
        }
        return age(file).compareTo(minAge) < 0;
    }

    /** Whether a file that waits would wait for ever, or nearly: it is old and stays unfinished, or is dated far ahead. */
    boolean isOverdue(Found found) {
        Entry file = found.file();
        return hasTemporaryName(file) || found.storage().isBeingWritten(file)
                ? age(file).compareTo(OVERDUE) > 0
                : age(file).negated().compareTo(OVERDUE) > 0;
    }

    private Duration age(Entry file) {
        return Duration.between(Instant.ofEpochMilli(file.modifiedMillis()), now);
    }
}
