package io.rondo.engine.planned.job;

import io.rondo.base.error.RondoException;
import io.rondo.engine.planned.io.RunLedger;
import io.rondo.engine.planned.job.InputFiles.Found;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/**
 * Tells the input files of two loads apart. Directories and times are left out, since a retry may fetch its files anew.
 * Targets store the result, so the rule must not change.
 */
final class InputDigest {
    private static final long SMALL_BYTES = 1 << 20;
    private static final int MAX_READ_FILES = 100;

    private InputDigest() {}

    /** Empty if a file cannot be read, which the job's task then reports. */
    static String of(List<Found> files) {
        List<Found> sorted = files.stream()
                .sorted(Comparator.comparing(InputDigest::describe)
                        .thenComparing(found -> found.file().uri()))
                .toList();
        StringBuilder text = new StringBuilder();
        int read = 0;
        try {
            for (Found found : sorted) {
                text.append(describe(found));
                long length = found.file().length();
                if (length > 0 && length <= SMALL_BYTES && read++ < MAX_READ_FILES) {
                    text.append(UUID.nameUUIDFromBytes(PositionDirectory.content(found.storage(), found.file())));
                }
                text.append('\n');
            }
        } catch (IOException | RondoException unreadable) {
            return "";
        }
        return RunLedger.digest(text.toString());
    }

    private static String describe(Found found) {
        return found.storage().name(found.file()) + "/" + found.file().length() + "/";
    }
}
