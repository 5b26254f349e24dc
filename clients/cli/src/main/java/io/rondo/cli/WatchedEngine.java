package io.rondo.cli;

import io.rondo.api.SaveMode;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.client.engine.ForwardingEngine;
import io.rondo.command.Command.UsageException;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.BucketLayout;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.job.JobPlanner.PlannedJob;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.PlannedOutput;
import io.rondo.engine.planned.targets.OutputLocations;
import io.rondo.engine.planned.targets.SubmissionListener;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.NoOutput;
import io.rondo.engine.recorded.graph.OutputPlan;
import io.rondo.minicluster.EmbeddedEngine;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.commons.cli.CommandLine;

/**
 * The engine of {@code bin/submit --watch}, which outlives the client of each run. It judges each job while that is
 * planned: a save must neither load rows twice, nor replace what the watch has not written. Only the command's thread
 * plans jobs, and uses the state of this class.
 */
final class WatchedEngine extends ForwardingEngine implements SubmissionListener {
    private static final String ONCE =
            " Try it with plain inputs and a directory as its output, or run it without --watch.";

    private final EmbeddedEngine engine;

    /** The files and directories of each output, as the last job that wrote it has left them. */
    private final Map<String, Set<Storage.Entry>> written = new HashMap<>();

    /** The outputs that {@code --overwrite} was given for: those of the first job, until they are written. Null before it. */
    private List<String> named;

    /** The outputs of the job that was planned last. */
    private List<String> planned = List.of();

    WatchedEngine(EmbeddedEngine engine, boolean overwrite) {
        super(engine);
        this.engine = engine;
        this.named = overwrite ? null : List.of();
    }

    static void checkOptions(CommandLine line, Settings settings) {
        for (String option : List.of("append", "overwrite-partitions", "run-id", "incremental", "mark-read")) {
            if (line.hasOption(option)) {
                throw refusal("--watch makes the whole result anew at each save, so it cannot have --" + option
                        + ". Leave one of them out.");
            }
        }
        if (line.hasOption("detach")
                || "spark".equals(line.getOptionValue("engine"))
                || settings.has(SettingKey.CLUSTER)) {
            throw refusal(
                    "--watch runs jobs in this process. Leave out --cluster, --detach and --engine spark, and take"
                            + " rondo.cluster out of the settings.");
        }
        if (line.hasOption("json")) {
            throw refusal("--json prints one result, and --watch has one for each save. Leave one of them out.");
        }
    }

    /** Whether the job is none for a watch, as opposed to one with a mistake. An unusable input is a pipe, for example. */
    static boolean isRefusal(Throwable e) {
        return e instanceof UsageException
                || (e instanceof RondoException known && known.code().equals("input-unusable"));
    }

    @Override
    public PreparedJob prepare(JobRequest request) {
        return engine.prepare(request, this);
    }

    @Override
    public void incremental(List<String> positions) {
        throw refusal(
                "--watch refuses a job with an incremental input, since each save would move its position." + ONCE);
    }

    @Override
    public boolean defined(JobPlan plan, List<String> directories) {
        if (!plan.runId().isEmpty()) {
            throw refusal(
                    "--watch refuses a job with a run id, which runs only once. Take rondo.run-id out of the settings.");
        }
        for (OutputPlan<?, ?> output : plan.outputs()) {
            String name = output.destination().name();
            if (output.sink().filter(sink -> !(sink instanceof NoOutput)).isPresent()) {
                throw refusal("--watch refuses a job that writes to a table or another sink, since each save could load"
                        + " its rows again: " + name + "." + ONCE);
            }
            SaveMode mode = output.files().flatMap(files -> files.mode()).orElse(SaveMode.ERROR_IF_EXISTS);
            if (mode == SaveMode.APPEND || mode == SaveMode.OVERWRITE_PARTITIONS) {
                throw refusal(
                        "--watch refuses a job that adds to an output, since each save could load its rows again: "
                                + name + " has SaveMode." + mode
                                + ". Leave the mode out, or run the job without --watch.");
            }
        }
        if (named == null) {
            named = directories;
        }
        return false;
    }

    @Override
    public SaveMode mode(String uri, SaveMode asked) {
        if (asked == SaveMode.OVERWRITE && named.contains(uri) && !written.containsKey(uri)) {
            return asked;
        }
        Set<Storage.Entry> own = written.getOrDefault(uri, Set.of());
        try {
            if (!BucketLayout.isTaken(storage(uri), uri)) {
                return SaveMode.ERROR_IF_EXISTS; // so that what appears during the run stays
            }
            Optional<String> foreign = find(uri, entry -> !own.contains(entry));
            if (foreign.isPresent()) {
                throw refusal("The output " + LocalStorage.readable(uri)
                        + (own.isEmpty()
                                ? " exists already, and this watch has not written it. Nothing in it was touched."
                                        + " Choose another output. If it is an earlier job's result that may go, start the watch anew with --overwrite."
                                : " has changed since this watch wrote it: see "
                                        + LocalStorage.readable(foreign.get())
                                        + ". Nothing in it was touched. Move that file elsewhere, and save again."));
            }
            return SaveMode.OVERWRITE;
        } catch (IOException e) {
            throw refusal("The output " + LocalStorage.readable(uri) + " cannot be used: " + e);
        }
    }

    @Override
    public void planned(PlannedJob job) {
        Predicate<String> inOutputs = OutputLocations.within(job.outputs());
        job.splits().stream()
                .flatMap(split -> split.slices().stream())
                .filter(slice -> inOutputs.test(slice.uri()))
                .findFirst()
                .ifPresent(slice -> {
                    throw refusal(
                            "--watch refuses a job that reads its own output, since each save would change it once"
                                    + " more: " + LocalStorage.readable(slice.uri()) + ". Choose another output.");
                });
        planned = job.outputs().stream()
                .filter(output -> !output.isSink())
                .map(PlannedOutput::place)
                .toList();
    }

    /** Call it when a job has succeeded: later ones may replace its outputs, as long as those stay as they are now. */
    void noteOutputs() throws IOException {
        for (String output : planned) {
            Set<Storage.Entry> entries = new HashSet<>();
            find(output, entry -> !entries.add(entry));
            written.put(output, entries);
        }
    }

    /** The URI of the first file or directory of an output that passes the test. */
    private Optional<String> find(String output, Predicate<Storage.Entry> test) throws IOException {
        Storage storage = storage(output);
        Deque<Storage.Entry> left =
                new ArrayDeque<>(storage.stat(output).stream().toList());
        while (!left.isEmpty()) {
            Storage.Entry entry = left.remove();
            // A directory's time also changes with a file that has come and gone, such as an editor's.
            if (test.test(entry.directory() ? new Storage.Entry(entry.uri(), true, 0, entry.identity()) : entry)) {
                return Optional.of(entry.uri());
            }
            if (entry.directory()) {
                left.addAll(storage.list(entry.uri()));
            }
        }
        return Optional.empty();
    }

    private static UsageException refusal(String message) {
        return new UsageException(message, null);
    }

    @Override
    public void close() {
        // The command closes the embedded engine.
    }
}
