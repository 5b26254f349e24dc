package io.rondo.jobmaster.client.submit;

import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.analysis.TaskCode.Call;
import io.rondo.engine.planned.io.TrackedSink;
import io.rondo.engine.planned.job.JobPlanner.PlannedJob;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.PlannedOutput;
import io.rondo.engine.recorded.graph.OutputPlan;
import io.rondo.jobmaster.client.protocol.Surroundings;
import io.rondo.jobmaster.client.protocol.Surroundings.Kind;
import io.rondo.jobmaster.client.protocol.Surroundings.Use;
import java.io.File;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the {@link Surroundings} of a job whose tasks run in other processes. For one job. */
public final class TaskSurroundings {
    /** What tells of the JVM and the system, rather than of the job. */
    private static final Pattern OF_PLATFORM = Pattern.compile("(java|jdk|sun|os)\\..*|(line|file|path)\\.separator"
            + "|file\\.encoding|user\\.(dir|timezone|language|country)|PATH|JAVA_HOME|TMPDIR|HOSTNAME|PWD|_");

    private final JobRequest request;
    private final PlannedJob job;
    private final SurroundingCalls calls;

    /** The first of each kind and name. */
    private final Map<String, Use> uses = new LinkedHashMap<>();

    private TaskSurroundings(JobRequest request, PlannedJob job) {
        this.request = request;
        this.job = job;
        this.calls = new SurroundingCalls(job.code().callsOfJdk(), job.code()::matters);
    }

    /** @param storages finds the storage of a URI */
    public static Surroundings of(JobRequest request, PlannedJob job, Function<String, Storage> storages) {
        TaskSurroundings found = new TaskSurroundings(request, job);
        found.findNamed();
        for (Kind kind : Kind.values()) {
            found.calls.firstUseOfDefault(kind).ifPresent(call -> found.add(kind, "", call, 0));
        }
        List<Use> uses = List.copyOf(found.uses.values());
        boolean usesZone = uses.stream().anyMatch(use -> use.kind() == Kind.TIME_ZONE);
        return new Surroundings(uses, usesZone && addsToTarget(job, storages));
    }

    private void findNamed() {
        for (Call call : calls.ofVariables()) {
            namesOf(call, System.getenv().keySet()).forEach(name -> addIfHere(Kind.VARIABLE, name, call));
        }
        for (Call call : calls.ofProperties()) {
            namesOf(call, System.getProperties().stringPropertyNames()).stream()
                    .filter(name -> !calls.setsProperty(name))
                    .forEach(name -> addIfHere(Kind.PROPERTY, name, call));
        }
        for (Call call : calls.ofFiles()) {
            call.literal().map(this::spelt).orElseGet(this::otherPaths).stream()
                    .filter(path -> !new File(path).isAbsolute())
                    .forEach(path -> addIfHere(Kind.RELATIVE_PATH, path, call));
        }
    }

    /** Code may spell out a side file's path to get its name. If it opens that path, it fails with a message of its own. */
    private List<String> spelt(String path) {
        return calls.asksWhetherFileExists() ? List.of(path) : withoutFilesOfJob(new ArrayList<>(List.of(path)));
    }

    /** A path that the call does not show is an argument, or a text of the code that names a file, as a parameter's default does. */
    private List<String> otherPaths() {
        List<String> paths = new ArrayList<>(job.code().literals());
        paths.removeIf(text -> !new File(text).isFile());
        paths.addAll(values());
        return withoutFilesOfJob(paths);
    }

    /**
     * A name that the call does not show, as in a helper or in {@code getenv("APP_" + name)}, is made of the code's texts and the
     * arguments.
     *
     * @param here the names that the submitter has
     */
    private List<String> namesOf(Call call, Set<String> here) {
        List<String> names = new ArrayList<>(call.literal().stream().toList());
        if (names.isEmpty()) {
            List<String> texts = new ArrayList<>(job.code().literals());
            texts.addAll(withoutFilesOfJob(values()));
            List<String> parts =
                    texts.stream().flatMap(TaskSurroundings::partsOfNames).toList();
            here.stream().filter(name -> isMadeOf(name, parts)).sorted().forEach(names::add);
        }
        names.removeIf(OF_PLATFORM.asMatchPredicate());
        return names;
    }

    /** Also {@code APP_} of {@code APP_%s}, and {@code APP_REGION} of {@code app.region}. */
    private static Stream<String> partsOfNames(String text) {
        String asVariable =
                text.matches("\\w+([.-]\\w+)+") ? text.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_") : text;
        return Stream.concat(Stream.of(text.split("%[sd]", -1)), Stream.of(asVariable));
    }

    /** What follows a prefix may have been turned to upper case. */
    private static boolean isMadeOf(String name, List<String> texts) {
        BitSet ends = new BitSet();
        ends.set(0);
        for (int at = 0; at >= 0; at = ends.nextSetBit(at + 1)) {
            for (String text : texts) {
                if (name.regionMatches(at > 0, at, text, 0, text.length())) {
                    ends.set(at + text.length());
                }
            }
        }
        return ends.get(name.length());
    }

    /** A value that the submitter lacks is not lost on the way. */
    private void addIfHere(Kind kind, String name, Call call) {
        kind.valueHere(name)
                .ifPresent(
                        value -> add(kind, name, call, job.captured().captures().digest(name, value)));
    }

    private void add(Kind kind, String name, Call call, long digest) {
        uses.putIfAbsent(kind + " " + name, new Use(kind, name, call.place(), digest));
    }

    /** Those of the arguments and settings. */
    private List<String> values() {
        List<String> values = new ArrayList<>(request.arguments());
        values.replaceAll(word -> word.replaceFirst("^--[^=]+=", ""));
        request.settings().forEach((key, value) -> values.add(key.startsWith("rondo.") ? "" : value));
        return values;
    }

    /** Removes the inputs, outputs and side files, and the directories that lead to them, since those reach the tasks. */
    private List<String> withoutFilesOfJob(List<String> values) {
        List<String> paths = new ArrayList<>(job.plan().outputPaths());
        job.plan().inputs().forEach(input -> paths.addAll(input.paths()));
        values.removeIf(value ->
                paths.stream().anyMatch(path -> (path + "/").startsWith(value.replaceFirst("/?$", "/"))));
        request.files()
                .forEach(file -> values.removeIf(value ->
                        new File(value).getName().equals(file.getFileName().toString())));
        return values;
    }

    private static boolean addsToTarget(PlannedJob job, Function<String, Storage> storages) {
        List<OutputPlan<?, ?>> ofProgram = job.plan().outputs();
        for (int i = 0; i < ofProgram.size() && !job.plan().onlyShows(); i++) {
            if (addsTo(ofProgram.get(i), job.outputs().get(i), storages)) {
                return true;
            }
        }
        return false;
    }

    /** A target that cannot be asked is taken to have rows. */
    private static boolean addsTo(OutputPlan<?, ?> plan, PlannedOutput output, Function<String, Storage> storages) {
        try {
            if (!output.isSink()) {
                return output.adds()
                        && storages.apply(output.place()).stat(output.place()).isPresent();
            }
            Optional<TrackedSink> table = TrackedSink.of(plan.destination());
            return table.isEmpty()
                    || (table.get().keepsRows()
                            && table.get().inspect(Optional.empty()).hasRows().orElse(true));
        } catch (Exception unknown) {
            return true;
        }
    }
}
