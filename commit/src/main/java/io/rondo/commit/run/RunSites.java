package io.rondo.commit.run;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.config.UserHome;
import io.rondo.base.disk.ScratchDirectories;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.time.Clock;
import io.rondo.commit.output.BucketFileOutput;
import io.rondo.commit.output.DirectoryOutput;
import io.rondo.commit.output.ForeignOutput;
import io.rondo.dfs.model.Kept;
import io.rondo.engine.data.storage.BucketLayout;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Makes and finds the places of runs: beside a run's first output in a bucket, which other machines reach too; else
 * beside its first directory; else in one of its {@link Ledgers}. The place of a run that has none of these, or that writes
 * only to sinks and names {@code rondo.run-directory}, is in the directory of runs.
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
        if (namesRunDirectory()) {
            return new PathResolution(true).uri(settings.text(SettingKey.RUN_DIRECTORY));
        }
        Path own = UserHome.directory();
        boolean writable = Files.isWritable(Files.exists(own) ? own : own.getParent());
        return new PathResolution(true).uri((writable ? own.resolve("runs") : ScratchDirectories.root()).toString());
    }

    boolean namesRunDirectory() {
        return settings.has(SettingKey.RUN_DIRECTORY);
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
                .sorted(Comparator.comparing(uri -> !isInBucket(uri)))
                .findFirst()
                .orElseGet(() -> runDirectory() + "/sinks");
        return makeBeside(storages.apply(beside), beside, clock);
    }

    static RunPlace makeBeside(Storage files, String beside, Clock clock) throws IOException {
        if (files instanceof BucketStorage bucket) {
            try {
                return BucketPlace.makeBeside(
                        DirectoryOutput.of(bucket, new OutputTarget("", beside, false), NOBODY), bucket, clock);
            } catch (RondoException e) {
                throw BucketPlace.explained(e, beside);
            }
        }
        OutputStorage storage = writable(files, beside);
        return DirectoryPlace.makeBeside(
                new ForeignOutput(storage, new OutputTarget("", beside, false), NOBODY), storage, clock);
    }

    /** For the committers of sinks. */
    JobStorages.Use useStorages() {
        return JobStorages.use(storages);
    }

    Storage storage(String uri) {
        return storages.apply(uri);
    }

    Clock clock() {
        return clock;
    }

    boolean isInBucket(String uri) {
        return storages.apply(uri) instanceof BucketStorage;
    }

    /** The places in a directory, whether their runs are dead or alive. */
    List<RunPlace> in(String directory) throws IOException {
        return in(storages.apply(directory), directory, clock);
    }

    static List<RunPlace> in(Storage storage, String directory, Clock clock) throws IOException {
        return storage instanceof BucketStorage bucket
                ? BucketPlace.in(bucket, directory, clock)
                : DirectoryPlace.in(writable(storage, directory), directory, clock);
    }

    /**
     * Empty for a place in a database, and for what is no place: the reservation of a cluster's job or of an earlier release
     * names none.
     */
    Optional<RunPlace> at(String uri) {
        return RunPlace.isUri(uri) && !LedgerPlace.isInDatabase(uri)
                ? Optional.of(at(storages.apply(uri), uri, clock))
                : Optional.empty();
    }

    static RunPlace at(Storage storage, String uri, Clock clock) {
        return storage instanceof BucketStorage bucket
                ? new BucketPlace(bucket, uri, clock)
                : new DirectoryPlace(writable(storage, uri), uri, clock);
    }

    /** Whether all directories among the outputs are known to be there. */
    boolean allExist(List<OutputTarget> outputs) {
        try {
            for (OutputTarget output : outputs) {
                if (RunRecord.isDirectory(output)
                        && !BucketLayout.isTaken(storages.apply(output.uri()), output.uri())) {
                    return false;
                }
            }
            return true;
        } catch (IOException e) {
            return false; // the job's reservation will report it
        }
    }

    /** An output as somebody sees it who has not reserved it. */
    DirectoryOutput output(String uri) throws IOException {
        return output(uri, NOBODY);
    }

    /** For somebody who does not know whether the output is one file, whose reservation in a bucket lies elsewhere. */
    DirectoryOutput output(String uri, ForeignOutput.Owner owner) throws IOException {
        return output(new OutputTarget("", uri, false, Kept.NONE, isFileUnderWay(uri)), owner);
    }

    private boolean isFileUnderWay(String uri) throws IOException {
        try {
            return storages.apply(uri) instanceof BucketStorage bucket && BucketFileOutput.isUnderWay(bucket, uri);
        } catch (RondoException e) {
            if (e.is(ErrorCode.ACCESS_DENIED)) {
                return false; // the search for runs beside the output will say what is lacking
            }
            throw e;
        }
    }

    DirectoryOutput output(OutputTarget target, ForeignOutput.Owner owner) {
        return DirectoryOutput.of(storages.apply(target.uri()), target, owner);
    }

    private static OutputStorage writable(Storage storage, String uri) {
        if (storage instanceof OutputStorage output) {
            return output;
        }
        throw RondoException.user("unknown-scheme", "Nothing can be written to " + uri + ".");
    }
}
