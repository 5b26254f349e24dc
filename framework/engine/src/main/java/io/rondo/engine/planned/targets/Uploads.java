package io.rondo.engine.planned.targets;

import io.rondo.api.io.InputFile;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.data.storage.Storage.Entry;
import io.rondo.engine.planned.listing.InputFiles.Found;
import io.rondo.plan.compress.Compressions;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tells which files of an incremental input may still be growing, by their names, their ages, their ends and their writers. */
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

    private static final List<String> BRACKETED = List.of("json", "jsonl", "xml");

    /** No upload stands still for so long, and no clock is so far ahead. */
    private static final Duration OVERDUE = Duration.ofDays(1);

    /** A sender that has paused for so long within a line is taken to have finished. */
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

    private static final int TAIL_BYTES = 256;

    private final List<String> suffixes;
    private final Duration minAge;
    private final boolean awaitsLineEnds;
    private final Instant now;

    /**
     * @param paths as the program gives them; one that ends in such a suffix asks for these files
     * @param awaitsLineEnds false if the user has said by their age which files are whole
     */
    Uploads(List<String> paths, Duration minAge, boolean awaitsLineEnds, Instant now) {
        this.awaitsLineEnds = awaitsLineEnds;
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
        return found.storage().isBeingWritten(found.file()) || isTooYoung(found.file()) || endsWithinLine(found);
    }

    /** Whether a file on a disk has just been written, and is text whose last line has no end. */
    private boolean endsWithinLine(Found found) {
        Entry file = found.file();
        if (!awaitsLineEnds
                || !file.uri().startsWith("file:")
                || file.length() == 0
                || age(file).abs().compareTo(LONGEST_PAUSE) >= 0) {
            return false;
        }
        byte[] tail = new byte[(int) Math.min(TAIL_BYTES, file.length())];
        try (InputFile content = found.storage().open(file.whole(Optional.empty()))) {
            if (Compressions.ofName(file.uri()).isPresent()) {
                return false; // its reader notices if it is cut
            }
            Storage.readFully(file, content, file.length() - tail.length, tail);
        } catch (IOException | RondoException e) {
            return false; // the task that reads the file says what is wrong with it
        }
        // JSON or XML that is cut after a bracket has whole rows, or fails its reader. So does a file that is no text.
        String ends = BRACKETED.stream().anyMatch(suffix -> endsWith(file.uri(), suffix)) ? "\n\r}]>" : "\n\r";
        if (ends.indexOf(tail[tail.length - 1]) >= 0 || !isText(tail) || isRenamed(file)) {
            return false;
        }
        Warnings.notice(
                LocalStorage.readable(file.uri()) + " has just been written, and its last line has no end. It is"
                        + " left for a run that starts a minute later. If such files are whole, give --min-age 0s.");
        return true;
    }

    /** A careful sender gives a file its name after the last write, which changes only the time of its inode. */
    private static boolean isRenamed(Entry file) {
        try {
            Map<String, Object> times =
                    Files.readAttributes(LocalStorage.path(file.uri()), "unix:ctime,lastModifiedTime");
            return !times.get("ctime").equals(times.get("lastModifiedTime"));
        } catch (IOException | UnsupportedOperationException unknown) {
            return false;
        }
    }

    private static boolean isText(byte[] bytes) {
        return IntStream.range(0, bytes.length)
                .map(i -> bytes[i])
                .noneMatch(code -> code >= 0 && code < ' ' && !Character.isWhitespace(code));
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
