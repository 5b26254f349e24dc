package io.rondo.engine.planned.targets;

import io.rondo.api.Input;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.RecordReader;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.base.text.ShellWords;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.planned.io.FileContents;
import io.rondo.engine.planned.io.FileContents.Delivery;
import io.rondo.engine.planned.io.Memo;
import io.rondo.engine.planned.io.Memo.Recalled;
import io.rondo.engine.planned.job.DefinedJob;
import io.rondo.engine.planned.listing.InputFiles.Found;
import io.rondo.engine.planned.listing.WholeFiles;
import io.rondo.engine.planned.runs.Evidence;
import io.rondo.engine.planned.runs.Evidence.Fate;
import io.rondo.engine.planned.runs.Evidence.Likeness;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.OutputPlan;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Asks the targets to which a job adds rows which of its files they have got, and has the job leave its files with them. Only the inputs whose
 * rows become a target's count, and so no lookup. For one thread.
 */
final class KnownFiles {
    /** The work of a load that is never repeated as a whole. */
    private static final String NO_WORK = "0";

    private static final long NO_TIME = Long.MIN_VALUE;

    /** What a target shows of one file. */
    private record Match(String target, boolean hasRows, boolean byThisReader, Delivery earlier) {
        boolean isOf(Optional<FileContents> contents) {
            return contents.equals(Optional.of(earlier.contents()));
        }

        Likeness likeness(FileContents contents) {
            if (contents.equals(earlier.contents())) {
                return Likeness.SAME;
            }
            return contents.mayEqual(earlier.contents()) ? Likeness.ALIKE : Likeness.REVISED;
        }
    }

    private final DefinedJob job;
    private final JobPlan plan;
    private final Memories memories;
    private final FileDigests digests;
    private final FirstRows firstRows;

    /** The inputs that lead to each remembering output. */
    private final Map<Integer, BitSet> inputsOf;

    /** The files that a target has, and that are not skipped, by their URIs. */
    private final Map<String, Evidence.KnownFile> known = new LinkedHashMap<>();

    /** Null until it is needed. */
    private String reader;

    private String work = NO_WORK;

    KnownFiles(DefinedJob job, Map<Integer, BitSet> inputsOf, Memories memories, FileDigests digests) {
        this.job = job;
        this.plan = job.plan();
        this.inputsOf = inputsOf;
        this.memories = memories;
        this.digests = digests;
        this.firstRows = new FirstRows(job.request().settings());
    }

    boolean areRemembered() {
        return !inputsOf.isEmpty();
    }

    String reader() {
        if (reader == null) {
            reader = LoadWork.reader(job.request(), plan);
        }
        return reader;
    }

    /** The remembering outputs that get the rows of one of these inputs. */
    List<Integer> outputsOf(List<Integer> inputs) {
        return inputsOf.keySet().stream()
                .filter(output -> inputs.stream().anyMatch(inputsOf.get(output)::get))
                .toList();
    }

    private Input<?, ?> input(int number) {
        return plan.inputs().get(number).files().orElseThrow();
    }

    /**
     * For each of an input's files, the deliveries of equal contents that the target still has.
     *
     * @param whole whether the job reads the input whole. A file then also matches its earlier versions, of which a
     *     position would tell
     */
    private List<List<Match>> matches(int output, int input, List<Found> files, boolean whole) {
        digests.of(input(input), files);
        Set<String> ofContents = files.stream()
                .flatMap(file -> digests.of(input(input), file).stream())
                .map(FileContents::key)
                .collect(Collectors.toSet());
        Set<String> keys = new HashSet<>(ofContents);
        List<List<String>> starts = startsOf(input, files, whole);
        starts.forEach(keys::addAll);
        Memo.Recollection recalled = keys.isEmpty() ? Memo.Recollection.NONE : memories.recall(output, keys, whole);
        // A running load of another file may share a first line that is only a header.
        Optional<String> holder = recalled.holder()
                .flatMap(any -> memories.recall(output, ofContents, whole).holder());
        if (holder.isPresent() && plan.runId().isEmpty()) {
            throw RondoException.user(ErrorCode.OUTPUT_RESERVED, holder.get());
        }
        Map<String, List<Match>> byKey = new HashMap<>();
        for (Recalled found : recalled.found()) {
            if (found.fate() == Fate.INTACT) {
                byKey.computeIfAbsent(found.memo().key(), first -> new ArrayList<>())
                        .add(new Match(
                                memories.nameOf(output),
                                found.broughtRows(),
                                found.memo().reader().equals(reader()),
                                Delivery.of(found.memo())));
            }
        }
        return IntStream.range(0, files.size())
                .mapToObj(i -> matchesOf(input, files.get(i), starts.get(i), byKey))
                .toList();
    }

    private List<Match> matchesOf(int input, Found file, List<String> starts, Map<String, List<Match>> byKey) {
        List<Match> matches = new ArrayList<>();
        digests.of(input(input), file)
                .ifPresent(own -> byKey.getOrDefault(own.key(), List.of()).stream()
                        .filter(match -> own.mayEqual(match.earlier.contents()))
                        .forEach(matches::add));
        if (matches.isEmpty()) {
            starts.forEach(start -> matches.addAll(byKey.getOrDefault(start, List.of())));
        }
        return matches;
    }

    private List<List<String>> startsOf(int input, List<Found> files, boolean wanted) {
        return wanted ? firstRows.of(input(input), files) : Collections.nCopies(files.size(), List.of());
    }

    /**
     * Returns those of an incremental input's new files that have only moved or come back: they have known contents, and the time
     * that they had then.
     *
     * @param inputs those that read the files
     * @param skipping the command that skips the file which follows it; empty if there is none
     */
    List<Found> returned(List<Integer> inputs, List<Found> files, String skipping) {
        List<List<Match>> all =
                files.stream().<List<Match>>map(any -> new ArrayList<>()).toList();
        for (int output : outputsOf(inputs)) {
            List<List<Match>> matches = matches(output, inputs.get(0), files, false);
            for (int i = 0; i < files.size(); i++) {
                all.get(i).addAll(matches.get(i));
            }
        }
        List<Found> returned = new ArrayList<>();
        for (int i = 0; i < files.size(); i++) {
            long modified = files.get(i).file().modifiedMillis();
            Optional<FileContents> own = digests.of(input(inputs.get(0)), files.get(i));
            if (all.get(i).stream()
                    .anyMatch(match -> match.byThisReader
                            && match.hasRows
                            && match.earlier.modifiedMillis() == modified
                            // gzip keeps a file's time
                            && (match.isOf(own)
                                    || own.orElseThrow().form()
                                            != match.earlier.contents().form()))) {
                returned.add(files.get(i));
            } else {
                note(inputs.get(0), files.get(i), all.get(i), skipping);
            }
        }
        return returned;
    }

    /**
     * Judges a new file that has the length and stamp of one in the position. Today's targets may not know that one, as after an upgrade
     * or with a directory for each day. Returns whether it is that file.
     *
     * @param contents the original's, as {@link #contentsOf} has given them; empty if the position lacks them
     * @param original empty if it is gone
     */
    boolean isSame(
            List<Integer> inputs,
            Found file,
            String originalUri,
            String contents,
            Optional<Found> original,
            String skipping) {
        Input<?, ?> input = input(inputs.get(0));
        String expected = contents.isEmpty()
                ? original.map(there -> contentsOf(inputs, there)).orElse("")
                : contents;
        if (!expected.isEmpty() && !expected.equals(contentsOf(inputs, file))) {
            return false;
        }
        boolean same = original.isPresent()
                ? original.get().file().modifiedMillis() == file.file().modifiedMillis()
                : !FileDigests.keepsChecksums(file.storage())
                        && (!expected.isEmpty()
                                || nameIn(originalUri).equals(nameIn(file.file().uri())));
        if (!same && plan.runId().isEmpty() && hasRows(input, file)) {
            refuse(
                    file,
                    memories.nameOf(outputsOf(inputs).get(0)),
                    expected.isEmpty() ? Likeness.ALIKE : Likeness.SAME,
                    skipping);
        }
        return same;
    }

    private static String nameIn(String uri) {
        return uri.substring(uri.lastIndexOf('/'));
    }

    /** Reads files side by side, ahead of the questions about each. */
    void digest(List<Integer> inputs, List<Found> files) {
        digests.of(input(inputs.get(0)), files);
    }

    /** For a position; empty if the file cannot be read. */
    String contentsOf(List<Integer> inputs, Found file) {
        return digests.of(input(inputs.get(0)), file)
                .map(FileContents::checksum)
                .orElse("");
    }

    private void note(int input, Found file, List<Match> matches, String skipping) {
        List<Match> withRows = matches.stream().filter(Match::hasRows).toList();
        if (withRows.isEmpty()
                || !plan.runId().isEmpty()
                || known.size() > Evidence.Files.MAX_NAMED
                || !hasRows(input(input), file)) {
            return;
        }
        withRows.stream()
                .filter(Match::byThisReader)
                .findFirst()
                .ifPresentOrElse(
                        match -> refuse(
                                file,
                                match.target,
                                match.likeness(digests.of(input(input), file).orElseThrow()),
                                skipping),
                        () -> Warnings.notice(
                                withRows.get(0).target + " has rows of the same input from another program,"
                                        + " or from other parameters. This run adds its own."));
    }

    private void refuse(Found file, String target, Likeness likeness, String skipping) {
        String name = LocalStorage.readable(file.file().uri());
        known.putIfAbsent(
                name,
                new Evidence.KnownFile(
                        name, target, likeness, skipping.isEmpty() ? "" : skipping + " " + ShellWords.path(name)));
    }

    /** A file that cannot be read as rows is taken to have some. */
    private boolean hasRows(Input<?, ?> input, Found found) {
        FileSlice whole = found.file()
                .whole(WholeFiles.namedCompression(input, job.request().settings()));
        try (RecordReader<?, ?> rows = input.format().open(found.storage().open(whole), whole)) {
            return rows.next();
        } catch (Exception unreadable) {
            return true;
        }
    }

    /**
     * Asks for the files of a job that reads its inputs whole.
     *
     * @param files those of each input, apart from the files in the job's own outputs
     * @param repeatable whether these are all that the job reads
     * @param hasOutputs whether all its outputs are still there
     */
    Evidence.Files ask(Map<Integer, List<Found>> files, boolean repeatable, BooleanSupplier hasOutputs) {
        if (!plan.runId().isEmpty()) {
            return Evidence.Files.NONE;
        }
        if (repeatable) {
            work = LoadWork.work(
                    job.request(),
                    plan,
                    files.values().stream().flatMap(List::stream).toList());
        }
        boolean repeats = repeatable;
        boolean hasRows = false; // a load without rows may as well run again
        List<Runnable> notes = new ArrayList<>();
        for (int output : inputsOf.keySet()) {
            if (isReplaced(output)) {
                repeats = false;
                continue;
            }
            for (int input :
                    inputsOf.get(output).stream().filter(files::containsKey).toArray()) {
                List<Found> listed = files.get(input);
                List<List<Match>> matches = matches(output, input, listed, true);
                for (int i = 0; i < listed.size(); i++) {
                    Found file = listed.get(i);
                    List<Match> ofFile = matches.get(i);
                    repeats &= ofFile.stream()
                            .anyMatch(match -> match.byThisReader
                                    && match.earlier.work().equals(work)
                                    && match.isOf(digests.of(input(input), file)));
                    hasRows |= ofFile.stream().anyMatch(Match::hasRows);
                    notes.add(() -> note(input, file, ofFile, ""));
                }
            }
        }
        if (repeats && hasRows && hasOutputs.getAsBoolean()) {
            return new Evidence.Files(List.of(), true);
        }
        notes.forEach(Runnable::run);
        return found();
    }

    private boolean isReplaced(int output) {
        return Routes.makesAnew(plan.outputs().get(output), job.request().mode());
    }

    /** Another writer's files may pass for those with which a job has made a directory, so its memos skip no load, and only refuse. */
    static boolean isVague(DefinedJob job, int output) {
        OutputPlan<?, ?> planned = job.plan().outputs().get(output);
        return planned.files().isPresent()
                && Routes.makesAnew(planned, job.request().mode());
    }

    /** What the questions so far have found, for a run that is no retry. */
    Evidence.Files found() {
        return new Evidence.Files(List.copyOf(known.values()), false);
    }

    /**
     * Has the job leave the files that it reads with its targets.
     *
     * @param unnamed whether the load has neither id nor position, so that nothing else keeps a second load of these files out
     */
    void leave(Map<Integer, List<Found>> files, boolean unnamed) {
        inputsOf.forEach((output, inputs) -> inputs.stream()
                .filter(files::containsKey)
                .forEach(input -> {
                    boolean exclusive = unnamed && !isReplaced(output);
                    List<Found> listed = files.get(input);
                    List<Optional<FileContents>> contents = digests.of(input(input), listed);
                    List<List<String>> starts = startsOf(input, listed, unnamed);
                    for (int i = 0; i < listed.size(); i++) {
                        if (contents.get(i).isPresent()) {
                            Delivery delivery = isVague(job, output)
                                    ? new Delivery(contents.get(i).get(), NO_TIME, NO_WORK)
                                    : new Delivery(
                                            contents.get(i).get(),
                                            listed.get(i).file().modifiedMillis(),
                                            work);
                            Memo memo = delivery.memo(reader());
                            memories.leave(output, memo, exclusive);
                            starts.get(i).stream()
                                    .reduce((shorter, longer) -> longer)
                                    .ifPresent(start -> memories.leave(
                                            output, new Memo(start, memo.reader(), memo.detail()), false));
                        }
                    }
                    if (exclusive && contents.contains(Optional.<FileContents>empty())) {
                        Warnings.give("The submitter cannot read all files of "
                                + input(input).name() + ", so " + memories.nameOf(output)
                                + " cannot tell if they come again. Give the load a run id.");
                    }
                }));
    }
}
