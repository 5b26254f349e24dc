package io.rondo.engine.planned.targets;

import io.rondo.api.Output;
import io.rondo.api.SaveMode;
import io.rondo.api.io.IncrementalSource;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.disk.Renames;
import io.rondo.engine.data.storage.BucketLayout;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.io.Participant;
import io.rondo.engine.planned.io.PathConnector;
import io.rondo.engine.planned.io.SinkFinder;
import io.rondo.engine.planned.job.DefinedJob;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.job.PlannedOutput;
import io.rondo.engine.planned.listing.GlobPattern;
import io.rondo.engine.planned.listing.InputFiles.Found;
import io.rondo.engine.planned.listing.ListedOutput;
import io.rondo.engine.planned.listing.ReplacedInput;
import io.rondo.engine.recorded.Advice;
import io.rondo.engine.recorded.graph.InputPlan;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.OutputPlan;
import io.rondo.engine.recorded.reject.RejectLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Refuses the outputs of a job that it could not write, or whose writing would destroy what nobody meant to replace. */
final class OutputChecks {
    private final JobPlan plan;
    private final SaveMode given;
    private final Function<String, Storage> storages;
    private final PathResolution paths;
    private final boolean written;

    /** @param written false if the results stay in memory, so that an output may exist or be an input */
    OutputChecks(DefinedJob job, Function<String, Storage> storages, PathResolution paths, boolean written) {
        this.plan = job.plan();
        this.given = job.request().mode();
        this.storages = storages;
        this.paths = paths;
        this.written = written;
    }

    /** Checks where the job's directories and positions are, without looking into them. Returns their URIs. */
    List<String> locate(List<String> positions) {
        List<String> directories = Stream.concat(plan.outputPaths().stream().map(paths::outputUri), positions.stream())
                .toList();
        OutputLocations.requireSeparate(directories);
        PathConnector.allOf(plan)
                .map(PathConnector::path)
                .filter(path -> !path.isEmpty())
                .forEach(paths::uri);
        if (written) {
            directories.forEach(this::requireOutputStorage);
        }
        return directories;
    }

    private void requireOutputStorage(String uri) {
        Storage storage = storages.apply(uri);
        if (storage.readOnly()) {
            throw RondoException.user(
                    "output-unusable",
                    "The output " + uri + " cannot be made to appear whole, so " + storage.scheme()
                            + ": is only read. Write to a local directory, rondo:, hdfs: or s3:, and copy the result.");
        }
    }

    /**
     * The present state of the outputs that the job both reads and replaces.
     *
     * <p>A job that reads a snapshot of a table also watches its first replaced output, which a newer run may fill meanwhile. The
     * client of a cluster may not see the outputs outside the store.
     */
    List<ReplacedInput> replacedInputs() {
        List<String> inputs = inputUris();
        boolean readsTable = plan.inputs().stream()
                .anyMatch(input -> input.origin() instanceof IncrementalSource || input.origin() instanceof SinkFinder);
        List<String> replaced = plan.fileOutputs()
                .filter(files -> written && DefinedJob.replaces(modeOf(files)))
                .map(files -> paths.outputUri(files.path()))
                .toList();
        return replaced.stream()
                .filter(uri -> OutputLocations.holdsAny(uri, inputs)
                        || (readsTable && uri.equals(replaced.get(0)) && (paths.local() || uri.startsWith("rondo:"))))
                .map(this::replacedInput)
                .toList();
    }

    /** The settings by which the commit notices files that arrive in the outputs that the job both reads and replaces. */
    Map<String, String> listedOutputs() {
        Map<String, String> settings = new TreeMap<>();
        for (int number = 0; written && number < plan.outputs().size(); number++) {
            Output<?, ?> files = plan.outputs().get(number).files().orElse(null);
            if (files == null || !DefinedJob.replaces(modeOf(files))) {
                continue;
            }
            String uri = paths.outputUri(files.path());
            List<String> read = inputsWithin(uri);
            // Others may write to the partitions that a job leaves alone.
            boolean onePart = modeOf(files) == SaveMode.OVERWRITE_PARTITIONS
                    && read.size() == 1
                    && !read.get(0).matches("(?s).*([*?\\[]|%5B|%3F).*");
            try {
                if (!read.isEmpty()) {
                    var setting = ListedOutput.setting(number, storages.apply(uri), onePart ? read.get(0) : uri);
                    settings.put(setting.getKey(), setting.getValue());
                }
            } catch (IOException e) {
                throw unusable(uri, e);
            }
        }
        return settings;
    }

    /** The URIs of the inputs that are an output or lie in it. */
    private List<String> inputsWithin(String output) {
        return inputUris().stream()
                .filter(input -> OutputLocations.holdsAny(output, List.of(input)))
                .distinct()
                .toList();
    }

    boolean liesIn(int input, String output) {
        return OutputLocations.holdsAny(output, uris(plan.inputs().get(input)));
    }

    private ReplacedInput replacedInput(String uri) {
        try {
            return ReplacedInput.asItIs(storages.apply(uri), uri);
        } catch (IOException e) {
            throw unusable(uri, e);
        }
    }

    /**
     * The plan's outputs in their order, each checked against what is there.
     *
     * @param writable throws if the user may not write an output
     * @param recovered whether a dead run has been finished, whose outputs may exist
     */
    List<PlannedOutput> outputs(Consumer<PlannedOutput> writable, boolean recovered, SubmissionListener listener) {
        List<PlannedOutput> targets = new ArrayList<>();
        for (OutputPlan<?, ?> output : plan.outputs()) {
            PlannedOutput target = output.files()
                    .map(files -> files(
                            output, files, listener.mode(paths.outputUri(files.path()), modeOf(files)), recovered))
                    .orElseGet(() -> PlannedOutput.sink(
                            output.name(), output.destination().name()));
            writable.accept(target);
            targets.add(target);
        }
        if (written) {
            SinkCalls.ask(storages, () -> Participant.check(plan));
        }
        return targets;
    }

    private PlannedOutput files(OutputPlan<?, ?> output, Output<?, ?> files, SaveMode mode, boolean recovered) {
        String path = files.path();
        PlannedOutput planned = files.singleFile()
                ? PlannedOutput.file(output.name(), paths.outputUri(path), mode)
                : PlannedOutput.directory(output.name(), paths.outputUri(path), mode);
        Storage storage = storages.apply(planned.place());
        if (written && files.singleFile()) {
            requireFilePossible(planned, storage);
        }
        try {
            if (written
                    && (planned.mayExist() || !recovered)
                    && paths.sameMachine()
                    && storage instanceof LocalStorage) {
                // A container may not be able to write beside its volume, and would fail with another cause.
                Optional<Renames.Hindrance> hindrance = Renames.lookAt(LocalStorage.path(planned.place()));
                if (hindrance.isPresent()) {
                    throw hindrance.get().refusal();
                }
            }
            if (written && planned.adds()) {
                new EarlierOutput(storage, planned, output).requireAlike();
            } else if (written && !recovered && !planned.mayExist() && BucketLayout.isTaken(storage, planned.place())) {
                throw RondoException.user(
                        "output-exists",
                        "The output " + path + " exists already and nothing in it was touched. Choose"
                                + " another, remove it, or give "
                                + (files.singleFile() ? "" : "--append to add to it, or ")
                                + "--overwrite to replace it.");
            }
        } catch (IOException e) {
            throw unusable(path, e);
        }
        return planned;
    }

    /** Rejects have no partitions, and those of the partitions that are kept must stay too. */
    private SaveMode modeOf(Output<?, ?> files) {
        boolean keepsRejects = given == SaveMode.OVERWRITE_PARTITIONS && files.format() instanceof RejectLines;
        return files.mode().orElse(keepsRejects ? SaveMode.APPEND : given);
    }

    private static void requireFilePossible(PlannedOutput file, Storage storage) {
        var advice = new Advice(
                "Give it SaveMode.OVERWRITE, or leave out asFile()",
                "Name a directory, without a format's suffix, and its format with --format");
        String problem;
        if (file.adds()) {
            problem = "is one file, to which nothing can be added. " + advice + ".";
        } else if (file.place().endsWith("/")) {
            problem = "is to be one file, but names a directory. Give it the name of a file.";
        } else if (storage instanceof LocalStorage && isSpecial(LocalStorage.path(file.place()))) {
            problem = "is to be one file, but is a pipe or a device, which the job would replace. Name a file.";
        } else {
            return;
        }
        throw advice.on(RondoException.user("output-unusable", "The output " + file.place() + " " + problem));
    }

    private static boolean isSpecial(Path path) {
        return Files.exists(path) && !Files.isRegularFile(path) && !Files.isDirectory(path);
    }

    /**
     * Throws if the job would read one of its outputs, or replace an input, by accident.
     *
     * @param files those that the job reads, by their input
     */
    void requireApartFromInputs(List<PlannedOutput> outputs, Map<Integer, List<Found>> files) {
        OutputLocations.requireNoInputReplaced(
                outputs, files, input -> uris(plan.inputs().get(input)), this::hasSuccess);
        OutputLocations.requireOtherThanInputs(
                outputs.stream()
                        .filter(output -> written && !output.isSink() && !output.mayExist())
                        .toList(),
                inputUris());
        files.forEach(
                (input, found) -> InnerOutputs.requireNone(uris(plan.inputs().get(input)), found));
    }

    private List<String> inputUris() {
        return plan.inputs().stream().flatMap(input -> uris(input).stream()).toList();
    }

    private List<String> uris(InputPlan<?, ?> input) {
        return input.paths().stream()
                .flatMap(path -> GlobPattern.parts(path).stream())
                .flatMap(path -> GlobPattern.alternatives(path).stream())
                .map(paths::uri)
                .toList();
    }

    private boolean hasSuccess(PlannedOutput output) {
        try {
            return storages.apply(output.place())
                    .stat(output.place() + "/" + BucketLayout.SUCCESS)
                    .isPresent();
        } catch (IOException e) {
            throw unusable(output.place(), e);
        }
    }

    static RondoException unusable(String output, IOException e) {
        return RondoException.user("output-unusable", "The output " + output + " cannot be used: " + e, e);
    }
}
