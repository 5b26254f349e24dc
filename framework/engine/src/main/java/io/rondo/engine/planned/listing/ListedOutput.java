package io.rondo.engine.planned.listing;

import io.rondo.base.error.RondoException;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.data.storage.Storage.Entry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * Notices files that arrive in an output which a job both reads and replaces. The reservation keeps other jobs out, but not a person or
 * another program. The submitter notes a digest of the files' paths and lengths in a setting, and the output's vote compares it.
 */
public final class ListedOutput {
    private static final String SETTING = "rondo.listed-output.";

    /** Deeper than any job writes, so that a loop of links ends. */
    private static final int MAX_DEPTH = 33;

    private ListedOutput() {}

    /**
     * The setting for an output, which must be made before the job's inputs are listed.
     *
     * @param uri the output, or the part of it that the job reads and replaces
     */
    public static Map.Entry<String, String> setting(int output, Storage storage, String uri) throws IOException {
        return Map.entry(SETTING + output, digest(storage, uri) + " " + uri);
    }

    /** Throws USER {@code input-changed} if the output has a setting, and other files than it had then. */
    public static void requireUnchanged(Map<String, String> settings, int output, Function<String, Storage> storages)
            throws IOException {
        String[] noted = settings.getOrDefault(SETTING + output, "").split(" ", 2);
        if (noted.length == 2 && !noted[0].equals(digest(storages.apply(noted[1]), noted[1]))) {
            throw RondoException.user(
                    "input-changed",
                    "The files of " + LocalStorage.readable(noted[1]) + " have changed since the job listed them, and"
                            + " replacing them would lose rows that it has not read. It has written nothing. Run it again.");
        }
    }

    private static String digest(Storage storage, String uri) throws IOException {
        Optional<Entry> top = storage.stat(uri);
        return Long.toHexString(top.isEmpty() ? 0 : sum(storage, top.get(), "", 0));
    }

    /** A sum does not depend on the order of a listing. */
    private static long sum(Storage storage, Entry entry, String path, int depth) throws IOException {
        if (!entry.directory()) {
            return UUID.nameUUIDFromBytes((path + " " + entry.length()).getBytes(StandardCharsets.UTF_8))
                    .getLeastSignificantBits();
        }
        long sum = 0;
        for (Entry child : storage.list(entry.uri())) {
            String name = storage.name(child);
            if (!InputFiles.hidden(name) && depth < MAX_DEPTH) {
                sum += sum(storage, child, path + "/" + name, depth + 1);
            }
        }
        return sum;
    }
}
