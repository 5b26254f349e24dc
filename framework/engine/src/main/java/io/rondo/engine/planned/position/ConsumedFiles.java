package io.rondo.engine.planned.position;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** The files of one input that committed runs have read, by directory. Not thread-safe. */
public final class ConsumedFiles {
    /** How many committed runs keep the files of a directory in which they find none. It may only be unmounted. */
    static final int RUNS_OF_GRACE = 3;

    /** By their URIs, which end in a slash. */
    final Map<String, Directory> directories = new LinkedHashMap<>();

    private final Set<String> unreadColumns = new LinkedHashSet<>();

    /** The columns of the files that the job's record lacks, and that a run has warned of. The caller may add some. */
    public Set<String> unreadColumns() {
        return unreadColumns;
    }

    /**
     * @param stamp as {@link io.rondo.engine.data.storage.Storage#stamp} gives it
     * @param contents a checksum; empty unless the job's targets remember files
     */
    public record Version(long length, String stamp, String contents) {
        public Version(long length, String stamp) {
            this(length, stamp, "");
        }

        public Version with(String checksum) {
            return new Version(length, stamp, checksum);
        }

        /** Whether the file is unchanged. */
        public boolean isSame(Version other) {
            return length == other.length && stamp.equals(other.stamp);
        }
    }

    /** @param absences how many committed runs in a row have found no file in it */
    record Directory(int absences, Map<String, Version> files) {}

    public Optional<Version> find(String uri) {
        int name = uri.lastIndexOf('/') + 1;
        return Optional.ofNullable(directories.get(uri.substring(0, name)))
                .map(directory -> directory.files().get(uri.substring(name)));
    }

    public void add(String uri, Version version) {
        int name = uri.lastIndexOf('/') + 1;
        directories
                .computeIfAbsent(uri.substring(0, name), absent -> new Directory(0, new LinkedHashMap<>()))
                .files()
                .put(uri.substring(name), version);
    }

    /**
     * Called when all files that exist have been added. Takes over those that may only be out of sight: all if the
     * input is empty, and else for some runs those of directories without any file.
     */
    public void keepUnseen(ConsumedFiles earlier) {
        int absence = directories.isEmpty() ? 0 : 1;
        earlier.directories.forEach((uri, directory) -> {
            if (directory.absences() + absence <= RUNS_OF_GRACE) {
                directories.putIfAbsent(uri, new Directory(directory.absences() + absence, directory.files()));
            }
        });
    }

    /** A copy without the files whose URIs pass a test. */
    public ConsumedFiles without(Predicate<String> test) {
        ConsumedFiles rest = new ConsumedFiles();
        rest.unreadColumns.addAll(unreadColumns);
        directories.forEach((uri, directory) -> {
            Map<String, Version> files = new LinkedHashMap<>(directory.files());
            files.keySet().removeIf(name -> test.test(uri + name));
            if (!files.isEmpty()) {
                rest.directories.put(uri, new Directory(directory.absences(), files));
            }
        });
        return rest;
    }

    /** The versions by URI. */
    public Map<String, Version> all() {
        Map<String, Version> all = new LinkedHashMap<>();
        forEach(all::put);
        return all;
    }

    public void forEach(BiConsumer<String, Version> action) {
        directories.forEach(
                (uri, directory) -> directory.files().forEach((name, file) -> action.accept(uri + name, file)));
    }
}
