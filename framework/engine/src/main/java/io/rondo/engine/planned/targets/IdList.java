package io.rondo.engine.planned.targets;

import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.base.text.ShellWords;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.BucketLayout;
import io.rondo.engine.data.storage.HiddenNames;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.io.IdClaims;
import io.rondo.engine.planned.io.Memo;
import io.rondo.engine.planned.io.Memo.Recalled;
import io.rondo.engine.planned.io.Memo.Recollection;
import io.rondo.engine.planned.listing.InputFiles;
import io.rondo.engine.planned.listing.ListedFiles;
import io.rondo.engine.planned.position.Position;
import io.rondo.engine.planned.runs.Evidence.Commit;
import io.rondo.engine.planned.runs.Evidence.Fate;
import io.rondo.engine.planned.runs.Evidence.Target;
import io.rondo.engine.recorded.CounterNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The run ids and {@link Memo}s beside a directory or file, as one look has found them. They are stored as a {@link Position} is: the list is
 * one more output of a job, so it changes with the job's decision, and its reservation keeps a second run out.
 *
 * <p>Each id is a source, with its time as the text. It is also a target, whose state has a word {@code
 * TRACE:SUBMISSION:INPUT} for each commit. A list of 0.6.0 has no targets.
 *
 * <p>The memos are the state of a target without a name: the last load's place among its job's outputs, and then {@code ;MEMO LOAD} for each.
 * LOAD is the submission that the load's files have in their names, or a dash if it has added none. The last load wrote the list before it had
 * run, and so has a question mark. The word {@code whole} follows if the load has made the directory, and so may have files that are named
 * after no job.
 */
public record IdList(Storage storage, String directory, Position ids, boolean reserved) {
    private static final Pattern TAGGED = Pattern.compile("-\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** The counter of the records in all outputs, and so of the rejects too. */
    private static final String WRITTEN = "rondo.output-records";

    private static final String MEMOS = "";
    private static final String LAST_LOAD = " ?";
    private static final String NO_FILES = "-";
    private static final String WHOLE = " whole";

    /**
     * One more load.
     *
     * @param id empty if it has none
     * @param adds whether it leaves the earlier files in place
     * @param alone whether the job has no other output
     * @param output the directory's place among the job's outputs
     */
    record Load(String id, String input, boolean adds, boolean alone, int output, Set<Memo> memos) {}

    /** By what the files of a load are known. The names are stored. */
    enum Trace {
        /** They have its submission in their names. */
        ADDED,
        /** It has made the whole directory, so outside a bucket they are named after no job. */
        WHOLE,
        /** Its rows may all have gone to the job's other outputs. */
        UNKNOWN,
        NO_ROWS,
        REPLACED
    }

    /** @param submission empty for the last load, which wrote the list before it had run */
    private record Note(Trace trace, String submission, String input) {
        static Note parse(String word) {
            String[] parts = word.split(":", -1);
            return new Note(Trace.valueOf(parts[0]), parts[1], parts[2]);
        }

        /** @param success the marker of the list, which is that of the last load */
        Note completedBy(byte[] success) {
            if (!submission.isEmpty()) {
                return this;
            }
            boolean wrote = counter(success, WRITTEN) > counter(success, CounterNames.REJECTED_ROWS);
            return new Note(wrote ? trace : Trace.NO_ROWS, ListedFiles.submission(success), input);
        }

        private static long counter(byte[] success, String name) {
            Matcher line = Pattern.compile("\n    \"" + Pattern.quote(name) + "\": (\\d{1,18})")
                    .matcher(new String(success, StandardCharsets.UTF_8));
            return line.find() ? Long.parseLong(line.group(1)) : 0;
        }

        boolean hasWritten(String name) {
            return name.contains(submission)
                    || (trace == Trace.WHOLE && !TAGGED.matcher(name).find());
        }

        String word() {
            return trace + ":" + submission + ":" + input;
        }
    }

    /** The URI of the list. */
    static String of(String directory) {
        return HiddenNames.beside(directory.replaceFirst("/$", "")) + HiddenNames.IDS;
    }

    public static IdList read(Storage storage, String directory) {
        PositionDirectory list = new PositionDirectory(storage, of(directory));
        Position ids = list.read();
        boolean reserved = list.isReserved(); // the run that holds it may not have published all its outputs yet
        if (!reserved && !ids.targets().isEmpty()) {
            byte[] success = list.success();
            ids.targets()
                    .replaceAll((id, words) -> id.equals(MEMOS)
                            ? completed(words, success)
                            : words.contains("::")
                                    ? words(notes(words).map(note -> note.completedBy(success)))
                                    : words);
        }
        return new IdList(storage, directory, ids, reserved);
    }

    private static String completed(String memos, byte[] success) {
        boolean added = memos.contains(LAST_LOAD + WHOLE)
                || Note.counter(success, CounterNames.FILLED + memos.split(";", 2)[0]) > 0;
        return memos.replace(LAST_LOAD, " " + (added ? ListedFiles.submission(success) : NO_FILES));
    }

    private static Stream<Note> notes(String words) {
        return Stream.ofNullable(words)
                .flatMap(all -> Stream.of(all.split(" ")))
                .map(Note::parse);
    }

    private static String words(Stream<Note> notes) {
        return notes.map(Note::word).collect(Collectors.joining(" "));
    }

    public List<IdClaims.Load> loads() {
        return ids.sources().entrySet().stream()
                .map(id -> new IdClaims.Load(Optional.of(id.getKey()), Optional.of(Instant.parse(id.getValue()))))
                .toList();
    }

    private Optional<String> holder() {
        return reserved
                ? Optional.of("Another run is writing to " + LocalStorage.readable(directory) + ". Wait for its end."
                        + " If it ran without a cluster and has died, or a cluster has lost it, run bin/rondo recover "
                        + ShellWords.path(LocalStorage.readable(of(directory))) + ".")
                : Optional.empty();
    }

    /** What it shows under some keys. */
    Recollection recall(Set<String> keys) {
        String memos = reserved ? "" : ids.targets().getOrDefault(MEMOS, "");
        List<String[]> lines = new ArrayList<>();
        for (int at = memos.indexOf(';') + 1; at > 0; at = memos.indexOf(';', at) + 1) {
            if (keys.contains(memos.substring(at, at + Memo.KEY_DIGITS))) {
                int end = memos.indexOf(';', at);
                lines.add(memos.substring(at, end < 0 ? memos.length() : end).split(" ", -1));
            }
        }
        Set<String> missing = lines.stream().map(words -> words[3]).collect(Collectors.toSet());
        Optional<String> maker = lines.stream()
                .filter(words -> words.length > 4)
                .map(words -> words[3])
                .findAny();
        Fate ofMissing = missing.isEmpty() ? Fate.INTACT : strikeOffPresent(missing, maker);
        return new Recollection(
                lines.stream()
                        .map(words -> new Recalled(
                                Memo.parse(words),
                                missing.contains(words[3]) ? ofMissing : Fate.INTACT,
                                !words[3].equals(NO_FILES),
                                0))
                        .toList(),
                holder(),
                0);
    }

    /**
     * Leaves the loads of which the directory has no file, and returns what has become of those.
     *
     * @param maker the one that has made the directory
     */
    private Fate strikeOffPresent(Set<String> loads, Optional<String> maker) {
        String uri = directory.replaceFirst("/$", "");
        try {
            if (!BucketLayout.isTaken(storage, uri)) {
                return Fate.REMOVED;
            }
            loads.remove(NO_FILES);
            hasFile(uri, name -> {
                TAGGED.matcher(name)
                        .results()
                        .forEach(tag -> loads.remove(tag.group().substring(1)));
                maker.filter(any -> !TAGGED.matcher(name).find()).ifPresent(loads::remove);
                return loads.isEmpty();
            });
            return Fate.REPLACED;
        } catch (IOException e) {
            throw RondoException.user(
                    "output-unusable", "The output " + LocalStorage.readable(directory) + " cannot be listed: " + e, e);
        }
    }

    /** What it shows of an id. */
    Target find(String id) {
        String name = LocalStorage.readable(directory);
        if (reserved) {
            return new Target(name, holder(), List.of());
        }
        Stream<Note> notes = ids.sources().containsKey(id) && !ids.targets().containsKey(id)
                ? Stream.of(new Note(Trace.UNKNOWN, "", ""))
                : notes(ids.targets().get(id));
        return new Target(
                name,
                Optional.empty(),
                notes.map(note -> new Commit(note.input(), fate(note))).toList());
    }

    private Fate fate(Note note) {
        String uri = directory.replaceFirst("/$", "");
        try {
            if (!BucketLayout.isTaken(storage, uri)) { // a job that adds to a directory sets it aside for a moment
                return storage.stat(HiddenNames.beside(uri) + HiddenNames.RESERVED)
                                        .isPresent()
                                || BucketLayout.isTaken(storage, uri)
                        ? Fate.INTACT
                        : Fate.REMOVED;
            } else if (note.trace() == Trace.REPLACED) {
                return Fate.REPLACED;
            } else if (note.trace() == Trace.UNKNOWN
                    || note.trace() == Trace.NO_ROWS
                    || storage.stat(uri).filter(Storage.Entry::directory).isEmpty()
                    || hasFile(uri, note::hasWritten)) {
                return Fate.INTACT;
            }
            return hasFile(uri, any -> true) ? Fate.REPLACED : Fate.EMPTIED;
        } catch (IOException | RondoException e) {
            Warnings.notice("It is not known whether " + LocalStorage.readable(directory) + " is still there: "
                    + e.getMessage());
            return Fate.INTACT;
        }
    }

    private boolean hasFile(String uri, Predicate<String> names) throws IOException {
        for (Storage.Entry child : storage.list(uri)) {
            String name = storage.name(child);
            if (!InputFiles.hidden(name) && (child.directory() ? hasFile(child.uri(), names) : names.test(name))) {
                return true;
            }
        }
        return false;
    }

    /** The list after one more load. */
    Position with(Load load) {
        Position next = Position.begin();
        if (!load.id.isEmpty()) {
            next.sources().put(load.id, next.time().toString());
        }
        ids.sources().forEach(next.sources()::putIfAbsent);
        Note own = new Note(!load.alone ? Trace.UNKNOWN : load.adds ? Trace.ADDED : Trace.WHOLE, "", load.input);
        for (String known : next.sources().keySet()) {
            String earlier = ids.targets().get(known);
            if (!load.adds && earlier != null) {
                earlier = words(notes(earlier)
                        .map(note -> note.trace() == Trace.NO_ROWS
                                ? note
                                : new Note(Trace.REPLACED, note.submission(), note.input())));
            }
            if (known.equals(load.id)) {
                next.targets().put(known, own.word() + (earlier == null ? "" : " " + earlier));
            } else if (earlier != null) {
                next.targets().put(known, earlier);
            }
        }
        String kept = load.adds ? ids.targets().getOrDefault(MEMOS, "") : "";
        StringBuilder memos = new StringBuilder().append(load.output);
        memos.append(kept, kept.contains(";") ? kept.indexOf(';') : kept.length(), kept.length());
        load.memos.forEach(
                memo -> memos.append(';').append(memo.text()).append(LAST_LOAD).append(load.adds ? "" : WHOLE));
        next.targets().put(MEMOS, memos.toString());
        return next;
    }
}
