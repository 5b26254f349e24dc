package io.rondo.engine.planned.targets;

import io.rondo.api.io.InputFile;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.io.RunLedger;
import io.rondo.engine.planned.listing.InputFiles.Found;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The digest of a load's input files that 0.7.0 has stored with its run id, for a retry of such a load.
 *
 * <p>The first half of a digest covers the files' names and sizes, and the second half their contents. The second half is
 * missing if a file cannot be read. That is no error here, since the tasks may have rights that the submitter lacks.
 */
final class SampledDigest {
    // The contents of so many files and bytes count. Other files count only with their names and sizes.
    private static final int MAX_READ_FILES = 100;
    private static final long MAX_READ_BYTES = 256 << 20;

    /** Contents are hashed in pieces of this size, so that no file has to fit the heap. */
    private static final int PIECE_BYTES = 1 << 20;

    private static final int HALF_CHARACTERS = 16;

    private SampledDigest() {}

    static String of(List<Found> files) {
        List<Found> sorted = files.stream()
                .sorted(Comparator.comparing(SampledDigest::describe)
                        .thenComparing(found -> found.file().uri()))
                .toList();
        String listing = half(sorted.stream().map(SampledDigest::describe).collect(Collectors.joining("\n")));
        try {
            return listing + half(contents(sorted));
        } catch (IOException | RondoException unreadable) {
            return listing;
        }
    }

    private static String half(String text) {
        return RunLedger.digest(text).substring(0, HALF_CHARACTERS);
    }

    private static String contents(List<Found> files) throws IOException {
        StringBuilder hashes = new StringBuilder();
        int read = 0;
        long left = MAX_READ_BYTES;
        for (Found found : files) {
            long length = found.file().length();
            if (length > 0 && length <= left && read++ < MAX_READ_FILES) {
                left -= length;
                appendHashes(found, hashes);
            }
        }
        return hashes.toString();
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
