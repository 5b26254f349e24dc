package io.rondo.engine.planned.targets;

import io.rondo.api.io.OutputFile;
import io.rondo.base.error.RondoException;
import io.rondo.base.text.ShellWords;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.BucketLayout;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.HiddenNames;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.data.storage.Storage.Entry;
import io.rondo.engine.planned.listing.ListedFiles;
import io.rondo.engine.planned.position.Position;
import io.rondo.engine.planned.position.PositionCommands;
import io.rondo.engine.planned.position.PositionFormat;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The place of a position: an output that each run overwrites, with one file and {@code _SUCCESS}. Jobs write it as they
 * write any output, and this reads it, also while it is being replaced.
 */
public final class PositionDirectory {
    /** A read fails if a job replaces the position meanwhile. */
    private static final int MAX_READS = 5;

    private static final int MAX_BYTES = Integer.MAX_VALUE - 8;

    private final Storage storage;
    private final String uri;

    /** Throws USER {@code position-unusable} if no job could replace a directory there. */
    public PositionDirectory(Storage storage, String uri) {
        this.storage = storage;
        this.uri = uri;
        boolean listsIds = storage instanceof OutputStorage && uri.endsWith(".rondo-" + HiddenNames.IDS);
        if (!listsIds
                && !(storage instanceof BucketStorage)
                && !List.of("file", "rondo").contains(storage.scheme())) {
            throw RondoException.user(
                    "position-unusable",
                    "The position " + uri + " is replaced by each run, which " + storage.scheme()
                            + ": does not allow. Keep it in a local directory, in rondo: or in s3:.");
        }
    }

    @Override
    public String toString() {
        return LocalStorage.readable(uri);
    }

    /** Returns {@link Position#NONE} if there is none. */
    public Position read() {
        try {
            Optional<byte[]> bytes = bytes(MAX_BYTES);
            return bytes.isPresent() ? PositionFormat.decode(bytes.get()) : Position.NONE;
        } catch (PositionFormat.Unreadable e) {
            throw unreadable(e.getMessage());
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /** The {@code _SUCCESS} of the job that has written it. Throws USER {@code position-moved} if another is replacing it. */
    byte[] success() {
        try {
            return storage.readStart(
                    named(located(), BucketLayout.SUCCESS).orElseThrow(() -> new EOFException(uri)), MAX_BYTES);
        } catch (IOException | RondoException e) {
            throw RondoException.user("position-moved", this + " has changed while it was read. Run the job again.", e);
        }
    }

    /**
     * Throws USER {@code position-moved} unless the position has this id. For a job that has reserved it, since no other
     * can then replace it.
     */
    public void requireAt(String id) throws IOException {
        try {
            Optional<byte[]> head = bytes(PositionFormat.HEAD_BYTES);
            if (!id.equals(head.isPresent() ? PositionFormat.id(head.get()) : Position.NONE.id())) {
                throw moved();
            }
        } catch (PositionFormat.Unreadable e) {
            throw unreadable(e.getMessage());
        }
    }

    RondoException moved() {
        if (uri.endsWith(".rondo-" + HiddenNames.IDS)) {
            return RondoException.user(
                    "position-moved",
                    "The list of loads " + this
                            + " is not as the submitter has found it: another run has committed, or the submitter"
                            + " does not see that directory. This run has written nothing. Run it again where the directory can be seen.");
        }
        return RondoException.user(
                "position-moved",
                "The position " + this + " has moved since this run read it: another run has committed, or it"
                        + " was reset. This run has written nothing. Run it again for what is still new.");
    }

    /** Whether a run holds it, alive or dead. Always false in the store, which shows no reservation. */
    public boolean isReserved() {
        try {
            if (storage instanceof BucketStorage bucket) {
                return bucket.get(bucket.resolve(uri, BucketLayout.RESERVATION)).isPresent();
            }
            return storage instanceof OutputStorage
                    && storage.stat(HiddenNames.beside(uri) + HiddenNames.RESERVED)
                            .isPresent();
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /** Throws USER {@code output-reserved} if {@link #isReserved}. */
    public void requireFree() {
        if (isReserved()) {
            throw RondoException.user(
                    "output-reserved",
                    "The position " + this + " is reserved by another run. Wait for its end. If it ran without a"
                            + " cluster and has died, bin/rondo recover " + ShellWords.path(toString())
                            + " finishes or undoes it; in a bucket or from another machine, after two minutes."
                            + " If a cluster has lost it, that command says how to settle it.");
        }
    }

    /** Whether a position is there, even a damaged one. Throws if something else is. */
    public boolean exists() {
        try {
            return !located().isEmpty();
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /** A file that tells a reset from a position that is lost. Each reset writes it anew. */
    public String resetMarker() {
        return HiddenNames.beside(uri.replaceFirst("/$", "")) + "was-reset";
    }

    /** Stands for the last reset, if there was one. */
    Optional<String> lastReset() {
        try {
            Optional<Entry> marker = storage.stat(resetMarker());
            return marker.isEmpty() ? Optional.empty() : Optional.of(storage.stamp(marker.get()));
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private void markReset() throws IOException {
        byte[] unique = UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8);
        if (storage instanceof BucketStorage bucket) {
            bucket.put(resetMarker(), unique);
            return;
        }
        ((OutputStorage) storage).deleteTree(resetMarker());
        try (OutputFile marker = ((OutputStorage) storage).create(resetMarker())) {
            marker.write(unique, 0, unique.length);
        }
    }

    /** Removes a position outside the store that the caller has reserved. If interrupted, it may leave it damaged. */
    public void remove() {
        try {
            markReset();
            if (storage instanceof BucketStorage bucket) {
                bucket.delete(files(uri).stream().map(Entry::uri).toList());
                return;
            }
            OutputStorage files = (OutputStorage) storage;
            for (String old : replaced()) {
                files.deleteTree(old);
            }
            String removed = HiddenNames.beside(uri) + "reset";
            if (files.stat(removed).isPresent()) { // left by a reset that was killed
                files.deleteTree(removed);
            }
            if (files.stat(uri).isPresent()) {
                files.move(uri, removed);
                files.deleteTree(removed);
            }
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private Optional<byte[]> bytes(int most) throws IOException, PositionFormat.Unreadable {
        for (int reads = 1; ; reads++) {
            try {
                List<Entry> files = located();
                return files.isEmpty() ? Optional.empty() : published(files, most);
            } catch (IOException | RondoException e) {
                if (reads == MAX_READS) {
                    throw e;
                }
            }
        }
    }

    /** The files of the directory or, between the two renames that replace it on a file system, of the old one. */
    private List<Entry> located() throws IOException {
        List<Entry> files = files(uri);
        if (!files.isEmpty() || !(storage instanceof OutputStorage)) {
            return files;
        }
        for (String old : replaced()) {
            files = files(old);
            if (!files.isEmpty() && storage.stat(uri).isEmpty()) {
                return files;
            }
        }
        return files(uri); // the old one is deleted only when the new one is in place
    }

    private List<String> replaced() throws IOException {
        List<String> replaced = new ArrayList<>(siblings(HiddenNames.OLD));
        siblings(HiddenNames.REPLACING).forEach(shelter -> replaced.add(shelter + HiddenNames.SET_ASIDE));
        return replaced;
    }

    private List<String> siblings(String kind) throws IOException {
        String old = HiddenNames.beside(uri) + kind;
        String parent = old.substring(0, old.lastIndexOf('/') + 1);
        if (storage.stat(parent).filter(Entry::directory).isEmpty()) {
            return List.of();
        }
        String name = storage.name(new Entry(old, true, 0, ""));
        return storage.list(parent).stream()
                .filter(entry -> entry.directory() && storage.name(entry).startsWith(name))
                .map(Entry::uri)
                .toList();
    }

    private List<Entry> files(String directory) throws IOException {
        Optional<Entry> there = storage.stat(directory);
        if (there.isEmpty()) {
            return List.of();
        }
        if (!there.get().directory()) {
            throw noPosition("it is a file");
        }
        List<Entry> files = new ArrayList<>();
        for (Entry child : storage.list(directory)) {
            String name = storage.name(child);
            if (!child.directory() && (name.equals(BucketLayout.SUCCESS) || name.startsWith(Position.FILE))) {
                files.add(child);
            } else if (!(storage instanceof BucketStorage && name.equals(BucketLayout.HIDDEN))
                    && !HiddenNames.isLitter(storage, child)) {
                throw noPosition("it holds " + name);
            }
        }
        return files;
    }

    /** A bucket has the old file beside the new one for a while, so {@code _SUCCESS} says which of them counts. */
    private Optional<byte[]> published(List<Entry> files, int most) throws IOException {
        Optional<Entry> success = named(files, BucketLayout.SUCCESS);
        if (success.isEmpty()) {
            if (storage instanceof BucketStorage && isBeingPublished()) {
                return Optional.empty();
            }
            throw unreadable("is damaged: it has no " + BucketLayout.SUCCESS);
        }
        Map<String, ListedFiles.Listed> listed =
                ListedFiles.in(storage.readStart(success.get(), MAX_BYTES)).orElse(Map.of());
        if (listed.size() != 1) {
            throw unreadable("is damaged: its " + BucketLayout.SUCCESS + " names no position");
        }
        String name = listed.keySet().iterator().next();
        return Optional.of(storage.readStart(
                named(files, name).orElseThrow(() -> unreadable("is damaged: it lacks " + name)), most));
    }

    /** Whether a first run has completed its upload, and not yet written {@code _SUCCESS}. */
    private boolean isBeingPublished() throws IOException {
        return BucketLayout.objects((BucketStorage) storage, uri).stream()
                .anyMatch(object -> storage.name(object).startsWith("plan-"));
    }

    private Optional<Entry> named(List<Entry> files, String name) {
        return files.stream().filter(file -> storage.name(file).equals(name)).findAny();
    }

    private RondoException noPosition(String why) {
        return RondoException.user(
                "position-unusable",
                this + " is no position, since " + why + ". A position needs a path of its own: choose a new one.");
    }

    private RondoException unreadable(String how) {
        return RondoException.user(
                "position-unusable",
                "The position " + this + " " + how
                        + ". Restore it from a copy, or run " + PositionCommands.of("reset", this)
                        + ". The next run then reads everything again, unless you " + PositionCommands.MARK_READ + ".");
    }

    private RondoException failed(IOException e) {
        return RondoException.user("position-unusable", "The position " + this + " cannot be used: " + e, e);
    }
}
