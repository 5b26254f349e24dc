package io.rondo.commit.output;

import io.rondo.api.io.OutputFile;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.fault.FaultPoint;
import io.rondo.commit.output.ForeignOutput.Owner;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.engine.data.storage.Storage.Entry;
import io.rondo.engine.planned.listing.ListedFiles;
import io.rondo.engine.planned.listing.ListedFiles.Listed;
import io.rondo.jobmaster.client.protocol.SuccessFile;
import io.rondo.jobmaster.client.protocol.TaskManifest.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The directory {@code ready} of a {@link ForeignOutput}: the chosen attempts' files, and a _SUCCESS that lists them. */
final class PreparedDirectory {
    /** A name that stays within its directory, also when it is decoded as part of a URI. */
    private static final Pattern FILE_NAME = Pattern.compile("(?i)(?!.*%2f)\\w[^/]*");

    /** Bytes to read of a file to find its owner. */
    private static final int START = 16 << 10;

    private final OutputStorage storage;
    private final String hidden;
    private final String uri;
    private final Owner owner;

    /** Finds a file by its path in the directory, wherever a publication under way has put it. */
    interface Search {
        Optional<Entry> find(String path) throws IOException;
    }

    /** @param hidden the job's hidden directory */
    PreparedDirectory(OutputStorage storage, String hidden, Owner owner) {
        this.storage = storage;
        this.hidden = hidden;
        this.uri = hidden + "/ready";
        this.owner = owner;
    }

    String uri() {
        return uri;
    }

    String attempts() {
        return hidden + "/attempts";
    }

    /** Outlasts the rename of this directory, as evidence in case the job is lost. */
    String mark() {
        return hidden + "/prepared";
    }

    /** The directory's URI once its single file is in place. */
    String emptied() {
        return hidden + "/published";
    }

    /** Moves exactly these files in, and adds _SUCCESS. Evidence: the number of files there, and the length of each. */
    void fill(List<PrivateFile> chosen, Map<String, Long> counters) throws IOException {
        Map<String, PrivateFile> files = new TreeMap<>();
        chosen.forEach(file -> files.put(file.name(), file));
        List<SuccessFile.Part> parts = new ArrayList<>();
        for (PrivateFile file : files.values()) {
            gather(file);
            parts.add(new SuccessFile.Part(file.name(), file.length(), file.crc()));
        }
        Set<String> directories = directoriesOf(files.keySet());
        requireApart(directories);
        syncSubdirectories(directories);
        String success = uri + "/" + SuccessFile.NAME;
        storage.deleteTree(success); // may be incomplete after a crash
        long length;
        try (OutputFile file = storage.create(success)) {
            length = SuccessFile.write(owner.job(), owner.submission(), parts, counters, file::write);
        }
        // Closing _SUCCESS has synced the directory to which the files were moved. This is the one that they have left.
        storage.syncDirectory(attempts());
        check(files, length);
    }

    private void gather(PrivateFile file) throws IOException {
        String prefix = attempts() + "/";
        if (!file.uri().startsWith(prefix)
                || !FILE_NAME.matcher(file.uri().substring(prefix.length())).matches()
                || !staysInside(file.name())) {
            throw damaged("cannot take " + file.uri() + " as " + file.name()); // the job's code could name any file
        }
        String target = storage.resolve(uri, file.name());
        Optional<Entry> there = storage.stat(target);
        if (there.isPresent() && storage.stat(file.uri()).isPresent()) {
            storage.deleteTree(target); // from an attempt that an earlier run of this step had chosen
            there = Optional.empty();
        }
        if (there.isEmpty() && file.name().contains("/")) {
            storage.moveUnsynced(file.uri(), target);
        } else if (there.isEmpty()) {
            storage.moveIntoExisting(file.uri(), target);
        }
        FaultPoint.OUTPUT_GATHERED.reached();
    }

    private static Set<String> directoriesOf(Set<String> files) {
        Set<String> directories = new TreeSet<>();
        for (String file : files) {
            for (int slash = file.indexOf('/'); slash >= 0; slash = file.indexOf('/', slash + 1)) {
                directories.add(file.substring(0, slash));
            }
        }
        return directories;
    }

    /** Asks the disk about those paths that differ only in case. */
    private void requireApart(Set<String> directories) throws IOException {
        Map<String, String> seen = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String path : directories) {
            String other = seen.putIfAbsent(path, path);
            int name = path.lastIndexOf('/') + 1;
            if (other != null && other.startsWith(path.substring(0, name))) {
                CaseClashes.requireNone(
                        storage,
                        name == 0 ? uri : storage.resolve(uri, path.substring(0, name - 1)),
                        List.of(other.substring(name), path.substring(name)));
            }
        }
    }

    /** Makes the moves into subdirectories durable, also those of an earlier run of this step. */
    private void syncSubdirectories(Set<String> directories) throws IOException {
        if (directories.isEmpty()) {
            return;
        }
        try (DiskWaits syncs = new DiskWaits()) {
            for (String directory : directories) {
                syncs.start(() -> storage.syncDirectory(storage.resolve(uri, directory)));
            }
            syncs.await();
        }
    }

    static boolean staysInside(String path) {
        return Stream.of(path.split("/", -1)).noneMatch(name -> name.isEmpty() || name.startsWith("."));
    }

    private void check(Map<String, PrivateFile> files, long successLength) throws IOException {
        long present = countFiles(uri);
        if (present != files.size() + 1L) {
            throw damaged("has " + present + " files in place of " + (files.size() + 1));
        }
        checkLength(SuccessFile.NAME, successLength);
        for (PrivateFile file : files.values()) {
            checkLength(file.name(), file.length());
        }
    }

    long countFiles() throws IOException {
        return countFiles(uri);
    }

    private long countFiles(String directory) throws IOException {
        long count = 0;
        for (Entry entry : storage.list(directory)) {
            count += entry.directory() ? countFiles(entry.uri()) : 1;
        }
        return count;
    }

    private void checkLength(String path, long length) throws IOException {
        long found = storage.stat(storage.resolve(uri, path))
                .orElseThrow(() -> damaged("lacks the file " + path))
                .length();
        if (found != length) {
            throw damaged("has a file " + path + " of " + found + " bytes in place of " + length);
        }
    }

    RondoException damaged(String how) {
        return new RondoException(ErrorKind.INTERNAL, "output-damaged", "The prepared output " + uri + " " + how + ".");
    }

    RondoException blockedAt(String destination, IOException cause) {
        return Obstacle.blocking(
                "the job is committed, and its output lies ready in " + uri + ", but something is in its place at "
                        + destination,
                cause);
    }

    /** The files that _SUCCESS lists, by their paths. */
    Map<String, Listed> listed(Search search) throws IOException {
        Optional<Entry> success = search.find(SuccessFile.NAME);
        if (success.isEmpty() || !SuccessFile.isOf(owner.submission(), readStart(storage, success.get()))) {
            throw damaged("has lost its " + SuccessFile.NAME);
        }
        return ListedFiles.in(storage.readStart(success.get(), Integer.MAX_VALUE))
                .orElseThrow(() -> damaged("has a " + SuccessFile.NAME + " that cannot be read"));
    }

    /** Days may lie between the preparation and a recovery, in which a cleaner of old files may have come by. */
    void requireWhole(Search search) throws IOException {
        for (Map.Entry<String, Listed> file : listed(search).entrySet()) {
            if (!search.find(file.getKey())
                    .map(Entry::length)
                    .equals(Optional.of(file.getValue().length()))) {
                throw damaged("has lost all or part of " + file.getKey());
            }
        }
    }

    /** As much of a _SUCCESS or a reservation as names its job. */
    static String readStart(OutputStorage storage, Entry file) throws IOException {
        return new String(storage.readStart(file, START), StandardCharsets.UTF_8);
    }
}
