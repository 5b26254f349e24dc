package io.rondo.engine.planner;

import io.rondo.base.error.RondoException;
import io.rondo.base.text.ControlCharacters;
import io.rondo.base.text.ShellWords;
import io.rondo.engine.planner.InputFiles.Found;
import io.rondo.plan.storage.BucketLayout;
import io.rondo.plan.storage.BucketStorage;
import io.rondo.plan.storage.BucketStorage.Content;
import io.rondo.plan.storage.Storage.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Makes an input see an output in a bucket whole. A listing can show a part of one, or the old files beside the new, so
 * {@code _SUCCESS} is read after the listing, and says which of them count. For one thread.
 */
final class BucketOutputs {
    private final Listings listings;
    private final Map<String, Optional<Output>> outputs = new HashMap<>();
    /** Those that have been met since they were last compared with the listings, to which a path may add. */
    private final Set<Output> unchecked = Collections.newSetFromMap(new IdentityHashMap<>());

    /** A file of {@code _SUCCESS} is not in the listing, which may be older. */
    static final class Incomplete extends IOException {
        private static final long serialVersionUID = 1L;

        Incomplete(String message) {
            super(message);
        }
    }

    /**
     * A directory with {@code _SUCCESS} or a reservation.
     *
     * @param files the lengths by path, if its {@code _SUCCESS} is Rondo's
     */
    private record Output(String uri, boolean hasSuccess, boolean reserved, Optional<Map<String, Long>> files) {
        boolean has(String file) {
            String path = file.substring(uri.length() + 1);
            if (Stream.of(path.split("/")).anyMatch(InputFiles::hidden)) {
                return true; // it was asked for by name
            }
            if (files.isEmpty() && reserved && (!hasSuccess || BucketLayout.isNamedAfterJob(file))) {
                throw unfinished();
            }
            return files.map(listed -> listed.containsKey(path)).orElse(true);
        }

        RondoException unfinished() {
            return RondoException.user(
                    "input-unfinished",
                    "The input " + uri + " is the output of a job that has not finished. Wait for its end. If it ran"
                            + " without a cluster and has died, run bin/rondo recover " + ShellWords.path(uri) + ".");
        }
    }

    BucketOutputs(Listings listings) {
        this.listings = listings;
    }

    /** Throws USER {@code input-unfinished} if the directory is an output that is reserved and not yet published. */
    void requireFinished(Found directory) throws IOException {
        if (directory.file().directory() && directory.storage() instanceof BucketStorage bucket) {
            String uri = Listings.withoutLastSlash(directory.file());
            Optional<Output> output = asListed(listings.tree(bucket, uri), uri);
            if (output.isPresent() && !output.get().hasSuccess()) {
                throw output.get().unfinished();
            }
        }
    }

    /** Leaves out the listed files that lie in an output and are no part of it, and warns of them. */
    List<Found> whole(List<Found> files) throws IOException {
        List<Found> kept = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (Found found : files) {
            String uri = found.file().uri();
            Optional<BucketTree> tree = listings.treeWith(uri);
            if (tree.isEmpty() || around(tree.get(), uri).stream().allMatch(output -> output.has(uri))) {
                kept.add(found);
            } else {
                others.add(uri);
            }
        }
        requireAllListed();
        if (!others.isEmpty()) {
            LoggerFactory.getLogger(BucketOutputs.class)
                    .warn(
                            "Not read, since the _SUCCESS of the output does not list it: {}{}",
                            ControlCharacters.escaped(others.get(0)),
                            others.size() > 1 ? ", and " + (others.size() - 1) + " more" : "");
        }
        return kept;
    }

    /** The outputs in which a file lies. An old one that is being deleted may have had others within it. */
    private List<Output> around(BucketTree tree, String file) throws IOException {
        List<String> directories = new ArrayList<>();
        for (int slash = file.indexOf('/', file.indexOf("//") + 2); slash >= 0; slash = file.indexOf('/', slash + 1)) {
            directories.add(file.substring(0, slash));
        }
        List<Output> around = new ArrayList<>();
        for (String directory : directories) {
            if (tree.covers(directory)) {
                asListed(tree, directory).ifPresent(around::add);
            }
        }
        boolean ofJob = BucketLayout.isNamedAfterJob(file);
        boolean inPartition = tree.prefix().contains("=");
        for (int i = 1; i < directories.size() && around.isEmpty(); i++) { // a whole bucket is no output
            if (ofJob || (inPartition && !tree.covers(directories.get(i)))) {
                unlisted(tree.bucket(), directories.get(i)).ifPresent(around::add);
            }
        }
        return around;
    }

    private Optional<Output> asListed(BucketTree tree, String directory) throws IOException {
        Optional<Entry> success = tree.object(directory + "/" + BucketLayout.SUCCESS);
        boolean reserved = !tree.below(directory + "/" + BucketLayout.HIDDEN).isEmpty();
        if (success.isEmpty() && !reserved) {
            return Optional.empty();
        }
        if (!outputs.containsKey(directory)) {
            boolean ofOthers = !reserved
                    && success.get().length() == 0
                    && tree.below(directory).keySet().stream().noneMatch(BucketLayout::isNamedAfterJob);
            outputs.put(
                    directory,
                    ofOthers // as Hadoop and Spark write them, which is known without a request
                            ? Optional.of(new Output(directory, true, false, Optional.empty()))
                            : read(tree.bucket(), directory, reserved));
        }
        outputs.get(directory).ifPresent(unchecked::add);
        return outputs.get(directory);
    }

    /** A directory above the listing, or one whose publication has ended between two of the listing's pages. */
    private Optional<Output> unlisted(BucketStorage bucket, String directory) throws IOException {
        if (!outputs.containsKey(directory)) {
            try {
                outputs.put(directory, read(bucket, directory, false));
            } catch (RondoException e) {
                outputs.put(directory, Optional.empty()); // a user may have the right to read nothing above the input
            }
        }
        outputs.get(directory).ifPresent(unchecked::add);
        return outputs.get(directory);
    }

    /** The reservation is read first, since it is removed after {@code _SUCCESS} is written. */
    private Optional<Output> read(BucketStorage bucket, String directory, boolean seenReserved) throws IOException {
        boolean reserved = seenReserved
                || bucket.get(directory + "/" + BucketLayout.RESERVATION).isPresent();
        Optional<Content> success = bucket.get(directory + "/" + BucketLayout.SUCCESS);
        Optional<Map<String, Long>> files = success.flatMap(content -> ListedFiles.in(content.bytes()));
        return success.isPresent() || reserved
                ? Optional.of(new Output(directory, success.isPresent(), reserved, files))
                : Optional.empty();
    }

    private void requireAllListed() throws Incomplete {
        for (Output output : unchecked) {
            for (Map.Entry<String, Long> file : output.files().orElse(Map.of()).entrySet()) {
                requireListed(output.uri(), file.getKey(), file.getValue());
            }
        }
        unchecked.clear();
    }

    private void requireListed(String directory, String path, long length) throws Incomplete {
        String uri = directory + "/" + path;
        Optional<BucketTree> tree = listings.treeWith(uri);
        if (tree.isPresent()
                && tree.get()
                        .object(uri)
                        .filter(file -> file.length() == length)
                        .isEmpty()) {
            throw new Incomplete("The input " + directory + " is not whole: its _SUCCESS lists " + path
                    + ", which is missing or has another length. Write it anew, or remove _SUCCESS to read the files"
                    + " that are there.");
        }
    }
}
