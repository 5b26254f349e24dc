package io.rondo.engine.planned.targets;

import io.rondo.api.IllegalPlan;
import io.rondo.api.Input;
import io.rondo.api.SaveMode;
import io.rondo.api.io.Increment;
import io.rondo.api.io.IncrementalSource;
import io.rondo.api.io.Split;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.Finding;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.base.text.Quantities;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.io.ConnectorFailure;
import io.rondo.engine.planned.io.TrackedSink;
import io.rondo.engine.planned.io.TrackedSource;
import io.rondo.engine.planned.job.DefinedJob;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.job.PlannedOutput;
import io.rondo.engine.planned.job.SourceCalls;
import io.rondo.engine.planned.job.Workload;
import io.rondo.engine.planned.listing.GlobPattern;
import io.rondo.engine.planned.listing.InputFiles;
import io.rondo.engine.planned.listing.InputFiles.Found;
import io.rondo.engine.planned.listing.JobListing;
import io.rondo.engine.planned.position.ConsumedFiles;
import io.rondo.engine.planned.position.Move;
import io.rondo.engine.planned.position.Position;
import io.rondo.engine.planned.position.PositionCommands;
import io.rondo.engine.planned.position.PositionPiece;
import io.rondo.engine.planned.position.SourceTexts;
import io.rondo.engine.planned.runs.Evidence;
import io.rondo.engine.recorded.graph.InputPlan;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.reject.FailOn;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Finds what is new in the incremental inputs of one job, and makes their next positions. For one thread. */
final class Increments {
    private final JobPlan plan;
    private final Map<String, String> settings;
    private final Function<String, Storage> storages;
    private final PathResolution paths;
    private final JobListing listing;
    private final Memories memories;
    private final KnownFiles known;
    private final SourceCalls sources;
    private final long splitBytes;

    /** The numbers of the inputs, by the URI of their position. */
    private final Map<String, List<Integer>> inputs = new LinkedHashMap<>();

    private final Map<Integer, List<Found>> files = new HashMap<>();
    private final Map<Integer, List<? extends Split>> splits = new HashMap<>();
    private final List<News> news = new ArrayList<>();
    private final List<Move> moves = new ArrayList<>();

    /** By the URI of their position; empty unless the job is to run. */
    private final Map<String, PositionTraces> traces = new LinkedHashMap<>();

    private final List<String> waiting = new ArrayList<>();

    private final Optional<MirrorNotes> mirror;

    /** Null without an incremental input. */
    private final Routes routes;

    /** Whether a mirror has to be created or altered, even without a row. */
    private boolean reshapes;

    /** The URIs of the positions that should move even if no job runs. */
    private final Set<String> overdue = new HashSet<>();

    enum Purpose {
        RUN,
        /** Another run may hold a position. */
        EXPLAIN,
        /** All that there is counts as read, also what a run would refuse. */
        MARK_READ
    }

    /** Reads nothing yet, so that dead runs can be recovered first. */
    Increments(
            DefinedJob job,
            Map<Integer, String> positions,
            Function<String, Storage> storages,
            PathResolution paths,
            JobListing listing,
            Memories memories,
            KnownFiles known) {
        this.memories = memories;
        this.known = known;
        this.plan = job.plan();
        this.settings = job.request().settings();
        this.storages = storages;
        this.paths = paths;
        this.listing = listing;
        this.sources = new SourceCalls(storages);
        this.splitBytes = job.request().splitBytes();
        this.routes = positions.isEmpty()
                ? null
                : new Routes(plan, positions.keySet(), job.request().mode());
        positions.forEach((input, path) -> inputs.computeIfAbsent(paths.outputUri(path), uri -> new ArrayList<>())
                .add(input));
        this.mirror = MirrorNotes.in(settings);
        mirror.ifPresent(notes -> inputs.putIfAbsent(paths.outputUri(notes.path()), List.of()));
    }

    /** The URIs of the positions. */
    List<String> uris() {
        return List.copyOf(inputs.keySet());
    }

    /** Adds a position that moves without an input. */
    void add(Move move) {
        inputs.put(move.uri(), List.of());
        moves.add(move);
    }

    List<Move> moves() {
        return List.copyOf(moves);
    }

    void find(Purpose purpose) {
        List<Reading> readings = new ArrayList<>();
        inputs.forEach((uri, numbers) -> {
            PositionDirectory directory = new PositionDirectory(storages.apply(uri), uri);
            if (purpose != Purpose.EXPLAIN) {
                directory.requireFree();
            }
            if (numbers.isEmpty() && mirror.isEmpty()) {
                return;
            }
            boolean reserved = purpose == Purpose.EXPLAIN && directory.isReserved();
            Position last = directory.read();
            mirror.ifPresent(notes -> notes.requireSurveyed(last, directory));
            requireOwners(last, numbers, directory);
            Move move = new Move(uri, last.id(), Position.begin(), new ArrayList<>());
            if (purpose == Purpose.RUN) {
                traces.put(uri, new PositionTraces(memories, directory, last, move.next()));
            }
            Map<String, List<Integer>> byOwner = numbers.stream()
                    .collect(Collectors.groupingBy(this::owner, LinkedHashMap::new, Collectors.toList()));
            byOwner.forEach((owner, same) -> readings.add(new Reading(owner, same, last, move, purpose, reserved)));
            moves.add(move);
            mirror.ifPresent(notes -> notes.addTo(move.next(), last, plan));
        });
        readings.forEach(Reading::findStart);
        if (purpose == Purpose.RUN
                && !readings.isEmpty()) { // by these, a job is known even if all its incremental tables are others
            routes.mirrors()
                    .forEach(target ->
                            moves.forEach(move -> move.next().targets().putIfAbsent(target, "")));
        }
        readings.forEach(Reading::fixEnd);
        readings.forEach(reading -> news.add(reading.source == null ? reading.ofFiles() : reading.ofSource()));
        if (purpose == Purpose.RUN && mirror.isEmpty() && !Warnings.accepts(Finding.MIRROR_KEEPS_ROWS)) {
            readings.forEach(Reading::compareSizes);
        }
    }

    /** As {@link Evidence#input}. Throws what would stop a run from reading the files. It is the only question to this object. */
    String newFiles() {
        boolean any = false;
        for (Map.Entry<String, List<Integer>> position : inputs.entrySet()) {
            String uri = position.getKey();
            Map<String, List<Integer>> byOwner = position.getValue().stream()
                    .filter(number -> input(number).files().isPresent())
                    .collect(Collectors.groupingBy(this::owner));
            if (byOwner.isEmpty()) {
                continue;
            }
            PositionDirectory directory = new PositionDirectory(storages.apply(uri), uri);
            Position last = directory.read();
            Move move = new Move(uri, last.id(), Position.begin(), new ArrayList<>());
            any |= byOwner.entrySet().stream()
                    .map(same -> new Reading(same.getKey(), same.getValue(), last, move, Purpose.EXPLAIN, false))
                    .anyMatch(Reading::hasNewFiles);
            if (any && !last.exists()) { // the target may keep no trace by which the run would be refused later
                Warnings.notice("There is no position at " + directory + ", so all files count as new.");
                return Evidence.NEW_FILES;
            }
        }
        if (!any) {
            return "";
        }
        return routes.harmOfIdleRun().isEmpty() ? Evidence.FILES_TO_ADD : Evidence.NEW_FILES;
    }

    /** Empty if it cannot be listed, which the check of the job's outputs reports, unless nothing is new. */
    private Optional<Boolean> hasFiles(String uri) {
        Storage storage = storages.apply(uri);
        try {
            return Optional.of(
                    storage.stat(uri).filter(Storage.Entry::directory).isPresent()
                            && storage.list(uri).stream().anyMatch(child -> !InputFiles.hidden(storage.name(child))));
        } catch (IOException | RondoException unreadable) {
            return Optional.empty();
        }
    }

    private boolean isMissing(String uri) {
        try {
            return storages.apply(uri).stat(uri).isEmpty();
        } catch (IOException | RondoException unreadable) {
            return false;
        }
    }

    private Duration minAge() {
        return Settings.ofJob(SettingKey.MIN_AGE, settings).duration(SettingKey.MIN_AGE);
    }

    private InputPlan<?, ?> input(int number) {
        return plan.inputs().get(number);
    }

    private String owner(int number) {
        if (input(number).origin() instanceof IncrementalSource<?, ?, ?> source) {
            return source.positionOwner();
        }
        return owner(input(number).paths(), paths::uri);
    }

    /** The name under which a position keeps the files of these paths. */
    static String owner(List<String> paths, Function<String, String> resolve) {
        return paths.stream()
                .flatMap(path -> GlobPattern.parts(path).stream())
                .filter(path -> !path.isEmpty())
                .map(path -> LocalStorage.readable(resolve.apply(path)))
                .sorted()
                .collect(Collectors.joining(", "));
    }

    /** An input of which nothing has been read may leave the job. The tables of a mirror may come and go. */
    private void requireOwners(Position last, List<Integer> numbers, PositionDirectory directory) {
        Set<String> owners = numbers.stream().map(this::owner).collect(Collectors.toCollection(TreeSet::new));
        Optional<String> added =
                owners.stream().filter(owner -> !last.owners().contains(owner)).findFirst();
        Optional<String> gone = last.owners().stream()
                .filter(owner -> !owners.contains(owner) && last.hasRead(owner))
                .findFirst();
        if (!last.exists() || mirror.isPresent() || (added.isEmpty() && gone.isEmpty())) {
            return;
        }
        boolean sameJob = last.owners().stream().anyMatch(owners::contains)
                || routes.mirrors().anyMatch(last.targets()::containsKey);
        if (sameJob && numbers.stream().allMatch(routes::isMirrored)) {
            return;
        }
        String way = added.isPresent() && gone.isPresent()
                ? "If that is the same input under another name, run "
                        + PositionCommands.of("move", directory, gone.get(), added.get())
                : "If the job has " + (added.isPresent() ? "gained" : "lost") + " an input, run "
                        + PositionCommands.of("set", directory, added.orElseGet(gone::get), PositionCommands.START);
        throw RondoException.user(
                "position-of-other-input",
                "The position " + directory + " belongs to " + String.join(" and ", last.owners()) + ", not to "
                        + String.join(" and ", owners) + ". " + way + ". Another job needs a position of its own.");
    }

    /** Finds the news of one owner, whom the plan may read several times, and notes them in the next position. */
    private final class Reading {
        private final String owner;
        private final List<Integer> numbers;
        private final Position last;
        private final Move move;
        private final String path;
        private final boolean marks;
        private final boolean reserved;
        private final boolean explains;

        /** Null for files. */
        private final IncrementalSource<?, ?, ?> source;

        private Optional<String> from;
        private boolean repeatable;
        private Supplier<Increment<?>> cut;

        Reading(String owner, List<Integer> numbers, Position last, Move move, Purpose purpose, boolean reserved) {
            this.owner = owner;
            this.numbers = numbers;
            this.last = last;
            this.move = move;
            this.path = LocalStorage.readable(move.uri());
            this.marks = purpose == Purpose.MARK_READ;
            this.explains = purpose == Purpose.EXPLAIN;
            this.reserved = reserved;
            this.from = Optional.ofNullable(last.sources().get(owner));
            boolean ofFiles =
                    numbers.stream().allMatch(number -> input(number).files().isPresent());
            if (!ofFiles
                    && numbers.size() > 1) { // two calls could end at different places, of which only one would be kept
                throw new IllegalPlan("The program reads " + owner + " twice with the position " + path
                        + ". Read it once and use the dataset twice, or give each read a position of its own.");
            }
            this.source = ofFiles
                    ? null
                    : (IncrementalSource<?, ?, ?>) input(numbers.get(0)).origin();
        }

        /** Notes columns and targets, and goes back to the start if that closes a gap in the outputs. */
        void findStart() {
            int first = numbers.get(0);
            boolean resumes = last.hasRead(owner) && !marks;
            repeatable = routes.isRepeatable(
                    first, key -> sources.ask(source, () -> ((TrackedSource) source).isUnique(key)));
            Drift drift = new Drift(input(first).origin().name(), repeatable, routes.isMirrored(first));
            List<TrackedSink> tables = numbers.stream()
                    .flatMap(number -> routes.tablesOf(number).stream())
                    .toList();
            if (source instanceof TrackedSource tracked) {
                List<TrackedSource.Column> columns = sources.ask(source, tracked::columns);
                move.next().columns().put(owner, columns);
                if (resumes && last.columns().containsKey(owner)) {
                    drift.compare(
                            last.columns().get(owner),
                            columns,
                            tracked,
                            tables.stream().anyMatch(table -> table.effect() == TrackedSink.Effect.UPSERTS));
                }
            }
            if (!explains) {
                inspectDirectories();
                SinkCalls.ask(storages, () -> tables.forEach(table -> inspect(table, drift)));
            }
            if (resumes && drift.restarts(PositionCommands.of("set", path, owner, PositionCommands.START))) {
                from = Optional.empty();
            }
        }

        private void inspectDirectories() {
            numbers.stream()
                    .flatMap(number -> routes.directoriesOf(number).stream())
                    .map(paths::outputUri)
                    .distinct()
                    .forEach(uri -> compare(LocalStorage.readable(uri), hasFiles(uri), isMissing(uri)));
        }

        /** Refuses a target that disagrees with the position. */
        private void compare(String target, Optional<Boolean> hasRows, boolean isMissing) {
            if (marks) {
                PositionTraces.expect(move.next(), target, hasRows);
                return;
            }
            Optional<Integer> output = known.outputsOf(numbers).stream()
                    .filter(remembering -> memories.nameOf(remembering).equals(target))
                    .findFirst();
            traces.get(move.uri()).check(target, output, owner, source == null, known.reader(), hasRows, isMissing);
        }

        /** A note has the table's state, and then a line for each written column, since a failed run may have added one. */
        private void inspect(TrackedSink table, Drift drift) {
            String target = table.target();
            List<String> noted = last.targets().getOrDefault(target, "").lines().toList();
            TrackedSink.State state = ConnectorFailure.calling(
                    target, () -> table.inspect(noted.stream().findFirst()));
            String columns = String.join("\n", table.writtenColumns());
            if (!marks) {
                move.next()
                        .targets()
                        .compute(
                                target,
                                (same, note) ->
                                        (note == null || note.isEmpty() ? state.text() : note) + "\n" + columns);
            } else if (state.finding() == TrackedSink.Finding.INTACT) { // else the next run would undo the mark
                move.next().targets().put(target, "");
            }
            boolean adds = table.effect() == TrackedSink.Effect.ADDS;
            if (adds) {
                compare(target, state.hasRows(), false);
            }
            drift.add(target, state.finding(), last);
            if (noted.size() > 1 && !columns.lines().allMatch(noted.subList(1, noted.size())::contains)) {
                drift.add(target, TrackedSink.Finding.LACKS_COLUMNS, last);
            }
            reshapes |= table.mirrors() && state.outdated();
        }

        void fixEnd() {
            if (source instanceof TrackedSource table && !marks) {
                var fixed = sources.ask(source, () -> table.fixEnd(from, splitBytes, repeatable));
                cut = () -> sources.ask(source, fixed);
            } else if (source != null) {
                cut = () -> after(from);
            }
        }

        void compareSizes() {
            if (source instanceof TrackedSource tracked) {
                for (TrackedSink table : routes.copiesOf(numbers.get(0))) {
                    sources.ask(source, () -> tracked.sizeByKey(table.keyColumns()))
                            .ifPresent(size -> SinkCalls.ask(
                                    storages,
                                    () -> DeletedRows.refuse(
                                            table.target(),
                                            ConnectorFailure.calling(table.target(), table::size),
                                            source.name(),
                                            size,
                                            last,
                                            move.next(),
                                            repeatable && routes.isMirrored(numbers.get(0)))));
                }
            }
        }

        private Increment<?> after(Optional<String> position) {
            return sources.ask(
                    source,
                    () -> Objects.requireNonNull(
                            source.splitsAfter(position, splitBytes), "splitsAfter returned null"));
        }

        /** A script may put its input away after the load. */
        boolean hasNewFiles() {
            try {
                return ofFiles().any();
            } catch (RondoException e) {
                if (!e.code().equals("input-missing")) {
                    throw e;
                }
                return false;
            }
        }

        News ofFiles() {
            Input<?, ?> input = input(numbers.get(0)).files().orElseThrow();
            String policy =
                    settings.getOrDefault(SettingKey.CHANGED_FILES.key(), SettingKey.CHANGED_FILES.defaultValue());
            JobListing.Listing listed = listing.of(input.paths(), last.exists());
            ConsumedFiles consumed = last.files().getOrDefault(owner, new ConsumedFiles());
            NewFiles found = NewFiles.among(
                    listed.files(),
                    consumed,
                    marks ? NewFiles.Changed.SKIP : NewFiles.Changed.valueOf(policy.toUpperCase(Locale.ROOT)),
                    new Uploads(
                            input.paths(), minAge(), !settings.containsKey(SettingKey.MIN_AGE.key()), Instant.now()),
                    path,
                    file -> known.contentsOf(numbers, file));
            if (found.pass(new TreeSet<>(listed.expired()), consumed, last.exists() && !marks)) {
                overdue.add(move.uri());
            }
            if (!marks && !explains && !known.outputsOf(numbers).isEmpty()) {
                List<Found> returned = returned(found, listed.files(), consumed);
                known.digest(numbers, found.files());
                found.drop(returned, file -> known.contentsOf(numbers, file));
            } else if (!marks && known.outputsOf(numbers).isEmpty()) {
                if (!explains
                        && numbers.stream()
                                .anyMatch(
                                        number -> !routes.directoriesOf(number).isEmpty())) {
                    dropMoved(found, listed.files(), consumed);
                }
                reportRepeats(found, consumed);
            }
            numbers.forEach(number -> files.put(number, found.files()));
            if (!marks) {
                List<Input<?, ?>> reads = numbers.stream()
                        .<Input<?, ?>>map(number -> input(number).files().orElseThrow())
                        .toList();
                UnreadColumns.mention(
                        reads, found.files(), settings, found.next().unreadColumns());
            }
            move.next().files().put(owner, found.next());
            move.changes().add(found.marked(owner));
            if (found.changed() || !found.returned().isEmpty()) {
                overdue.add(move.uri());
            }
            waiting.addAll(found.waiting());
            List<String> uris =
                    found.files().stream().map(one -> one.file().uri()).toList();
            return new News(input.name(), path, reserved, !uris.isEmpty(), found.summary(), uris);
        }

        /** A moved file would replace its partitions once more. Only the position knows its contents. */
        private void dropMoved(NewFiles found, List<Found> listed, ConsumedFiles consumed) {
            Map<String, String> originals = repeats(found, consumed);
            Set<String> present = listed.stream().map(file -> file.file().uri()).collect(Collectors.toSet());
            originals.values().removeIf(present::contains);
            known.digest(numbers, found.files());
            List<Found> moved = found.files().stream()
                    .filter(file -> !FileDigests.keepsChecksums(file.storage()))
                    .filter(file -> Optional.ofNullable(
                                    originals.get(file.file().uri()))
                            .flatMap(consumed::find)
                            .map(ConsumedFiles.Version::contents)
                            .filter(contents -> !contents.isEmpty() && contents.equals(known.contentsOf(numbers, file)))
                            .isPresent())
                    .toList();
            found.drop(moved, file -> known.contentsOf(numbers, file));
        }

        private Map<String, String> repeats(NewFiles found, ConsumedFiles consumed) {
            Input<?, ?> input = input(numbers.get(0)).files().orElseThrow();
            Map<String, String> originals = found.repeats(consumed);
            originals
                    .entrySet()
                    .removeIf(pair -> !FileDigests.directoriesOf(input, pair.getKey())
                            .equals(FileDigests.directoriesOf(input, pair.getValue())));
            return originals;
        }

        /** For a job whose targets remember no files. */
        private void reportRepeats(NewFiles found, ConsumedFiles consumed) {
            Map<String, String> originals = repeats(found, consumed);
            int first = numbers.get(0);
            for (Found file : found.files()) {
                if (originals.containsKey(file.file().uri())
                        && new EmptyInputs(plan, Map.of(first, List.of(file)), settings, storages).isEmpty(first)) {
                    originals.remove(file.file().uri());
                }
            }
            if (originals.isEmpty()) {
                return;
            }
            String which = "with the length and the time or checksum of a file that is read already: "
                    + NewFiles.pairs(originals);
            if (explains || numbers.stream().noneMatch(routes::addsRowsOf)) {
                Warnings.give("Read as new, but " + which + " Keep a moved, linked or copied file outside the input.");
            } else {
                Warnings.refuse(
                        Finding.LOADED_BEFORE,
                        "New, but " + which
                                + " The rows of a moved, linked or copied file would count twice. To skip it, "
                                + (last.exists()
                                        ? "run " + PositionCommands.of("mark-read", path, "FILE")
                                        : "leave it out of the input")
                                + ".");
            }
        }

        /** The new files that the targets have got under another name, or before they went away. */
        private List<Found> returned(NewFiles found, List<Found> listed, ConsumedFiles consumed) {
            if (traces.get(move.uri()).startsOver() || last.isWantedAgain(owner)) {
                return List.of();
            }
            String skipping = last.exists() ? PositionCommands.of("mark-read", path) : "";
            Map<String, String> originals = repeats(found, consumed);
            Map<String, Found> byUri = new HashMap<>();
            (originals.isEmpty() ? List.<Found>of() : listed)
                    .forEach(file -> byUri.put(file.file().uri(), file));
            List<Found> returned = new ArrayList<>();
            List<Found> others = new ArrayList<>();
            for (Found file : found.files()) {
                String uri = file.file().uri();
                String original = originals.get(uri);
                if (consumed.find(uri).isEmpty() && !last.isWantedAgain(uri)) {
                    boolean same = original != null
                            && known.isSame(
                                    numbers,
                                    file,
                                    original,
                                    consumed.find(original)
                                            .map(ConsumedFiles.Version::contents)
                                            .orElse(""),
                                    Optional.ofNullable(byUri.get(original)),
                                    skipping);
                    (same ? returned : others).add(file);
                }
            }
            returned.addAll(known.returned(numbers, others, skipping));
            return returned;
        }

        News ofSource() {
            Increment<?> increment;
            try { // from the start, a source might stop short of what has been read
                increment = cut.get();
            } catch (IllegalPlan | RondoException refused) {
                if (!marks) {
                    throw refused;
                }
                increment = after(Optional.empty());
            }
            splits.put(numbers.get(0), increment.splits());
            move.next().sources().put(owner, increment.position());
            move.changes().add(SourceTexts.change(owner, from, increment.position()));
            if (source.movesWithoutRows() && from.isPresent() && !from.get().equals(increment.position())) {
                overdue.add(move.uri());
            }
            boolean any = !increment.splits().isEmpty();
            String summary = Quantities.count(increment.splits().size(), "new split")
                    + from.map(text -> " after " + SourceTexts.brief(text)).orElse(" from the start")
                    + (any ? ", up to " + SourceTexts.brief(increment.position()) : "");
            return new News(source.name(), path, reserved, any, summary, List.of());
        }
    }

    List<News> news() {
        return List.copyOf(news);
    }

    /** What the positions show; empty without an incremental input. Warns of options that may not do what was meant. */
    Optional<Evidence.Position> evidence() {
        String option = settings.getOrDefault(SettingKey.INCREMENTAL.key(), "");
        String whole = option.isEmpty() ? "" : wholeInputs();
        if (!whole.isEmpty()) { // the option has guessed which side is which, so a mistake must show
            Warnings.notice("Read whole in each run, as a lookup, the other side of a join or a source: " + whole);
        }
        if (files.isEmpty() && !minAge().isZero()) {
            Warnings.give("--min-age has no effect: the job has no incremental input of files.");
        }
        if (news.isEmpty() && FailOn.NOTHING_NEW.isIn(settings)) {
            Warnings.give("--fail-on-nothing-new has no effect: the job has no incremental input.");
        }
        if (news.isEmpty()) {
            return Optional.empty();
        }
        boolean any = news.stream().anyMatch(News::any);
        return Optional.of(new Evidence.Position(
                any,
                !any && runsWithoutNews(),
                "Nothing is new in " + news.stream().map(News::input).collect(Collectors.joining(" or "))
                        + (overdue.isEmpty()
                                ? ", so no job has run and no output has changed."
                                : ", so only the position moves, and no output has changed.")
                        + (waiting.isEmpty() ? "" : " " + NewFiles.leftForLater(waiting))));
    }

    /** Those that are due even if no job runs. */
    List<Move> overdueMoves() {
        return moves.stream().filter(move -> overdue.contains(move.uri())).toList();
    }

    /** A job commits all its outputs or none, so it runs for one of them only if no other takes harm. */
    private boolean runsWithoutNews() {
        List<String> whole = routes.copiedWhole();
        if ((whole.isEmpty() && !reshapes) || FailOn.NOTHING_NEW.isIn(settings)) {
            return false;
        }
        Optional<String> harm = routes.harmOfIdleRun();
        if (harm.isPresent() && !whole.isEmpty()) {
            Warnings.give("Not read: " + String.join(", ", whole)
                    + ". Nothing is new in the incremental inputs, and a run could " + harm.get()
                    + ". To copy an input in each run, give it a job of its own.");
        }
        return harm.isEmpty();
    }

    private String wholeInputs() {
        List<String> names = new ArrayList<>();
        for (int number = 0; number < plan.inputs().size(); number++) {
            if (!files.containsKey(number) && !splits.containsKey(number)) {
                names.add(input(number).origin().name());
            }
        }
        return String.join(", ", names);
    }

    /** The numbers of the incremental inputs, without those that are read from their start since their position was reset. */
    Set<Integer> resumed() {
        return inputs.entrySet().stream()
                .filter(position -> !position.getValue().isEmpty()
                        && !traces.get(position.getKey()).startsOver())
                .flatMap(position -> position.getValue().stream())
                .collect(Collectors.toSet());
    }

    /** What is new in the incremental inputs. */
    Workload.Inputs inputs() {
        return new Workload.Inputs(files, splits);
    }

    /** The outputs that follow those of the plan. */
    List<PlannedOutput> outputs() {
        List<PlannedOutput> outputs = new ArrayList<>();
        for (String uri : inputs.keySet()) {
            String name = Position.OUTPUT + (outputs.isEmpty() ? "" : " " + (outputs.size() + 1));
            outputs.add(PlannedOutput.directory(name, uri, SaveMode.OVERWRITE));
        }
        return outputs;
    }

    /** What is written to each of {@link #outputs}. */
    List<PositionPiece> next() {
        List<PositionPiece> next = new ArrayList<>();
        int output = plan.outputs().size();
        for (Move move : moves) {
            next.addAll(PositionPiece.of(output++, move.previous(), move.next()));
        }
        return next;
    }
}
