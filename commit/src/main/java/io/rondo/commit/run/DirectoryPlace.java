package io.rondo.commit.run;

import io.rondo.api.io.OutputFile;
import io.rondo.base.time.Clock;
import io.rondo.commit.output.DirectoryOutput;
import io.rondo.commit.output.ForeignOutput;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.engine.data.storage.Storage.Entry;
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
import java.util.regex.Pattern;

/**
 * A run's place on a file system. An entry is a directory with one
 * file. It gets its name by a rename, which never replaces a directory that has content, and needs no hard links.
 */
final class DirectoryPlace implements RunPlace {
    private static final String CONTENT = "/content";
    private static final int MAX_TRIES = 5;
    /** One name that leads neither up nor down, also when it is decoded as part of a URI. */
    private static final Pattern NAME_OF_SIBLING = Pattern.compile("(?i)(?!.*%2f)(?!(\\.|%2e){1,2}/?$)[^/]+/?");

    private final OutputStorage storage;
    private final String uri;
    private final Clock clock;
    private Optional<? extends Hold> hold = Optional.empty();
    /** Whether it was taken for this user's only because the file system gives this user's files another owner. */
    private boolean squashed;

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
            return LockedFile.take(LocalStorage.path(uri), clock);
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
        if (isPrivate()) {
            return true;
        }
        boolean mayBeOwn = storage.mayBeOwn(uri);
        squashed |= mayBeOwn;
        return mayBeOwn;
    }

    @Override
    public boolean isPrivate() throws IOException {
        return storage.isOwn(uri);
    }

    /** Where all users have one owner, any of them may have written the record, and may also change what is beside it. */
    @Override
    public boolean vouchesFor(String output) {
        String directory = uri.substring(0, uri.lastIndexOf('/') + 1);
        return !squashed
                || (output.startsWith(directory)
                        && NAME_OF_SIBLING
                                .matcher(output.substring(directory.length()))
                                .matches());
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
    public Optional<String> remoteBeat() throws IOException {
        Optional<String> beat = Heartbeat.last(storage, uri).map(Entry::uri);
        return beat.isEmpty() && storage instanceof LocalStorage ? LockedFile.remoteBeat(LocalStorage.path(uri)) : beat;
    }

    @Override
    public boolean isAt(String other) throws IOException {
        return other.equals(uri)
                || (other.startsWith(storage.scheme() + ":")
                        && storage.stat(other)
                                .map(Entry::identity)
                                .equals(storage.stat(uri).map(Entry::identity)));
    }

    /** Evidence: the entry is found under its name. A rename that NFS has repeated fails, and has had its effect. */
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
        } catch (IOException e) {
            if (!has(name)) {
                throw e;
            }
            return false;
        }
        // A place that a recovery has removed meanwhile is told by its missing record.
        if (!has(name) && storage.stat(draft).isPresent()) {
            throw new IOException(uri + "/" + name + " is not there after its rename");
        }
        return true;
    }

    @Override
    public Optional<byte[]> read(String name) throws IOException {
        Optional<Entry> entry = storage.stat(uri + "/" + name + CONTENT);
        return entry.isEmpty() ? Optional.empty() : Optional.of(storage.readStart(entry.get(), Integer.MAX_VALUE));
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
            if (hold.isPresent() && hold.get() instanceof LockedFile lock) {
                lock.removeDirectory();
            } else {
                storage.deleteTree(uri);
            }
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
