package io.rondo.jobmaster.client.submit;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.model.StoreUri;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.jobmaster.client.protocol.JobFile;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.Artifact;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.JobSubmission.ProgramCode;
import io.rondo.jobmaster.client.protocol.StageNumbers;
import io.rondo.jobmaster.client.submit.JobPlanner.PlannedJob;
import io.rondo.plan.storage.Storage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

/** Turns a program and its arguments into a submission: plans the job, and writes its files to the store. */
public final class JobPreparation {
    private static final int WRITE_ACCESS = 2;

    private final FileStore store;
    private final Function<String, Storage> storages;
    private final PathResolution paths;

    public JobPreparation(FileStore store, Function<String, Storage> storages, PathResolution paths) {
        this.store = store;
        this.storages = storages;
        this.paths = paths;
    }

    /**
     * What the user submits. {@code jars} contain the program; {@code reducers} is used if the plan does not set their
     * number.
     */
    public record Request(
            LoadedProgram program,
            List<Path> jars,
            List<String> arguments,
            List<Path> libraries,
            List<Path> files,
            Map<String, String> settings,
            boolean overwrite,
            long splitBytes,
            ReducerCount reducers,
            String user) {
        /**
         * A program of this class path, with what {@code bin/submit} would be given for it.
         *
         * @param given as {@code -D} gives them: settings of the engine, which begin with {@code rondo.}, and the
         *     program's own
         * @param others settings of the engine that {@code given} may override
         */
        public static Request of(
                LoadedProgram program,
                List<String> arguments,
                List<Path> files,
                Map<String, String> given,
                Settings others,
                boolean overwrite) {
            Map<String, String> engine = new HashMap<>(others.given());
            Map<String, String> own = new HashMap<>();
            given.forEach((key, value) -> (key.startsWith("rondo.") ? engine : own).put(key, value));
            Settings settings = Settings.of(engine);
            own.putAll(settings.jobSettings());
            return new Request(
                    program,
                    List.of(),
                    arguments,
                    List.of(),
                    files,
                    own,
                    overwrite,
                    settings.bytes(SettingKey.SPLIT_SIZE),
                    ReducerCount.of(settings),
                    System.getProperty("user.name"));
        }

        /** The same request with the default of a setting. */
        public Request without(SettingKey setting) {
            Map<String, String> others = new HashMap<>(settings);
            others.remove(setting.key());
            return new Request(
                    program, jars, arguments, libraries, files, others, overwrite, splitBytes, reducers, user);
        }
    }

    /** Throws USER errors that say what to correct. In that case nothing is left in the store. */
    public JobSubmission prepare(Request request) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(request.program().loader()); // user code may load classes with it, as in a task
        try {
            return prepared(request);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private JobSubmission prepared(Request request) {
        PlannedJob job = new JobPlanner(storages, paths).plan(request, this::requireWritable);
        JobSubmission submission = submission(request, job, new Artifacts(store, paths.local()));
        write(
                submission.jobFile(),
                Wire.of(JobFile.class)
                        .encode(new JobFile(job.splits(), job.graph().sizes())));
        return submission;
    }

    /** Describes a planned job, under a new id. Its job file is not written. */
    public static JobSubmission submission(Request request, PlannedJob job, Artifacts artifacts) {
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
                job.plan().fingerprint(),
                jobFile,
                job.splits().size(),
                Math.toIntExact(job.reducers()),
                job.outputs(),
                job.settings(),
                new StageNumbers(job.graph()).specs());
    }

    private void requireWritable(OutputTarget output) {
        if (output.inStore()) {
            StorePath path = StorePath.of(StoreUri.path(output.uri()));
            store.checkAccess(path.toString(), WRITE_ACCESS);
            if (output.overwrite()) { // the present output is removed from its directory
                store.checkAccess(path.toString(), NamespaceRequest.CheckAccess.REMOVE);
            }
        }
    }

    private void write(String path, byte[] bytes) {
        try (FileStore.StoreOutput out = store.create(path, false, Artifacts.MODE)) {
            out.write(bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new RondoException(
                    ErrorKind.RETRYABLE, ErrorCode.STORE_UNREACHABLE, "The job file cannot be written: " + e, e);
        }
    }
}
