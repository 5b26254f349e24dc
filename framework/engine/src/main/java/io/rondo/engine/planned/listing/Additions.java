package io.rondo.engine.planned.listing;

import io.rondo.base.error.RondoException;
import io.rondo.base.text.ShellWords;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.BucketLayout;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.HiddenNames;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.data.storage.Storage.Entry;
import io.rondo.engine.planned.listing.BucketOutputs.Incomplete;
import io.rondo.engine.planned.listing.InputFiles.Found;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Notices the jobs that add to a directory outside a bucket while it is listed. On a file system such a job sets the
 * directory aside, which must not look as if it were gone or empty. And a listing takes time, so it could have one
 * partition from before a commit and the next from after it. For one thread.
 */
final class Additions {
    private final Listings listings;
    private final Set<String> checked = new HashSet<>();

    /** Each directory's {@code _SUCCESS} before the directory was listed, by its URI. */
    private final Map<String, Optional<Found>> commits = new HashMap<>();

    Additions(Listings listings) {
        this.listings = listings;
    }

    /** Called before a directory is listed. Partitions are left out, since they are many and have no commits. */
    void noteCommit(Found directory) throws IOException {
        Storage storage = directory.storage();
        String success = Listings.withoutLastSlash(directory.file()) + "/" + BucketLayout.SUCCESS;
        if (!(storage instanceof BucketStorage)
                && !storage.name(directory.file()).contains("=")
                && !commits.containsKey(success)) {
            commits.put(success, storage.stat(success).map(entry -> new Found(storage, entry)));
        }
    }

    /** Throws if a job has committed to one of the noted directories since. */
    void requireNoCommit() throws IOException {
        for (Optional<Found> noted : commits.values()) {
            if (noted.isPresent()) {
                Entry before = noted.get().file();
                Optional<Entry> now = noted.get().storage().stat(before.uri());
                if (!now.map(Entry::identity).equals(Optional.of(before.identity()))) {
                    throw changed(before.uri());
                }
            }
        }
    }

    /** Throws if a path, or a directory above it, is set aside. Lists only the parents of reserved ones. */
    void requireInPlace(Storage storage, String uri) throws IOException {
        if (!(storage instanceof OutputStorage)) {
            return;
        }
        String path = uri.replaceFirst("/$", "");
        int slash = path.lastIndexOf('/');
        // What follows :// is a host.
        while (slash > 0 && !path.endsWith("/") && !path.startsWith("://", slash - 2) && checked.add(path)) {
            String adding = storage.name(new Entry(HiddenNames.beside(path) + HiddenNames.ADDING, true, 0, ""));
            for (Entry sibling : besideIfReserved(storage, path)) {
                if (storage.name(sibling).startsWith(adding)) {
                    requireEmpty(storage, sibling, path);
                }
            }
            path = path.substring(0, slash);
            slash = path.lastIndexOf('/');
        }
    }

    private static List<Entry> besideIfReserved(Storage storage, String path) {
        try {
            return storage.stat(HiddenNames.beside(path) + HiddenNames.RESERVED).isPresent()
                    ? storage.list(path.substring(0, path.lastIndexOf('/') + 1))
                    : List.of();
        } catch (IOException | RondoException e) {
            return List.of(); // a user may have the right to read the input, and nothing beside it
        }
    }

    /** Throws if a child of a directory is set aside, or was when the directory was listed. */
    void requireChildrenInPlace(Found directory, Predicate<String> wanted) throws IOException {
        if (!(directory.storage() instanceof OutputStorage storage)) {
            return;
        }
        for (Entry hidden :
                listings.beginningWith(".", storage, directory.file()).values()) {
            Optional<String> name = HiddenNames.addedTo(storage.name(hidden)).filter(wanted);
            if (name.isPresent()) {
                String output = storage.resolve(Listings.withoutLastSlash(directory.file()), name.get());
                requireEmpty(storage, hidden, output);
                if (!listings.beginningWith(name.get(), storage, directory.file())
                                .containsKey(name.get())
                        && storage.stat(output).isPresent()) {
                    throw changed(output);
                }
            }
        }
    }

    private static void requireEmpty(Storage storage, Entry adding, String output) throws IOException {
        String aside = Listings.withoutLastSlash(adding) + HiddenNames.SET_ASIDE;
        if (storage.stat(aside).isPresent()) {
            String path = LocalStorage.readable(output);
            throw new Incomplete("The input " + path + " cannot be read now, since a job has moved it to "
                    + LocalStorage.readable(aside) + " to add files. Try again. If that job ran without a cluster"
                    + " and has died, run bin/rondo recover " + ShellWords.path(path) + " first.");
        }
    }

    private static Incomplete changed(String uri) {
        return new Incomplete(
                "The input " + LocalStorage.readable(uri) + " has changed each time that it was listed. Try again.");
    }
}
