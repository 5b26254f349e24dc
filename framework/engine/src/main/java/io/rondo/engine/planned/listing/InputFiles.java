package io.rondo.engine.planned.listing;

import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.data.storage.Storage.Entry;
import io.rondo.plan.compress.UnreadableInput;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Finds the files of an input path as Hadoop's {@code FileInputFormat} does. A path stands for a file, for all files
 * below a directory, or for several such paths with commas between them and with wildcards ({@link GlobPattern}). If a
 * file has exactly this name, the path stands for that file. Names that are {@link #hidden} are skipped
 * unless the path contains them. An instance lists each directory once, and so does not see later changes.
 */
public final class InputFiles {
    /** An output may be replaced or added to while it is listed. */
    private static final int MAX_LISTINGS = 3;

    private final Function<String, Storage> storages;
    private final Function<String, String> resolve;
    private final BucketOutputs.Versions versions;
    private final boolean drained;
    private final PartitionPruning pruning;
    private Listings listings;
    private TableDirectories tables;
    private BucketOutputs outputs;
    private Additions additions;

    /**
     * @param storages finds the storage of a URI
     * @param resolve turns a path of the program into a URI
     */
    InputFiles(Function<String, Storage> storages, Function<String, String> resolve) {
        this(storages, resolve, new BucketOutputs.Versions(), false, PartitionPruning.NONE);
    }

    /**
     * @param versions shared by the inputs of a job
     * @param drained whether a pattern may match nothing, and a bucket lack a directory, which ends with its last file
     * @param pruning a directory that it prunes is listed in place of its files
     */
    InputFiles(
            Function<String, Storage> storages,
            Function<String, String> resolve,
            BucketOutputs.Versions versions,
            boolean drained,
            PartitionPruning pruning) {
        this.pruning = pruning;
        this.drained = drained;
        this.versions = versions;
        this.storages = storages;
        this.resolve = resolve;
        forgetListings();
    }

    private void forgetListings() {
        listings = new Listings();
        tables = new TableDirectories(listings);
        outputs = new BucketOutputs(listings, drained);
        additions = new Additions(listings);
    }

    /** The URIs of the files that a retention rule seems to have taken from the paths so far. */
    Set<String> expired() {
        return outputs.expired();
    }

    /** A file or directory and its storage. */
    public record Found(Storage storage, Entry file) {}

    /**
     * Returns the files in the order of the paths between commas, and by name. The list may be empty, since a directory
     * without data is allowed. Throws USER {@code input-missing} if the path, or one of several, matches nothing.
     */
    List<Found> of(String path) throws IOException {
        for (int listing = 1; ; listing++) {
            try {
                List<Found> files = listed(path);
                additions.requireNoCommit();
                outputs.requireSame(versions);
                return files;
            } catch (BucketOutputs.Incomplete e) {
                if (listing == MAX_LISTINGS) {
                    throw RondoException.user("input-unreadable", e.getMessage());
                }
                forgetListings();
            }
        }
    }

    /** The same for several paths. Throws USER {@code input-unreadable} if one cannot be listed. */
    List<Found> ofAll(List<String> paths) {
        List<Found> all = new ArrayList<>();
        for (String path : paths) {
            try {
                all.addAll(of(path));
            } catch (IOException e) {
                throw unreadable(path, e);
            }
        }
        return all;
    }

    /** The USER error for an input that cannot be listed or opened. */
    public static RondoException unreadable(String path, IOException e) {
        String message = e instanceof UnreadableInput ? e.getMessage() : "The input " + path + " cannot be read: " + e;
        return RondoException.user("input-unreadable", message, e);
    }

    private List<Found> listed(String path) throws IOException {
        Optional<Found> there = find(path);
        List<Found> files = new ArrayList<>();
        if (there.isPresent()) {
            collect(there.get(), files);
            return there.get().file().directory() ? outputs.whole(files) : files;
        }
        List<String> parts = GlobPattern.parts(path);
        if (parts.size() > 1) {
            for (String part : parts) {
                if (!part.isEmpty()) {
                    files.addAll(listed(part));
                }
            }
            return files;
        }
        Map<String, Found> matching = new TreeMap<>(); // two alternatives may match the same file
        if (GlobPattern.wildcard(path) >= 0) {
            for (String pattern : GlobPattern.alternatives(path)) {
                match(pattern, false)
                        .forEach(found -> matching.putIfAbsent(found.file().uri(), found));
            }
        }
        if (matching.isEmpty() && !mayBeEmpty(path) && !matchesHidden(path)) {
            throw RondoException.user(
                    "input-missing",
                    GlobPattern.wildcard(path) >= 0
                            ? "No file matches the input " + path + "."
                            : "The input " + path + " does not exist (looked for " + resolve.apply(path) + ").",
                    new NoSuchFileException(path));
        }
        for (Found found : matching.values()) {
            collect(found, files);
        }
        return outputs.whole(files);
    }

    private boolean mayBeEmpty(String path) {
        return drained
                && (GlobPattern.wildcard(path) >= 0 || storages.apply(resolve.apply(path)) instanceof BucketStorage);
    }

    /** A directory with nothing but _SUCCESS is a day without data, also if it is read with a wildcard. */
    private boolean matchesHidden(String path) throws IOException {
        for (String pattern : GlobPattern.alternatives(path)) {
            if (!match(pattern, true).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    private Optional<Found> find(String path) throws IOException {
        String uri = resolve.apply(path);
        Storage storage = storages.apply(uri);
        additions.requireInPlace(storage, uri);
        return listings.stat(storage, uri).map(entry -> new Found(storage, entry));
    }

    private void collect(Found found, List<Found> files) throws IOException {
        if (found.file().directory()) {
            tables.requireNoPartition(found.storage(), found.file());
            outputs.requireFinished(found);
        }
        collect(found, List.of(), files);
    }

    /** @param above identities of the directories above, since a link may lead back to one of them */
    private void collect(Found found, List<String> above, List<Found> files) throws IOException {
        if (!found.file().directory()) {
            files.add(found);
            return;
        }
        if (above.contains(found.file().identity()) && !found.file().identity().isEmpty()) {
            return;
        }
        additions.noteCommit(found);
        additions.requireChildrenInPlace(found, name -> !hidden(name));
        tables.requireNoTable(found.storage(), found.file());
        List<String> way = new ArrayList<>(above);
        way.add(found.file().identity());
        int first = files.size();
        List<Found> children = listings.list(found.storage(), found.file()).stream()
                .filter(child -> !hidden(found.storage().name(child)))
                .map(child -> new Found(found.storage(), child))
                .toList();
        // A bucket has been listed whole, and its files are checked against their outputs.
        Set<Found> pruned = found.storage() instanceof BucketStorage
                ? Set.of()
                : pruning.among(children.stream()
                        .filter(child -> child.file().directory())
                        .toList());
        for (Found child : children) {
            if (pruned.contains(child)) {
                files.add(child);
            } else {
                collect(child, way, files);
            }
        }
        new DeadFiles(listings)
                .requireNone(
                        found,
                        files.subList(first, files.size()).stream()
                                .filter(each -> !each.file().directory())
                                .toList());
    }

    /** Names that Spark skips, which spares a partition such as {@code _date=1}, and the lock file that Excel keeps beside an open workbook. */
    public static boolean hidden(String name) {
        return name.startsWith(".")
                || (name.startsWith("_") && !name.contains("="))
                || (name.startsWith("~$") && name.matches("(?i).*\\.xls[xmb]?"));
    }

    /** Matches a pattern without braces name by name, from the last directory before the first wildcard. */
    private List<Found> match(String pattern, boolean lastMayBeHidden) throws IOException {
        int wildcard = GlobPattern.wildcard(pattern);
        if (wildcard < 0) {
            return find(pattern).stream().toList();
        }
        int names = pattern.lastIndexOf('/', wildcard) + 1;
        List<Found> matching =
                find(names == 0 ? "." : pattern.substring(0, names)).stream().toList();
        for (Found start : matching) {
            outputs.requireFinished(start);
        }
        String[] steps = pattern.substring(names).split("/");
        for (int i = 0; i < steps.length; i++) {
            if (!steps[i].isEmpty()) {
                matching = children(matching, steps[i], lastMayBeHidden && i == steps.length - 1);
            }
        }
        return matching;
    }

    /** A regular expression is slow for thousands of alternatives, so it sees only names that have the pattern's text. */
    private List<Found> children(List<Found> directories, String pattern, boolean withHidden) throws IOException {
        Pattern name = GlobPattern.name(pattern);
        String prefix = GlobPattern.prefix(pattern);
        String text = GlobPattern.longestText(pattern);
        boolean named = withHidden || GlobPattern.wildcard(pattern) < 0 || hidden(pattern);
        Predicate<String> matches =
                called -> called.contains(text) && name.matcher(called).matches() && (named || !hidden(called));
        List<Found> children = new ArrayList<>();
        for (Found directory : directories) {
            if (directory.file().directory()) {
                additions.noteCommit(directory);
                additions.requireChildrenInPlace(directory, matches);
                listings.beginningWith(prefix, directory.storage(), directory.file())
                        .forEach((called, child) -> {
                            if (matches.test(called)) {
                                children.add(new Found(directory.storage(), child));
                            }
                        });
            }
        }
        return children;
    }
}
