package io.rondo.worker.run;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.OutputFile;
import io.rondo.base.time.Clock;
import io.rondo.engine.storage.LocalStorage;
import io.rondo.plan.storage.OutputStorage;
import io.rondo.plan.storage.Storage.Entry;
import io.rondo.worker.commit.DirectoryOutput;
import io.rondo.worker.commit.ForeignOutput;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A run's place on a file system. An entry is a directory with one
 * file. It gets its name by a rename, which never replaces a directory that has content, and needs no hard links.
 */
final class DirectoryPlace implements RunPlace {
    private static final String CONTENT = "/content";
    private static final int MAX_TRIES = 5;

    private final OutputStorage storage;
    private final String uri;
    private final Clock clock;
    private Optional<? extends Hold> hold = Optional.empty();

    DirectoryPlace(OutputStorage storage, String uri, Clock clock) {
        this.storage = storage;
        this.uri = uri;
        this.clock = clock;
    }

    /**
     * Makes a place and holds it. Until it is locked it looks like that of a dead run; if somebody takes it meanwhile,
     * another one is made.
     */
    static DirectoryPlace makeBeside(ForeignOutput output, OutputStorage storage, Clock clock) throws IOException {
        output.makeParent();
        for (int tries = 0; tries < MAX_TRIES; tries++) {
            DirectoryPlace place = new DirectoryPlace(storage, output.hiddenPrefix() + RUN + UUID.randomUUID(), clock);
            if (storage instanceof LocalStorage) {
                output.makeBeside(place.uri);
                place.hold = place.lock();
            } else {
                place.hold = Optional.of(Heartbeat.begin(storage, place.uri, clock));
            }
            if (place.hold.isPresent()) {
                place.makePrivate();
                return place;
            }
        }
        throw new IOException("no directory " + output.hiddenPrefix() + RUN + "… can be locked");
    }

    /** The record may hold a secret, and whoever can write here decides what a recovery deletes and runs. */
    private void makePrivate() throws IOException {
        try {
            storage.makePrivate(uri);
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private Optional<? extends Hold> lock() throws IOException {
        try {
            return LockedFile.take(LocalStorage.path(uri));
        } catch (LockedFile.Unsupported e) {
            return Optional.of(Heartbeat.begin(storage, uri, clock));
        }
    }

    /** The places in a directory, of all outputs. */
    static List<RunPlace> in(OutputStorage storage, String directory, Clock clock) throws IOException {
        List<RunPlace> places = new ArrayList<>();
        if (storage.stat(directory).filter(Entry::directory).isEmpty()) {
            return places;
        }
        if (!(storage instanceof LocalStorage)) {
            for (Entry entry : storage.list(directory)) {
                if (RunPlace.isName(storage.name(entry))) {
                    places.add(new DirectoryPlace(storage, entry.uri(), clock));
                }
            }
            return places;
        }
        // A listing by the storage would ask for the attributes of each file, and there may be very many.
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(LocalStorage.path(directory))) {
            for (Path entry : entries) {
                if (RunPlace.isName(entry.getFileName().toString())) {
                    places.add(
                            new DirectoryPlace(storage, entry.toUri().toString().replaceFirst("/$", ""), clock));
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return places;
    }

    @Override
    public boolean isOf(DirectoryOutput output) {
        return nameOf(uri).equals(nameOf(output.hiddenPrefix() + RUN + id()));
    }

    private String nameOf(String other) {
        return storage.name(new Entry(other, true, 0, ""));
    }

    @Override
    public boolean isOwn() throws IOException {
        return storage.isOwn(uri);
    }

    @Override
    public boolean exists() throws IOException {
        return storage.stat(uri).isPresent();
    }

    @Override
    public String uri() {
        return uri;
    }

    @Override
    public boolean takeOver() throws IOException {
        try {
            Optional<Entry> beat = Heartbeat.last(storage, uri);
            if (beat.isPresent()) {
                hold = Heartbeat.takeOver(storage, uri, beat.get(), clock);
            } else if (storage instanceof LocalStorage) {
                hold = lock();
            } else {
                hold = Optional.of(Heartbeat.begin(storage, uri, clock)); // its removal was cut short
            }
        } catch (AccessDeniedException e) {
            return false; // another user's
        } catch (IOException e) {
            if (exists()) {
                throw e;
            }
        }
        return hold.isPresent();
    }

    @Override
    public boolean isAt(String other) throws IOException {
        return other.equals(uri)
                || (other.startsWith(storage.scheme() + ":")
                        && storage.stat(other)
                                .map(Entry::identity)
                                .equals(storage.stat(uri).map(Entry::identity)));
    }

    @Override
    public boolean writeOnce(String name, byte[] content) throws IOException {
        String draft = uri + "/" + name + "-" + UUID.randomUUID();
        if (storage instanceof LocalStorage) {
            Files.createDirectories(LocalStorage.path(draft)); // only its final name has to be durable
        } else {
            storage.makeDirectories(draft);
        }
        try (OutputFile file = storage.create(draft + CONTENT)) {
            file.write(content, 0, content.length);
        }
        try {
            storage.move(draft, uri + "/" + name);
            return true;
        } catch (IOException e) {
            if (!has(name)) {
                throw e;
            }
            return false;
        }
    }

    @Override
    public Optional<byte[]> read(String name) throws IOException {
        Optional<Entry> entry = storage.stat(uri + "/" + name + CONTENT);
        if (entry.isEmpty()) {
            return Optional.empty();
        }
        byte[] bytes = new byte[Math.toIntExact(entry.get().length())];
        try (InputFile file =
                storage.open(new FileSlice(entry.get().uri(), "", 0, bytes.length, bytes.length, List.of()))) {
            for (int at = 0; at < bytes.length; ) {
                int read = file.read(at, bytes, at, bytes.length - at);
                if (read < 0) {
                    throw new EOFException(entry.get().uri());
                }
                at += read;
            }
        }
        return Optional.of(bytes);
    }

    @Override
    public boolean mark(String name) throws IOException {
        return storage.makeDirectories(uri + "/" + name);
    }

    @Override
    public boolean has(String name) throws IOException {
        return storage.stat(uri + "/" + name).isPresent();
    }

    @Override
    public void remove(String first) throws IOException {
        storage.deleteTree(uri + "/" + first);
        try {
            storage.deleteTree(uri);
        } catch (DirectoryNotEmptyException e) {
            // Somebody has made the lock anew, and removes the rest.
        }
    }

    @Override
    public void close() {
        hold.ifPresent(Hold::close);
        hold = Optional.empty();
    }
}
