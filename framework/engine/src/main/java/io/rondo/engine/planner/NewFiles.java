package io.rondo.engine.planner;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.text.ControlCharacters;
import io.rondo.base.text.Quantities;
import io.rondo.engine.planner.InputFiles.Found;
import io.rondo.engine.position.ConsumedFiles;
import io.rondo.engine.position.ConsumedFiles.Version;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * The files of an input that no committed run has read. Only names tell that, so neither their order nor their times
 * matter.
 *
 * @param next what has been read once they have
 * @param old how many of the listed files are left out since they were read before
 */
record NewFiles(List<Found> files, ConsumedFiles next, int old) {
    private static final int MAX_NAMED = 3;

    /** What a run does with a file that has changed since it was read. */
    enum Changed {
        FAIL,
        SKIP,
        READ
    }

    static NewFiles among(List<Found> listed, ConsumedFiles consumed, Changed policy) {
        List<Found> files = new ArrayList<>();
        List<String> changes = new ArrayList<>();
        ConsumedFiles next = new ConsumedFiles();
        int old = 0;
        for (Found found : listed) {
            String uri = found.file().uri();
            Optional<Version> before = consumed.find(uri);
            if (before.isEmpty() && found.file().length() == 0) {
                continue; // its writer may only have created it so far
            }
            Version now = version(found);
            next.add(uri, now);
            boolean changed = before.isPresent() && !now.isSame(before.get());
            if (changed) {
                changes.add(change(uri, before.get(), now));
            }
            if (before.isEmpty() || (changed && policy == Changed.READ)) {
                files.add(found);
            } else {
                old++;
            }
        }
        if (!changes.isEmpty()) {
            report(changes, policy);
        }
        next.keepUnseen(consumed);
        return new NewFiles(files, next, old);
    }

    private static Version version(Found found) {
        try {
            return new Version(found.file().length(), found.storage().stamp(found.file()));
        } catch (IOException e) {
            throw new RondoException(
                    ErrorKind.USER,
                    "input-unreadable",
                    "The input " + found.file().uri() + " cannot be read: " + e,
                    e);
        }
    }

    private static String change(String uri, Version before, Version now) {
        return PositionDirectory.readable(uri)
                + (before.length() == now.length()
                        ? " (same length, but written or touched again)"
                        : " (" + Quantities.count(before.length(), "byte") + " then, " + now.length() + " now)");
    }

    private static void report(List<String> changes, Changed policy) {
        String which = Quantities.count(changes.size(), "file") + " that an earlier run has read "
                + (changes.size() == 1 ? "has" : "have") + " changed: "
                + String.join(", ", changes.subList(0, Math.min(MAX_NAMED, changes.size())))
                + (changes.size() > MAX_NAMED ? " and others." : ".");
        if (policy == Changed.FAIL) {
            throw RondoException.user(
                    "input-changed",
                    which + " Nothing was read. To go on, give --changed-files skip, which ignores the changes, or"
                            + " --changed-files read, which reads all rows of such files again.");
        }
        LoggerFactory.getLogger(NewFiles.class)
                .warn("{} {}", ControlCharacters.escaped(which), policy == Changed.SKIP ? "Skipped." : "Read again.");
    }

    /** As a clause. */
    String summary() {
        long bytes = files.stream().mapToLong(found -> found.file().length()).sum();
        return Quantities.count(files.size(), "new file") + " with " + Quantities.bytes(bytes) + ", beside "
                + Quantities.count(old, "file") + " read before";
    }
}
