package io.rondo.jobmaster.client.submit;

import io.rondo.api.SaveMode;
import io.rondo.base.config.JvmDefaults;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.model.Kept;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.model.StoreUri;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.executed.sampling.KeySampler;
import io.rondo.engine.planned.JobSubmitter;
import io.rondo.engine.planned.job.JobPlanner.PlannedJob;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.job.PlannedOutput;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.engine.planned.targets.SubmissionListener;
import io.rondo.jobmaster.client.protocol.JobFile;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.Artifact;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.JobSubmission.ProgramCode;
import io.rondo.jobmaster.client.protocol.StageNumbers;
import io.rondo.jobmaster.client.protocol.Surroundings;
import io.rondo.jobmaster.client.protocol.TaskRequests;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;

/** Turns a program and its arguments into a submission: plans the job, and writes its files to the store. */
public final class JobPreparation {
    private static final int WRITE_ACCESS = 2;

    private final Supplier<FileStore> store;
    private final Function<String, Storage> storages;
    private final PathResolution paths;

    public JobPreparation(FileStore store, Function<String, Storage> storages, PathResolution paths) {
        this(() -> store, storages, paths);
    }

    /** @param store may block until the store has started; a job on other storages is planned before it is asked */
    public JobPreparation(Supplier<FileStore> store, Function<String, Storage> storages, PathResolution paths) {
        this.store = store;
        this.storages = storages;
        this.paths = paths;
    }

    /** Throws USER errors that say what to correct. In that case nothing is left in the store. */
    public JobSubmission prepare(JobRequest request) {
        return prepare(request, SubmissionListener.NONE);
    }

    /** Prepares a job as above, and tells the listener. */
    public JobSubmission prepare(JobRequest request, SubmissionListener listener) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(request.program().loader()); // user code may load classes with it, as in a task
        try {
            return prepared(request, listener);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private JobSubmission prepared(JobRequest request, SubmissionListener listener) {
        ExposedPasswords.refuse(request.arguments(), request.settings(), !paths.local());
        PlannedJob job = new JobSubmitter(storages, paths, KeySampler::withRanges)
                .prepare(request, output -> requireWritable(target(output, request.settings())), listener);
        List<String> options = new TaskRequests(job.settings()).javaOptions(false);
        boolean elsewhere = !paths.local()
                || !options.isEmpty()
                || Settings.ofJob(SettingKey.JVM_PER_TASK, job.settings()).flag(SettingKey.JVM_PER_TASK);
        // A Hadoop job was written for tasks that have their own machine's surroundings, as on YARN.
        boolean ofHadoop = job.settings().containsKey(JobSubmission.HADOOP_JOB);
        Optional<Surroundings> surroundings =
                elsewhere && !ofHadoop ? Optional.of(TaskSurroundings.of(request, job, storages)) : Optional.empty();
        Optional<JvmDefaults> defaults = elsewhere && (paths.local() || !ofHadoop)
                ? Optional.of(JvmDefaults.ofThisJvm(options))
                : Optional.empty();
        // Local files are not uploaded, so the store may go on starting until the job file is ready.
        JobSubmission submission =
                submission(request, job, new Artifacts(paths.local() ? null : store.get(), paths.local()), defaults);
        write(submission.jobFile(), encoded(JobFile.of(job, surroundings)));
        return submission;
    }

    /** The planner has checked the number of splits against the heap, but paths or a source can make them long. */
    private static byte[] encoded(JobFile file) {
        try {
            return Wire.of(JobFile.class).encode(file);
        } catch (OutOfMemoryError e) {
            throw RondoException.user(
                    "too-many-tasks",
                    "The description of the job's " + file.splits().size() + " map tasks does not fit in the heap."
                            + " Raise rondo.split-size, have the program make fewer, or raise the heap with RONDO_HEAP_MB.");
        }
    }

    /** Describes a planned job, under a new id. Its job file is not written. */
    public static JobSubmission submission(JobRequest request, PlannedJob job, Artifacts artifacts) {
        return submission(request, job, artifacts, Optional.empty());
    }

    /** Describes a planned job as above, with the defaults that the processes of its tasks are to have. */
    public static JobSubmission submission(
            JobRequest request, PlannedJob job, Artifacts artifacts, Optional<JvmDefaults> defaults) {
        Map<String, String> settings = new TreeMap<>(job.settings());
        defaults.ifPresent(given -> settings.put(JvmDefaults.SETTING, given.text()));
        List<Artifact> code = new ArrayList<>();
        request.jars().forEach(jar -> code.add(artifacts.bring("jar", jar)));
        request.libraries().forEach(jar -> code.add(artifacts.bring("lib", jar)));
        request.files().forEach(file -> code.add(artifacts.bring("file", file)));
        String submission = UUID.randomUUID().toString();
        String jobFile = JobSubmission.fileOf(submission);
        return new JobSubmission(
                        submission,
                        job.plan().name(),
                        request.user(),
                        new ProgramCode(request.program().program().getClass().getName(), request.arguments(), code),
                        JobLevel.stamp(job.plan().fingerprint()),
                        jobFile,
                        job.splits().size(),
                        Math.toIntExact(job.reducers()),
                        job.outputs().stream()
                                .map(output -> target(output, job.settings()))
                                .toList(),
                        settings,
                        new StageNumbers(job.graph()).specs(!job.positions().isEmpty()))
                .using(JobFeatures.of(job))
                .fitted();
    }

    private static OutputTarget target(PlannedOutput output, Map<String, String> settings) {
        boolean successList = Settings.ofJob(SettingKey.SUCCESS_LIST, settings).flag(SettingKey.SUCCESS_LIST);
        return output.isSink()
                ? OutputTarget.ofSink(output.name(), output.place())
                : new OutputTarget(
                        output.name(),
                        output.place(),
                        output.overwrite(),
                        kept(output.mode()),
                        output.singleFile(),
                        successList);
    }

    private static Kept kept(SaveMode mode) {
        return switch (mode) {
            case ERROR_IF_EXISTS, OVERWRITE -> Kept.NONE;
            case APPEND -> Kept.ALL;
            case OVERWRITE_PARTITIONS -> Kept.OTHER_PARTITIONS;
        };
    }

    private void requireWritable(OutputTarget output) {
        if (output.inStore()) {
            StorePath path = StorePath.of(StoreUri.path(output.uri()));
            store.get().checkAccess(path.toString(), WRITE_ACCESS);
            if (output.overwrite()) { // the present output is removed from its directory
                store.get().checkAccess(path.toString(), NamespaceRequest.CheckAccess.REMOVE);
            }
        }
    }

    private void write(String path, byte[] bytes) {
        try (FileStore.StoreOutput out = store.get().create(path, false, Artifacts.MODE)) {
            out.write(bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new RondoException(
                    ErrorKind.RETRYABLE, ErrorCode.STORE_UNREACHABLE, "The job file cannot be written: " + e, e);
        }
    }
}
