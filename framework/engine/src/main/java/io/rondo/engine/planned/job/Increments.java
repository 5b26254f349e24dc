package io.rondo.engine.planned.job;

import io.rondo.api.IllegalPlan;
import io.rondo.api.Input;
import io.rondo.api.SaveMode;
import io.rondo.api.io.Increment;
import io.rondo.api.io.IncrementalSource;
import io.rondo.api.io.Split;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.base.text.Quantities;
import io.rondo.base.text.ShellWords;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.job.InputFiles.Found;
import io.rondo.engine.planned.position.ConsumedFiles;
import io.rondo.engine.planned.position.Position;
import io.rondo.engine.planned.position.PositionPiece;
import io.rondo.engine.planned.position.SourceTexts;
import io.rondo.engine.recorded.graph.InputPlan;
import io.rondo.engine.recorded.graph.JobPlan;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Finds what is new in the incremental inputs of one job, and makes their next positions. For one thread. */
final class Increments {
    private final JobPlan plan;
    private final Map<String, String> settings;
    private final Function<String, Storage> storages;
    private final PathResolution paths;
    /** The places of the inputs, by the URI of their position. */
    private final Map<String, List<Integer>> inputs = new LinkedHashMap<>();

    private final Map<Integer, List<Found>> files = new HashMap<>();
    private final Map<Integer, List<? extends Split>> splits = new HashMap<>();
    private final List<News> news = new ArrayList<>();
    private final List<Move> moves = new ArrayList<>();

    private int waiting;

    private record Move(String previous, Position next) {}

    /** Reads nothing yet, so that dead runs can be recovered first. */
    Increments(
            JobPlan plan,
            Map<Integer, String> positions,
            Map<String, String> settings,
            Function<String, Storage> storages,
            PathResolution paths) {
        this.plan = plan;
        this.settings = settings;
        this.storages = storages;
        this.paths = paths;
        positions.forEach((input, path) -> inputs.computeIfAbsent(paths.outputUri(path), uri -> new ArrayList<>())
                .add(input));
    }

    /** The URIs of the positions. */
    List<String> uris() {
        return List.copyOf(inputs.keySet());
    }

    /** @param running false if the job is only explained, so that another run may hold a position */
    void find(InputSplitter splitter, boolean running) {
        inputs.forEach((uri, places) -> {
            PositionDirectory directory = new PositionDirectory(storages.apply(uri), uri);
            if (running) {
                directory.requireFree();
            }
            boolean reserved = !running && directory.isReserved();
            Position last = directory.read();
            requireOwners(last, places, directory);
            Position next = new Position(
                    UUID.randomUUID().toString(),
                    Instant.now().truncatedTo(ChronoUnit.SECONDS),
                    new LinkedHashMap<>(),
                    new LinkedHashMap<>());
            Map<String, List<Integer>> byOwner = places.stream()
                    .collect(Collectors.groupingBy(this::owner, LinkedHashMap::new, Collectors.toList()));
            byOwner.forEach((owner, same) -> {
                Reading reading = new Reading(owner, same, last, next, directory.toString(), reserved);
                news.add(
                        same.stream().allMatch(input -> input(input).files().isPresent())
                                ? reading.ofFiles(splitter)
                                : reading.ofSource(splitter));
            });
            moves.add(new Move(last.id(), next));
        });
    }

    private Duration minAge() {
        return Settings.ofJob(SettingKey.MIN_AGE, settings).duration(SettingKey.MIN_AGE);
    }

    private InputPlan<?, ?> input(int place) {
        return plan.inputs().get(place);
    }

    private String owner(int place) {
        if (input(place).origin() instanceof IncrementalSource<?, ?, ?> source) {
            return source.positionOwner();
        }
        return input(place).paths().stream()
                .flatMap(path -> GlobPattern.parts(path).stream())
                .filter(path -> !path.isEmpty())
                .map(path -> PositionDirectory.readable(paths.uri(path)))
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private void requireOwners(Position last, List<Integer> places, PositionDirectory directory) {
        Set<String> owners = places.stream().map(this::owner).collect(Collectors.toCollection(TreeSet::new));
        if (last.exists() && !last.owners().equals(owners)) {
            throw RondoException.user(
                    "position-of-other-input",
                    "The position " + directory + " belongs to " + String.join(" and ", last.owners()) + ", not to "
                            + String.join(" and ", owners) + ". Give this job a position of its own, or read everything"
                            + " again after bin/rondo position reset " + ShellWords.path(directory.toString()) + ".");
        }
    }

    /** Finds the news of one owner, whom the plan may read several times, and notes them in the next position. */
    private final class Reading {
        private final String owner;
        private final List<Integer> places;
        private final Position last;
        private final Position next;
        private final String path;
        private final boolean reserved;

        Reading(String owner, List<Integer> places, Position last, Position next, String path, boolean reserved) {
            this.owner = owner;
            this.places = places;
            this.last = last;
            this.next = next;
            this.path = path;
            this.reserved = reserved;
        }

        News ofFiles(InputSplitter splitter) {
            Input<?, ?> input = input(places.get(0)).files().orElseThrow();
            String policy =
                    settings.getOrDefault(SettingKey.CHANGED_FILES.key(), SettingKey.CHANGED_FILES.defaultValue());
            NewFiles found = NewFiles.among(
                    splitter.list(input, paths::uri, last.exists()),
                    last.files().getOrDefault(owner, new ConsumedFiles()),
                    NewFiles.Changed.valueOf(policy.toUpperCase(Locale.ROOT)),
                    new Uploads(input.paths(), minAge(), Instant.now()));
            places.forEach(place -> files.put(place, found.files()));
            next.files().put(owner, found.next());
            waiting += found.waiting();
            List<String> uris =
                    found.files().stream().map(one -> one.file().uri()).toList();
            return new News(input.name(), path, reserved, !uris.isEmpty(), found.summary(), uris);
        }

        News ofSource(InputSplitter splitter) {
            if (places.size() > 1) { // two calls could end at different places, of which only one would be kept
                throw new IllegalPlan("The program reads " + owner + " twice with the position " + path
                        + ". Read it once and use the dataset twice, or give each read a position of its own.");
            }
            var source = (IncrementalSource<?, ?, ?>) input(places.get(0)).origin();
            Optional<String> from = Optional.ofNullable(last.sources().get(owner));
            Increment<?> increment = splitter.increment(source, from);
            splits.put(places.get(0), increment.splits());
            next.sources().put(owner, increment.position());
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

    /** Throws if there are incremental inputs, and none has anything to read. */
    void requireNews(Runnable otherwise) {
        String option = settings.getOrDefault(SettingKey.INCREMENTAL.key(), "");
        String whole = option.isEmpty() ? "" : wholeInputs();
        if (!whole.isEmpty()) { // the option has guessed which side is which, so a mistake must show
            Warnings.give("Read whole in each run, as a lookup, the other side of a join or a source: " + whole);
        }
        if (files.isEmpty() && !minAge().isZero()) {
            Warnings.give("--min-age has no effect: the job has no incremental input of files.");
        }
        if (!news.isEmpty() && news.stream().noneMatch(News::any)) {
            otherwise.run();
            throw new NothingNew(
                    plan.name(),
                    "Nothing is new in " + news.stream().map(News::input).collect(Collectors.joining(" or "))
                            + ", so no job has run and no output has changed."
                            + (waiting == 0 ? "" : " Left for a later run: " + NewFiles.waiting(waiting) + "."));
        }
    }

    private String wholeInputs() {
        List<String> names = new ArrayList<>();
        for (int place = 0; place < plan.inputs().size(); place++) {
            if (!files.containsKey(place) && !splits.containsKey(place)) {
                names.add(input(place).origin().name());
            }
        }
        return String.join(", ", names);
    }

    /** The new files of an input; empty unless it is incremental. */
    Optional<List<Found>> files(int input) {
        return Optional.ofNullable(files.get(input));
    }

    /** The new splits of a source; empty unless it is incremental. */
    Optional<List<? extends Split>> splits(int input) {
        return Optional.ofNullable(splits.get(input));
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
