package io.rondo.engine.planned.listing;

import io.rondo.base.error.RondoException;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.BucketLayout;
import io.rondo.engine.data.storage.Storage;
import java.io.IOException;
import java.util.Optional;

/**
 * An output that a job both reads and replaces. The job lists it before it reserves it, and would delete unread what
 * another job commits in between.
 *
 * @param commit the identity of its {@code _SUCCESS} before the listing, or its own if it is a file; empty if it had none
 */
public record ReplacedInput(String uri, String commit) {
    public static ReplacedInput asItIs(Storage storage, String uri) throws IOException {
        Optional<Storage.Entry> output = storage.stat(uri);
        if (output.filter(Storage.Entry::directory).isEmpty()) { // the store refuses to look below a file
            return new ReplacedInput(uri, output.map(Storage.Entry::identity).orElse(""));
        }
        return new ReplacedInput(
                uri,
                storage.stat(uri + "/" + BucketLayout.SUCCESS)
                        .map(Storage.Entry::identity)
                        .orElse(""));
    }

    /** Throws USER {@code input-changed} if a job has committed to it since. For the job that has reserved it. */
    public void requireUnchanged(Storage storage) throws IOException {
        String now = asItIs(storage, uri).commit();
        if (!commit.equals(now) && !storage.isUnchanged(commit, now)) {
            throw RondoException.user(
                    "input-changed",
                    "Another job has written to " + LocalStorage.readable(uri) + " since this one listed it, and"
                            + " replacing it would lose those rows. This job has written nothing. Run it again.");
        }
    }
}
