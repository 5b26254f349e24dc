package io.rondo.worker.run;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.disk.ScratchDirectories;
import io.rondo.base.error.RondoException;
import io.rondo.base.time.Clock;
import io.rondo.engine.planner.PathResolution;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.plan.storage.OutputStorage;
import io.rondo.plan.storage.Storage;
import io.rondo.worker.commit.ForeignOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Makes and finds the places of runs: beside a run's first directory or, if it writes only to sinks, in {@code
 * rondo.run-directory}.
 */
public final class RunSites {
    private static final ForeignOutput.Owner NOBODY = new ForeignOutput.Owner("", "");

    private final Function<String, Storage> storages;
    private final Settings settings;
    private final Clock clock;

    /** @param storages finds the storage of a URI */
    public RunSites(Function<String, Storage> storages, Settings settings, Clock clock) {
        this.storages = storages;
        this.settings = settings;
        this.clock = clock;
    }

    /** The URI of the directory for runs that write only to sinks. A container may have no home to write to. */
    public String runDirectory() {
        if (settings.has(SettingKey.RUN_DIRECTORY)) {
            return new PathResolution(true).uri(settings.text(SettingKey.RUN_DIRECTORY));
        }
        Path home = Path.of(System.getProperty("user.home"));
        Path own = home.resolve(".rondo");
        boolean writable = Files.isWritable(Files.exists(own) ? own : home);
        return new PathResolution(true).uri((writable ? own.resolve("runs") : ScratchDirectories.root()).toString());
    }

    /** Whether the directory of runs is that of all users' temporary files. */
    boolean sharesRunDirectory() {
        return runDirectory()
                .equals(new PathResolution(true).uri(ScratchDirectories.root().toString()));
    }

    /** Makes a place and holds it. */
    RunPlace make(List<OutputTarget> outputs) throws IOException {
        String beside = outputs.stream()
                .filter(RunRecord::isDirectory)
                .map(OutputTarget::uri)
                .findFirst()
                .orElseGet(() -> runDirectory() + "/sinks");
        return DirectoryPlace.makeBeside(output(beside), storage(beside), clock);
    }

    /** The places in a directory, whether their runs are dead or alive. */
    List<DirectoryPlace> in(String directory) throws IOException {
        return DirectoryPlace.in(storage(directory), directory, clock);
    }

    /** The place that a reservation names; empty for that of a cluster's job or of an earlier release. */
    Optional<DirectoryPlace> namedBy(ForeignOutput.Owner holder) {
        return at(holder.run());
    }

    /** Empty unless the URI ends in the name of a place. */
    Optional<DirectoryPlace> at(String uri) {
        return DirectoryPlace.isName(uri.substring(uri.lastIndexOf('/') + 1))
                ? Optional.of(new DirectoryPlace(storage(uri), uri, clock))
                : Optional.empty();
    }

    /** Whether all directories among the outputs are known to be there. */
    boolean allExist(List<OutputTarget> outputs) {
        try {
            for (OutputTarget output : outputs) {
                if (RunRecord.isDirectory(output)
                        && storage(output.uri()).stat(output.uri()).isEmpty()) {
                    return false;
                }
            }
            return true;
        } catch (IOException e) {
            return false; // the job's reservation will report it
        }
    }

    /** An output as somebody sees it who has not reserved it. */
    ForeignOutput output(String uri) {
        return output(new OutputTarget("", uri, false), NOBODY);
    }

    ForeignOutput output(OutputTarget target, ForeignOutput.Owner owner) {
        return new ForeignOutput(storage(target.uri()), target, owner);
    }

    private OutputStorage storage(String uri) {
        if (storages.apply(uri) instanceof OutputStorage output) {
            return output;
        }
        throw RondoException.user("unknown-scheme", "Nothing can be written to " + uri + ".");
    }
}
