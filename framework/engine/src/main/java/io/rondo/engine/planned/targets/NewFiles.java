package io.rondo.engine.planned.targets;

import io.rondo.base.error.Finding;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.base.text.Quantities;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.planned.listing.InputFiles;
import io.rondo.engine.planned.listing.InputFiles.Found;
import io.rondo.engine.planned.position.ConsumedFiles;
import io.rondo.engine.planned.position.ConsumedFiles.Version;
import io.rondo.engine.planned.position.PositionCommands;
import io.rondo.engine.recorded.Advice;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The files of an input that no committed run has read. Only names tell that, so neither their order nor their times
 * matter.
 *
 * @param next what has been read once they have
 * @param old how many of the listed files are left out since they were read before
 * @param waiting the files that are left out since they may still be growing
 * @param changed whether a file has changed since it was read
 * @param returned the files that are left out since the targets have got them
 */
record NewFiles(
        List<Found> files, ConsumedFiles next, int old, List<String> waiting, boolean changed, List<String> returned) {
    private static final int MAX_NAMED = 3;

    /** What a run does with a file that has changed since it was read. */
    enum Changed {
        FAIL,
        SKIP,
        READ
    }

    /** @param contents a file's checksum, as {@link #drop} notes it */
    static NewFiles among(
            List<Found> listed,
            ConsumedFiles consumed,
            Changed policy,
            Uploads uploads,
            String position,
            Function<Found, String> contents) {
        List<Found> files = new ArrayList<>();
        List<String> changes = new ArrayList<>();
        ConsumedFiles next = new ConsumedFiles();
        List<String> overdue = new ArrayList<>();
        int old = 0;
        List<String> waiting = new ArrayList<>();
        for (Found found : listed) {
            String uri = found.file().uri();
            Optional<Version> before = consumed.find(uri);
            if (before.isEmpty() && found.file().length() == 0) {
                continue; // its writer may only have created it so far
            }
            Version now = version(found);
            boolean changed = before.isPresent() && !now.isSame(before.get());
            boolean waits = before.isEmpty()
                    ? uploads.hasTemporaryName(found.file()) || uploads.mayGrow(found)
                    : changed && policy == Changed.READ && uploads.mayGrow(found);
            if (waits) {
                waiting.add(LocalStorage.readable(uri));
                before.ifPresent(read -> next.add(uri, read));
                if (uploads.isOverdue(found)) {
                    overdue.add(LocalStorage.readable(uri));
                }
                continue;
            }
            next.add(uri, before.filter(now::isSame).orElse(now));
            if (changed) {
                changes.add(change(found, before.get(), changes.size() < MAX_NAMED ? contents : file -> ""));
            }
            if (before.isEmpty() || (changed && policy == Changed.READ)) {
                files.add(found);
            } else {
                old++;
            }
        }
        if (!changes.isEmpty()) {
            report(changes, policy, position);
        }
        if (!overdue.isEmpty()) {
            Warnings.give("Not read, as if still being uploaded, but over a day old or a day ahead of the clock: "
                    + some(overdue)
                    + " If such a file is whole, close it, or give it its final name or its right time.");
        }

        next.keepUnseen(consumed);
        next.unreadColumns().addAll(consumed.unreadColumns());
        return new NewFiles(files, next, old, waiting, !changes.isEmpty(), new ArrayList<>());
    }

    /** Leaves some files out, and notes the contents of all that were new. */
    void drop(List<Found> known, Function<Found, String> contents) {
        for (Found found : files) {
            next.add(
                    found.file().uri(),
                    next.find(found.file().uri()).orElseThrow().with(contents.apply(found)));
        }
        files.removeAll(new HashSet<>(known));
        known.forEach(found -> returned.add(LocalStorage.readable(found.file().uri())));
        if (!returned.isEmpty()) {
            Warnings.notice("Not read, since an earlier run has loaded the same file: " + some(returned));
        }
    }

    /**
     * Counts deleted files as read, so that each is reported only until a run commits.
     *
     * @param warns false if the reader begins only now, and so has missed nothing
     * @return whether the user has accepted that files were missed
     */
    boolean pass(Set<String> deleted, ConsumedFiles consumed, boolean warns) {
        List<String> missed =
                deleted.stream().filter(uri -> consumed.find(uri).isEmpty()).toList();
        deleted.forEach(uri -> next.add(uri, consumed.find(uri).orElse(new Version(0, "deleted"))));
        if (warns && !missed.isEmpty()) {
            Warnings.refuse(
                    Finding.FILES_NOT_READ,
                    "Deleted before any run has read them: "
                            + some(missed.stream().map(LocalStorage::readable).toList())
                            + " Restore them, and keep the input for longer.");
        }
        return warns && !missed.isEmpty();
    }

    /**
     * The new files that are links to others, or that have the length and stamp of one that was read, each with the URI of that
     * one. They may have been moved, or copied with their time.
     */
    Map<String, String> repeats(ConsumedFiles consumed) {
        Map<Version, List<String>> alike = new HashMap<>();
        for (Found found : files) {
            String uri = found.file().uri();
            if (consumed.find(uri).isEmpty()) {
                alike.computeIfAbsent(next.find(uri).orElseThrow().with(""), version -> new ArrayList<>(1))
                        .add(uri);
            }
        }
        Map<String, String> originals = new TreeMap<>();
        alike.values().stream().filter(uris -> uris.size() > 1).forEach(uris -> findLinks(uris, originals));
        if (!alike.isEmpty()) {
            consumed.forEach((uri, version) -> {
                List<String> repeats = alike.remove(version.with(""));
                if (repeats != null) {
                    repeats.forEach(repeat -> originals.put(repeat, uri));
                }
            });
        }
        return originals;
    }

    /** Some of the {@link #repeats}, as the end of a sentence. */
    static String pairs(Map<String, String> originals) {
        return some(originals.entrySet().stream()
                .map(pair ->
                        LocalStorage.readable(pair.getKey()) + " (as " + LocalStorage.readable(pair.getValue()) + ")")
                .toList());
    }

    /** Files that arrive together may agree in length and time by chance, so among them only links count. */
    private static void findLinks(List<String> uris, Map<String, String> originals) {
        Map<Path, String> targets = new HashMap<>();
        for (String uri : uris) {
            try {
                String first = uri.startsWith("file:")
                        ? targets.putIfAbsent(LocalStorage.path(uri).toRealPath(), uri)
                        : null;
                if (first != null) {
                    originals.put(uri, first);
                }
            } catch (IOException e) {
                throw InputFiles.unreadable(uri, e);
            }
        }
    }

    /** The first few, as the end of a sentence. */
    private static String some(List<String> names) {
        return String.join(", ", names.subList(0, Math.min(MAX_NAMED, names.size())))
                + (names.size() > MAX_NAMED ? " and others." : ".");
    }

    static Version version(Found found) {
        try {
            return new Version(found.file().length(), found.storage().stamp(found.file()));
        } catch (IOException e) {
            throw InputFiles.unreadable(found.file().uri(), e);
        }
    }

    private static String change(Found found, Version before, Function<Found, String> contents) {
        String name = LocalStorage.readable(found.file().uri());
        long length = found.file().length();
        if (before.length() != length) {
            return name + " (" + Quantities.count(before.length(), "byte") + " then, " + length + " now)";
        }
        // A storage's own checksum also depends on how a file was written.
        String now =
                before.contents().isEmpty() || FileDigests.keepsChecksums(found.storage()) ? "" : contents.apply(found);
        if (now.isEmpty()) {
            return name + " (same length, but written or touched again)";
        }
        return name
                + (now.equals(before.contents())
                        ? " (same contents, but written or touched again)"
                        : " (same length, other contents)");
    }

    private static void report(List<String> changes, Changed policy, String position) {
        String which = Quantities.count(changes.size(), "file") + " that an earlier run has read "
                + (changes.size() == 1 ? "has" : "have") + " changed: "
                + some(changes);
        if (policy == Changed.FAIL) {
            String ways = "give %1$sskip, which ignores the changes, or %1$sread";
            var advice = new Advice(ways.formatted("--changed-files "), ways.formatted("-D rondo.changed-files="));
            throw advice.on(RondoException.user(
                    "input-changed",
                    which + " Nothing was read. To go on, " + advice
                            + ", which reads all rows of such files again. To read one of them again, run "
                            + PositionCommands.of("forget", position, "FILE")
                            + ". Rows that were appended from them stay, so delete those first."));
        }
        Warnings.give(which + (policy == Changed.SKIP ? " Skipped." : " Read again."));
    }

    /** As a clause. */
    String summary() {
        long bytes = files.stream().mapToLong(found -> found.file().length()).sum();
        return Quantities.count(files.size(), "new file") + " with " + Quantities.bytes(bytes) + ", beside "
                + Quantities.count(old + returned.size(), "file") + " read before"
                + (waiting.isEmpty() ? "" : " and " + waiting(waiting.size()));
    }

    /** A sentence on the files if they are only marked as read. */
    String marked(String owner) {
        return "Of " + owner + ", no run reads the " + summary() + ".";
    }

    /** A sentence that names the files, since one whose writer has died must be freed by hand. */
    static String leftForLater(List<String> files) {
        return "Left for a later run: " + waiting(files.size()) + ": " + some(files);
    }

    private static String waiting(int files) {
        return Quantities.count(files, "file") + " that may still be growing";
    }
}
