package io.rondo.commit.output;

import io.rondo.base.error.RondoException;
import io.rondo.dfs.model.Kept;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.engine.data.storage.Storage.Entry;
import io.rondo.engine.data.storage.Usage;
import io.rondo.jobmaster.client.protocol.SuccessFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The renames that add a job's prepared files to an existing directory. The kept files are not touched, so they keep
 * their identity, and their number costs nothing. After a crash, what is left to do follows from the two directories.
 */
final class DirectoryMerge {
    /** Hadoop's local file system would check the new {@code _SUCCESS} against this. */
    private static final String SUCCESS_CHECKSUM = "." + SuccessFile.NAME + ".crc";

    private final OutputStorage storage;
    private final Kept kept;
    private final String submission;
    private final String ready;
    private final String destination;

    /** These paths are relative to the two directories; the empty one stands for these themselves. */
    private final List<String> changed = new ArrayList<>();

    private final List<String> removed = new ArrayList<>();
    private final List<String> added = new ArrayList<>();

    /** Compares the directories, and changes nothing. Throws a USER error if the files cannot be added. */
    DirectoryMerge(OutputStorage storage, Kept kept, String submission, String ready, String destination)
            throws IOException {
        this.storage = storage;
        this.kept = kept;
        this.submission = submission;
        this.ready = ready;
        this.destination = destination;
        compare("");
    }

    private void compare(String directory) throws IOException {
        changed.add(directory);
        Map<String, Entry> written = new LinkedHashMap<>();
        for (Entry entry : storage.list(uri(ready, directory))) {
            written.put(child(directory, storage.name(entry)), entry);
        }
        boolean replaces = kept == Kept.OTHER_PARTITIONS
                && written.entrySet().stream()
                        .anyMatch(file ->
                                !file.getValue().directory() && !file.getKey().equals(SuccessFile.NAME));
        if (replaces) {
            removeFiles(directory);
        } else if (written.containsKey(SuccessFile.NAME)) {
            removeIfFile(SuccessFile.NAME);
            removeIfFile(SUCCESS_CHECKSUM);
        }
        List<String> shared = new ArrayList<>();
        for (Map.Entry<String, Entry> entry : written.entrySet()) {
            String path = entry.getKey();
            Optional<Entry> there = storage.stat(uri(destination, path));
            if (there.isEmpty() || !there.get().directory() && removed.contains(path)) {
                added.add(path);
            } else if (there.get().directory() && entry.getValue().directory()) {
                shared.add(storage.name(entry.getValue()));
                compare(path);
            } else {
                throw Obstacle.unusable("The output " + uri(destination, path) + " is in the way of the job's files");
            }
        }
        CaseClashes.requireNone(storage, uri(destination, directory), shared);
    }

    private void removeIfFile(String path) throws IOException {
        if (storage.stat(uri(destination, path))
                .filter(entry -> !entry.directory())
                .isPresent()) {
            removed.add(path);
        }
    }

    private void removeFiles(String partition) throws IOException {
        List<String> names = storage.list(uri(destination, partition)).stream()
                .filter(entry -> !entry.directory())
                .map(storage::name)
                .filter(name -> !name.contains(submission)) // added before a crash
                .toList();
        if (!ForeignOutput.looksLikePartition(partition, names) && !hasSuccess()) {
            throw ForeignOutput.notWrittenByJob(uri(destination, partition));
        }
        names.forEach(name -> removed.add(child(partition, name)));
    }

    private boolean hasSuccess() throws IOException {
        return storage.stat(uri(destination, SuccessFile.NAME)).isPresent();
    }

    /** Throws a USER error if a rename is known to fail. */
    void requirePossible() throws IOException {
        for (String directory : changed) {
            requireMovable(storage, uri(destination, directory), ready);
            Optional<Usage> now =
                    storage.protection().usage(uri(destination, directory)).filter(Usage::hasQuota);
            if (now.isPresent()) {
                now.get()
                        .plus(usage(ready, added, directory))
                        .minus(usage(destination, removed, directory))
                        .requireWithinQuota(uri(destination, directory));
            }
        }
    }

    /** What those of the paths take that are below a directory. */
    private Usage usage(String top, List<String> paths, String directory) throws IOException {
        String prefix = child(directory, "");
        Usage sum = Usage.NOTHING;
        for (String path : paths) {
            if (path.startsWith(prefix)) {
                sum = sum.plus(storage.protection().usage(uri(top, path)).orElse(Usage.NOTHING));
            }
        }
        return sum;
    }

    /** @param own a directory of the job */
    static void requireMovable(OutputStorage storage, String directory, String own) throws IOException {
        Optional<String> obstacle = storage.obstacleToMoves(directory, own);
        if (obstacle.isPresent()) {
            throw unusable(
                    directory,
                    obstacle.get() + ". Files are added by renames, so name a plain directory that you may write to");
        }
    }

    private static RondoException unusable(String uri, String why) {
        return RondoException.user("output-unusable", "The output " + uri + " " + why + ".");
    }

    /**
     * Does the renames, durably. Removals are durable first, since a partition counts as replaced only while it has files
     * to add. {@code _SUCCESS} is exchanged last, since it is what allows the removals.
     *
     * @param bin an existing directory for the replaced files, since deleting them could take long
     */
    void run(String bin) throws IOException {
        List<String> files =
                removed.stream().filter(path -> !path.equals(SuccessFile.NAME)).toList();
        for (String path : files) {
            discard(path, bin);
        }
        if (!files.isEmpty()) {
            sync();
        }
        for (String path : added) {
            if (!path.equals(SuccessFile.NAME)) {
                storage.moveIntoExisting(uri(ready, path), uri(destination, path));
            }
        }
        if (added.contains(SuccessFile.NAME)) {
            if (removed.contains(SuccessFile.NAME)) {
                discard(SuccessFile.NAME, bin);
            }
            storage.moveIntoExisting(uri(ready, SuccessFile.NAME), uri(destination, SuccessFile.NAME));
        }
        sync();
    }

    private void discard(String path, String bin) throws IOException {
        storage.moveIntoExisting(uri(destination, path), bin + "/" + UUID.randomUUID());
    }

    private void sync() throws IOException {
        try (DiskWaits syncs = new DiskWaits()) {
            for (String directory : changed) {
                syncs.start(() -> storage.syncDirectory(uri(destination, directory)));
            }
            syncs.await();
        }
    }

    private String uri(String top, String path) {
        return path.isEmpty() ? top : storage.resolve(top, path);
    }

    private static String child(String directory, String name) {
        return directory.isEmpty() ? name : directory + "/" + name;
    }
}
