package io.rondo.engine.planned.listing;

import io.rondo.base.error.Finding;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.base.text.ShellWords;
import io.rondo.engine.data.storage.BucketLayout;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.BucketStorage.Content;
import io.rondo.engine.data.storage.Storage.Entry;
import io.rondo.engine.planned.listing.InputFiles.Found;
import io.rondo.engine.planned.listing.ListedFiles.Listed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Makes an input see an output in a bucket whole. A listing can show a part of one, or the old files beside the new, so
 * {@code _SUCCESS} is read after the listing, and says which of them count. For one thread.
 */
final class BucketOutputs {
    private final Listings listings;
    private final boolean followed;
    private final Set<String> expired = new TreeSet<>();
    private final Map<String, Optional<Output>> outputs = new HashMap<>();
    /** Those that have been met since they were last compared with the listings, to which a path may add. */
    private final Set<Output> unchecked = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The directories whose reservation or {@code _SUCCESS} this user may not read. */
    private final Set<String> closed = new HashSet<>();

    /** The versions of the outputs that one job reads, which outlast its listings. */
    static final class Versions {
        private final Map<String, Optional<Map<String, Listed>>> files = new HashMap<>();

        /** No job's file has the name of another's, so the files tell the version. */
        private void use(Output output) {
            if (!files.computeIfAbsent(output.uri(), uri -> output.files()).equals(output.files())) {
                throw RondoException.user(
                        "input-unreadable",
                        "The input " + output.uri() + " was replaced while the job was planned. Run the job again.");
            }
        }
    }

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
     * @param files by path, if its {@code _SUCCESS} is Rondo's
     */
    private record Output(String uri, boolean hasSuccess, boolean reserved, Optional<Map<String, Listed>> files) {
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

    /** @param followed whether the input has a position, and so is known to lose its files */
    BucketOutputs(Listings listings, boolean followed) {
        this.listings = listings;
        this.followed = followed;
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

    /** Leaves out the listed files that lie in an output and are no part of it. While a job holds the output, they may be on their way in or out. */
    List<Found> whole(List<Found> files) throws IOException {
        List<Found> kept = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (Found found : files) {
            String uri = found.file().uri();
            Optional<BucketTree> tree = listings.treeWith(uri);
            List<Output> around = tree.isEmpty() ? List.of() : around(tree.get(), uri);
            if (counts(uri, around)) {
                kept.add(found);
            } else if (around.stream().noneMatch(Output::reserved)) {
                others.add(uri);
            } else if (!BucketLayout.isNamedAfterJob(uri)) {
                Warnings.give("Not read, since a job is writing its output, whose _SUCCESS does not list it: " + uri);
            }
        }
        requireAllListed();
        if (!others.isEmpty()) {
            Warnings.refuse(
                    Finding.FILES_NOT_READ,
                    "The job would leave out " + others.get(0)
                            + (others.size() > 1 ? " and " + (others.size() - 1) + " more" : "")
                            + ", which the _SUCCESS of its output does not list. Move such files to a directory of their"
                            + " own, or remove _SUCCESS to read all that is there.");
        }
        return kept;
    }

    /** Throws if the job has been given files of another version of an output that was met here. */
    void requireSame(Versions versions) {
        outputs.values().forEach(output -> output.ifPresent(versions::use));
    }

    /**
     * The innermost output decides, since a job may write into another's output. But while an outer one is reserved,
     * the inner one may be a part of its old version, which is being deleted.
     */
    private static boolean counts(String file, List<Output> around) {
        if (around.isEmpty()) {
            return true;
        }
        boolean counts = around.get(around.size() - 1).has(file);
        for (Output outer : around.subList(0, around.size() - 1)) {
            if (outer.reserved() && outer.has(file) != counts) {
                throw outer.unfinished();
            }
        }
        return counts;
    }

    /** The outputs in which a file lies, from the outermost to the innermost. */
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
        if (around.isEmpty()) {
            for (String directory : directories.subList(1, directories.size())) { // a whole bucket is no output
                if (tree.covers(directory) ? ofJob && around.isEmpty() : ofJob || inPartition) {
                    unlisted(tree.bucket(), directory).ifPresent(around::add);
                }
            }
        }
        if (ofJob && around.stream().allMatch(output -> output.files().isEmpty())) {
            requireOpen(directories, file);
        }
        return around;
    }

    private void requireOpen(List<String> directories, String file) {
        if (directories.stream().anyMatch(closed::contains)) {
            throw RondoException.user(
                    "access-denied",
                    "The input " + file + " was written by a job, and only the _SUCCESS of that job's output tells"
                            + " whether it counts. Get the right to read that file, or name the input's files one by"
                            + " one.");
        }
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
                            : read(tree.bucket()::get, directory, reserved));
        }
        outputs.get(directory).ifPresent(unchecked::add);
        return outputs.get(directory);
    }

    /** A directory above the listing, or one whose publication has ended between two of the listing's pages. */
    private Optional<Output> unlisted(BucketStorage bucket, String directory) throws IOException {
        if (!outputs.containsKey(directory)) {
            outputs.put(directory, read(uri -> ifAllowed(bucket, directory, uri), directory, false));
        }
        outputs.get(directory).ifPresent(unchecked::add);
        return outputs.get(directory);
    }

    /** A user may have the right to read nothing above the input. */
    private Optional<Content> ifAllowed(BucketStorage bucket, String directory, String uri) throws IOException {
        try {
            return bucket.get(uri);
        } catch (RondoException e) {
            if (!e.code().equals("access-denied")) {
                throw e;
            }
            closed.add(directory);
            return Optional.empty();
        }
    }

    private interface Contents {
        Optional<Content> get(String uri) throws IOException;
    }

    /** The reservation is read first, since it is removed after {@code _SUCCESS} is written. */
    private Optional<Output> read(Contents bucket, String directory, boolean seenReserved) throws IOException {
        boolean reserved = seenReserved
                || bucket.get(directory + "/" + BucketLayout.RESERVATION).isPresent();
        Optional<Content> success = bucket.get(directory + "/" + BucketLayout.SUCCESS);
        Optional<Map<String, Listed>> files = success.flatMap(content -> ListedFiles.in(content.bytes()));
        return success.isPresent() || reserved
                ? Optional.of(new Output(directory, success.isPresent(), reserved, files))
                : Optional.empty();
    }

    /** A file is deleted if a listing after {@code _SUCCESS} lacks it too. */
    private void requireAllListed() throws IOException {
        Map<String, BucketTree> again = new HashMap<>();
        for (Output output : unchecked) {
            List<String> deleted = new ArrayList<>();
            BucketStorage bucket = null;
            for (Map.Entry<String, Listed> file :
                    output.files().orElse(Map.of()).entrySet()) {
                String uri = output.uri() + "/" + file.getKey();
                BucketTree tree = listings.treeWith(uri).orElse(null);
                if (tree == null
                        || tree.object(uri)
                                .filter(found ->
                                        found.length() == file.getValue().length())
                                .isPresent()) {
                    continue;
                }
                bucket = tree.bucket();
                if (!again.containsKey(tree.prefix())) {
                    again.put(tree.prefix(), new BucketTree(bucket, tree.prefix()));
                }
                if (again.get(tree.prefix()).object(uri).isPresent()) {
                    throw notWhole(output, file.getKey());
                }
                deleted.add(file.getKey());
            }
            if (bucket != null) {
                requireExpired(output, deleted, bucket.get(output.uri() + "/" + BucketLayout.SUCCESS));
            }
        }
        unchecked.clear();
    }

    /**
     * A retention rule takes the files of earlier jobs, and leaves {@code _SUCCESS} as it is, which a job that replaces
     * files does not. What one job has written at once is damaged if a part is missing.
     */
    private void requireExpired(Output output, List<String> deleted, Optional<Content> success) throws Incomplete {
        if (!success.flatMap(content -> ListedFiles.in(content.bytes())).equals(output.files())) {
            throw notWhole(output, deleted.get(0));
        }
        String last = ListedFiles.submission(success.orElseThrow().bytes());
        Set<String> all = output.files().orElseThrow().keySet();
        boolean named = all.stream().anyMatch(BucketLayout::isNamedAfterJob); // not so in a copy from a disk
        Predicate<String> ofEarlier = path -> named && !path.contains(last);
        Optional<String> lost =
                deleted.stream().filter(ofEarlier.negate()).sorted().findFirst();
        if (lost.isPresent() && !followed && all.stream().noneMatch(ofEarlier)) {
            throw notWhole(output, lost.get());
        }
        deleted.stream()
                .filter(path -> followed || ofEarlier.test(path))
                .filter(path -> output.files().orElseThrow().get(path).length() > 0)
                .forEach(path -> expired.add(output.uri() + "/" + path));
        lost.filter(path -> !followed)
                .ifPresent(path -> Warnings.refuse(
                        Finding.FILES_NOT_READ,
                        output.uri() + "/" + path
                                + " was deleted after the last job had written it, so its rows would be missing."
                                + " Restore it, or remove _SUCCESS to read the files that are there."));
    }

    Set<String> expired() {
        return expired;
    }

    private static Incomplete notWhole(Output output, String path) {
        return new Incomplete("The input " + output.uri() + " is not whole: its _SUCCESS lists " + path
                + ", which is missing or has another length. Write it anew, or remove _SUCCESS to read the files"
                + " that are there.");
    }
}
