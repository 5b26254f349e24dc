package io.rondo.engine.planned.job;

import io.rondo.api.io.InputFile;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.io.RunLedger;
import io.rondo.engine.planned.job.InputFiles.Found;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Tells the input files of two loads apart. Directories and times are left out, since a retry may fetch its files anew.
 * Targets store the result, so the rule must not change.
 */
final class InputDigest {
    // The contents of so many files and bytes count. Other files count only with their names and sizes.
    private static final int MAX_READ_FILES = 100;
    private static final long MAX_READ_BYTES = 256 << 20;

    /** Contents are hashed in pieces of this size, so that no file has to fit the heap. */
    private static final int PIECE_BYTES = 1 << 20;

    private InputDigest() {}

    /** Empty if a file cannot be read, which the job's task then reports. */
    static String of(List<Found> files) {
        List<Found> sorted = files.stream()
                .sorted(Comparator.comparing(InputDigest::describe)
                        .thenComparing(found -> found.file().uri()))
                .toList();
        StringBuilder text = new StringBuilder();
        int read = 0;
        long left = MAX_READ_BYTES;
        try {
            for (Found found : sorted) {
                text.append(describe(found));
                long length = found.file().length();
                if (length > 0 && length <= left && read++ < MAX_READ_FILES) {
                    left -= length;
                    appendHashes(found, text);
                }
                text.append('\n');
            }
        } catch (IOException | RondoException unreadable) {
            return "";
        }
        return RunLedger.digest(text.toString());
    }

    private static void appendHashes(Found found, StringBuilder text) throws IOException {
        try (InputFile file = found.storage().open(found.file().whole(Optional.empty()))) {
            for (long start = 0; start < found.file().length(); start += PIECE_BYTES) {
                byte[] piece = new byte[(int) Math.min(PIECE_BYTES, found.file().length() - start)];
                Storage.readFully(found.file(), file, start, piece);
                text.append(UUID.nameUUIDFromBytes(piece));
            }
        }
    }

    private static String describe(Found found) {
        return found.storage().name(found.file()) + "/" + found.file().length() + "/";
    }
}
