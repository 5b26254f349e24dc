package io.rondo.engine.planned.targets;

import io.rondo.base.error.RondoException;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.listing.GlobPattern;
import io.rondo.engine.planned.listing.InputFiles.Found;
import io.rondo.engine.planned.listing.JobListing;
import io.rondo.engine.planned.position.ConsumedFiles;
import io.rondo.engine.planned.position.Move;
import io.rondo.engine.planned.position.Position;
import io.rondo.engine.planned.position.PositionCommands;
import io.rondo.engine.planned.position.SourceTexts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Works out one change of a position that a user asks for, and writes nothing. Each instance makes one move. */
public final class PositionEdit {
    private final String uri;
    private final Function<String, Storage> storages;
    private final Function<String, String> resolve;
    private final Position last;
    private final Position next = Position.begin();
    private final List<String> changes = new ArrayList<>();

    /** @param resolve turns a path that the user gives into a URI */
    public PositionEdit(String uri, Function<String, Storage> storages, Function<String, String> resolve) {
        this.uri = uri;
        this.storages = storages;
        this.resolve = resolve;
        PositionDirectory directory = new PositionDirectory(storages.apply(uri), uri);
        directory.requireFree();
        last = directory.read();
        next.files().putAll(last.files());
        next.sources().putAll(last.sources());
        next.columns().putAll(last.columns());
        next.targets().putAll(last.targets());
    }

    /** Hands what has been read of an input to another name: that of a source, or paths. */
    public Move move(Optional<String> input, String to) {
        String owner = known(input);
        boolean ofFiles = last.files().containsKey(owner);
        String name = ofFiles ? ownerOf(to) : to;
        if (last.hasRead(name)) {
            throw refusal("has read " + name + " already.");
        }
        next.files().remove(name);
        changes.add("The input " + owner + " becomes " + name + ".");
        if (ofFiles) {
            MovedFiles moved = new MovedFiles(list(parts(to), true), resolve);
            next.files()
                    .put(
                            name,
                            moved.of(
                                    next.files().remove(owner),
                                    parts(owner),
                                    parts(to).stream().map(this::ownerOf).toList()));
            changes.add(moved.summary());
        } else {
            next.sources().put(name, next.sources().remove(owner));
            next.columns().put(name, last.columns().getOrDefault(owner, List.of()));
        }
        return done();
    }

    /** Gives a source the text from which it goes on, or puts any input, also a new one, at its start. */
    public Move set(Optional<String> input, String value) {
        if (value.equals(PositionCommands.START)) {
            String owner = input.map(this::named).orElseGet(() -> known(input));
            next.sources().remove(owner);
            next.files().put(owner, new ConsumedFiles());
            if (last.files().containsKey(owner)) {
                next.wantAgain(owner);
            }
            changes.add("Nothing of " + owner + " counts as read.");
            return done();
        }
        String owner = last.exists() || input.isEmpty() ? known(input) : input.get();
        if (value.isEmpty()) {
            throw refusal("cannot be set to an empty value.");
        } else if (last.files().containsKey(owner) && last.hasRead(owner)) {
            throw refusal("keeps a list of files for " + owner + ", not a value. Use forget or mark-read.");
        }
        next.files().remove(owner);
        next.sources().put(owner, value);
        next.columns().remove(owner); // so that no change of them overrules the value
        changes.add(SourceTexts.change(owner, Optional.ofNullable(last.sources().get(owner)), value));
        return done();
    }

    /** Makes files new again: those with these paths, and those below them. */
    public Move forget(List<String> paths) {
        for (String path : paths) {
            String gone = LocalStorage.readable(resolve.apply(path));
            int before = changes.size();
            next.files()
                    .replaceAll((owner, files) -> files.without(file -> {
                        String name = LocalStorage.readable(file);
                        if (!MovedFiles.isWithin(name, gone)) {
                            return false;
                        }
                        next.wantAgain(file);
                        return changes.add(name + " counts as new.");
                    }));
            if (changes.size() == before) {
                throw refusal("has no file " + gone + ". "
                        + PositionCommands.of("show --files", LocalStorage.readable(uri)) + " lists them.");
            }
        }
        return done();
    }

    /** Counts the files that an input has as read, except those that are being uploaded; or only those at a path within an input. */
    public Move markRead(Optional<String> input) {
        if (input.isPresent() && last.exists() && !last.owners().contains(named(input.get()))) {
            Optional<Move> some = markWithin(LocalStorage.readable(resolve.apply(input.get())));
            if (some.isPresent()) {
                return some.get();
            }
        }
        String owner = last.exists() || input.isEmpty() ? known(input) : ownerOf(input.get());
        if (last.sources().containsKey(owner)) {
            throw refusal("belongs to " + owner + ", whose end only its program can find. So "
                    + PositionCommands.MARK_READ + ".");
        }
        NewFiles found = NewFiles.among(
                list(parts(owner), last.exists()),
                last.files().getOrDefault(owner, new ConsumedFiles()),
                NewFiles.Changed.SKIP,
                new Uploads(parts(owner), Duration.ZERO, false, Instant.now()),
                LocalStorage.readable(uri),
                file -> "");
        next.files().put(owner, found.next());
        changes.add(found.marked(owner));
        return done();
    }

    private Optional<Move> markWithin(String path) {
        next.files().replaceAll((owner, read) -> {
            ConsumedFiles more = read.without(none -> false);
            for (Found found : list(parts(owner), true)) {
                String name = LocalStorage.readable(found.file().uri());
                if (MovedFiles.isWithin(name, path)) {
                    more.add(found.file().uri(), NewFiles.version(found));
                    changes.add(name + " counts as read.");
                }
            }
            return more;
        });
        return changes.isEmpty() ? Optional.empty() : Optional.of(done());
    }

    /** The input that is named, or the only one. */
    private String known(Optional<String> input) {
        Optional<String> owner = input.map(this::named)
                .or(() -> last.owners().stream()
                        .findAny()
                        .filter(one -> last.owners().size() == 1));
        if (!last.exists()) {
            throw refusal("does not exist" + (input.isEmpty() ? ", so it has no input." : "."));
        }
        return owner.filter(last.owners()::contains)
                .orElseThrow(
                        () -> refusal(input.map(name -> "has no input " + name).orElse("has several inputs")
                                + ". Name one after its path: " + String.join(" or ", last.owners()) + "."));
    }

    /** Paths may be relative. */
    private String named(String input) {
        return last.owners().contains(input) || !last.owners().contains(ownerOf(input)) ? input : ownerOf(input);
    }

    private String ownerOf(String paths) {
        return Increments.owner(parts(paths), resolve);
    }

    /** As a program gives them, or with a space after each comma as they are shown. */
    private static List<String> parts(String paths) {
        return GlobPattern.parts(paths).stream().map(String::stripLeading).toList();
    }

    private List<Found> list(List<String> paths, boolean drained) {
        return new JobListing(storages, resolve).of(paths, drained).files();
    }

    private Move done() {
        return new Move(uri, last.id(), next, List.copyOf(changes));
    }

    private RondoException refusal(String why) {
        return RondoException.user("position-unchanged", "The position " + LocalStorage.readable(uri) + " " + why);
    }
}
