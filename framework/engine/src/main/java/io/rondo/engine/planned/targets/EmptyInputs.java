package io.rondo.engine.planned.targets;

import io.rondo.api.Input;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.RecordReader;
import io.rondo.engine.data.storage.HiddenNames;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.io.EarlierFiles;
import io.rondo.engine.planned.listing.InputFiles.Found;
import io.rondo.engine.planned.listing.WholeFiles;
import io.rondo.engine.recorded.graph.JobPlan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Finds the inputs of files that have no row. It reads at most one record, and that only if all files are small. For one thread. */
final class EmptyInputs {
    private final JobPlan plan;
    private final Map<Integer, List<Found>> files;
    private final Map<String, String> settings;
    private final Function<String, Storage> storages;
    private final Map<Integer, Boolean> known = new HashMap<>();

    /** @param files those that the job reads, by their input; a directory among them is a pruned partition, and counts as having rows */
    EmptyInputs(
            JobPlan plan,
            Map<Integer, List<Found>> files,
            Map<String, String> settings,
            Function<String, Storage> storages) {
        this.plan = plan;
        this.files = files;
        this.settings = settings;
        this.storages = storages;
    }

    /** False for a source such as a database, whose table is empty only if it really has no rows. */
    boolean isEmpty(int input) {
        return known.computeIfAbsent(
                input,
                absent -> plan.inputs()
                        .get(input)
                        .files()
                        .filter(read -> isEmpty(read, files.getOrDefault(input, List.of())))
                        .isPresent());
    }

    private boolean isEmpty(Input<?, ?> input, List<Found> found) {
        // What a workflow passes on is a result, which may well be empty.
        return input.paths().stream().noneMatch(HiddenNames::isTemporary)
                && found.stream()
                        .allMatch(file ->
                                !file.file().directory() && file.file().length() <= EarlierFiles.MAX_EMPTY_BYTES)
                && found.stream().allMatch(file -> file.file().length() == 0 || isEmpty(input, file));
    }

    private boolean isEmpty(Input<?, ?> input, Found found) {
        FileSlice whole = found.file().whole(WholeFiles.namedCompression(input, settings));
        JobStorages.Use use = JobStorages.use(storages);
        try (use;
                InputFile content = found.storage().open(whole);
                RecordReader<?, ?> reader = input.format().open(content, whole)) {
            return !reader.next();
        } catch (Exception | StackOverflowError | LinkageError e) {
            return false; // the task that reads the file says what is wrong with it
        }
    }
}
