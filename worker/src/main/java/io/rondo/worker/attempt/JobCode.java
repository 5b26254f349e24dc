package io.rondo.worker.attempt;

import io.rondo.api.IllegalPlan;
import io.rondo.api.Program;
import io.rondo.base.config.JvmDefaults;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.Finding;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.log.Warnings;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.model.StoreUri;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.executed.attempt.AttemptState;
import io.rondo.engine.executed.attempt.SharedObjects;
import io.rondo.engine.planned.job.CaptureCheck;
import io.rondo.engine.planned.job.JobPlanner;
import io.rondo.engine.planned.job.LoadedProgram;
import io.rondo.engine.planned.physical.StageGraph;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.engine.recorded.Plans;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.jobmaster.client.protocol.JobFile;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.Artifact;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.worker.heap.StageLimit;
import io.rondo.worker.shuffle.JobLocations;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.jar.JarFile;
import java.util.zip.ZipException;

/** The code of a job on this worker, in its own class loader, and its job file. Closed when the job is over. */
public final class JobCode implements AutoCloseable {
    private final JobSubmission submission;

    private final JobFile file;

    private final JobLoaders loaders;
    private final URLClassLoader loader;
    private final TaskClasses taskClasses;
    private final Map<String, Path> sideFiles;
    private final SharedObjects shared = new SharedObjects();
    private final Map<Integer, byte[]> choices = new ConcurrentHashMap<>();
    private final JobLocations locations = new JobLocations();

    private final Map<Integer, StageLimit> stageLimits = new ConcurrentHashMap<>();
    private volatile int mostThreads = Integer.MAX_VALUE;

    private final Optional<CaptureCheck> captures;
    private final Set<Finding> accepted = ConcurrentHashMap.newKeySet();

    /** Whether a check has passed. Several attempts may check at once. */
    private volatile boolean hasSurroundings;

    /** See {@link #failNextTask}. */
    private volatile Optional<String> lostRecord = Optional.empty();

    private JobCode(
            JobSubmission submission,
            JobFile file,
            JobLoaders loaders,
            URLClassLoader loader,
            Map<String, Path> sideFiles) {
        this.sideFiles = Map.copyOf(sideFiles);
        this.submission = submission;
        this.file = file;
        this.captures = Optional.ofNullable(file.captures()).map(CaptureCheck::new);
        this.loaders = loaders;
        this.loader = loader;
        this.taskClasses = new TaskClasses(loader, submission.settings());
    }

    /** Fetches the job's files into the directory and checks the digest of each. */
    public static JobCode load(JobSubmission submission, FileStore store, Path directory, JobLoaders loaders)
            throws IOException {
        Map<Artifact, Path> copies = new IdentityHashMap<>();
        for (Artifact artifact : submission.code().jars()) {
            copies.put(artifact, localCopy(artifact, store, directory));
        }
        return of(submission, Wire.of(JobFile.class).decode(store.readAll(submission.jobFile())), copies::get, loaders);
    }

    /** The code of a job whose files are on this machine. */
    public static JobCode of(
            JobSubmission submission, JobFile file, Function<Artifact, Path> copies, JobLoaders loaders)
            throws IOException {
        List<URL> urls = new ArrayList<>();
        List<Path> jars = new ArrayList<>();
        List<Path> libraries = new ArrayList<>();
        Map<String, Path> sideFiles = new HashMap<>();
        for (Artifact artifact : submission.code().jars()) {
            Path local = copies.apply(artifact);
            if (artifact.kind().equals("file")) {
                sideFiles.put(artifact.name(), local);
            } else {
                checkJar(artifact, local);
                urls.add(local.toUri().toURL());
                (artifact.kind().equals("jar") ? jars : libraries).add(local);
            }
        }
        URLClassLoader loader = submission.settings().containsKey(JobSubmission.HADOOP_JOB)
                ? loaders.acquireForHadoop(submission, jars, libraries)
                : loaders.acquire(submission, urls);
        return new JobCode(submission, file, loaders, loader, sideFiles);
    }

    /**
     * A class loader ignores a jar that it cannot read, and then reports missing classes; so jars are checked first.
     */
    private static void checkJar(Artifact artifact, Path jar) throws IOException {
        try {
            new JarFile(jar.toFile()).close();
        } catch (ZipException e) {
            throw new RondoException(
                    ErrorKind.USER,
                    "jar-corrupt",
                    "The file " + artifact.name() + " is not a readable jar (" + e.getMessage() + "). Build it again.",
                    e);
        }
    }

    private static Path localCopy(Artifact artifact, FileStore store, Path directory) throws IOException {
        if (artifact.uri().startsWith("file:")) {
            return LocalStorage.path(artifact.uri());
        }
        Files.createDirectories(directory);
        Path local = directory.resolve(artifact.sha256() + "-" + artifact.name());
        if (!Files.exists(local)) {
            Path partial = directory.resolve(artifact.sha256() + "." + UUID.randomUUID());
            fetch(artifact, store, partial);
            try {
                Files.move(partial, local);
            } catch (FileAlreadyExistsException ofAnotherProcess) {
                Files.delete(partial); // that process could not read the code of a jar that is replaced
            }
        }
        return local;
    }

    private static void fetch(Artifact artifact, FileStore store, Path target) throws IOException {
        try (FileStore.StoreInput in = store.open(StoreUri.path(artifact.uri()));
                OutputStream out = Files.newOutputStream(target)) {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            byte[] buffer = new byte[1 << 20];
            long at = 0;
            for (int n = in.read(at, buffer, 0, buffer.length); n > 0; n = in.read(at, buffer, 0, buffer.length)) {
                out.write(buffer, 0, n);
                digest.update(buffer, 0, n);
                at += n;
            }
            if (!HexFormat.of().formatHex(digest.digest()).equals(artifact.sha256())) {
                throw new RondoException(
                        ErrorKind.INTERNAL,
                        "artifact-damaged",
                        "The file " + artifact.name() + " does not have the digest that it had at submission.");
            }
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    /**
     * Defines the plan again, with new user objects for one attempt. Makes the job's class loader the thread's context
     * class loader, since user code may look for it there.
     */
    JobPlan plan(ClassLoader classes) {
        Thread.currentThread().setContextClassLoader(classes);
        JobPlan plan = define(classes).plan();
        JobPlanner.requireSame(submission.fingerprint(), plan);
        return plan;
    }

    /** Like {@link #plan}, but refuses surroundings and values that are not the submitter's. */
    JobPlan planOfTask(ClassLoader classes) {
        Thread.currentThread().setContextClassLoader(classes);
        Defined defined;
        try {
            defined = define(classes);
        } finally {
            checkSurroundings(); // after define, which may set a property; what is lacking also explains its failure
        }
        JobPlanner.requireSame(submission.fingerprint(), defined.plan());
        captures.ifPresent(check -> accepting(() -> check.require(defined.program(), defined.plan(), classes)));
        return defined.plan();
    }

    private void checkSurroundings() {
        if (file.surroundings() != null && !hasSurroundings) {
            JvmDefaults defaults = JvmDefaults.ofJob(submission.settings());
            accepting(new SurroundingsCheck(file.surroundings(), file.captures(), defaults)::require);
            hasSurroundings = true;
        }
    }

    private void accepting(Runnable check) {
        try (Warnings.Watch watch = Warnings.watchTask(submission.settings())) {
            check.run();
            accepted.addAll(watch.met());
        }
    }

    /** The findings that definitions in this process have met, and that the job accepts. */
    Set<Finding> accepted() {
        return accepted;
    }

    /** The physical plan, with a new definition from the classes that an attempt has {@link #lease leased}. */
    StageGraph graph(ClassLoader classes) {
        if (file.plan() == null) {
            throw JobLevel.tooOld();
        }
        JobLevel.requireSupported(file.plan().version());
        return new StageGraph(planOfTask(classes), file.plan());
    }

    TaskClasses.Lease lease() {
        return taskClasses.lease();
    }

    public URLClassLoader loader() {
        return loader;
    }

    public SharedObjects shared() {
        return shared;
    }

    /** Limits the threads that run beside any of the job's attempts. To be called before the first one. */
    public void limitThreads(int most) {
        mostThreads = most;
    }

    /** For an engine that hears only from tasks that end, as Spark's driver does. */
    public void failNextTask(Report.LateRecord late) {
        lostRecord = Optional.of(late.warning());
    }

    void requireNoLostRecord() {
        if (lostRecord.isPresent()) {
            throw RondoException.user(AttemptState.EMITTED_ELSEWHERE, lostRecord.get());
        }
    }

    StageLimit limitOf(int stage) {
        return stageLimits.computeIfAbsent(stage, first -> new StageLimit(mostThreads));
    }

    JobLocations locations() {
        return locations;
    }

    /** The choice of a planning stage. It never changes, so only the first attempts ask the master. */
    byte[] choice(int stage, Supplier<byte[]> ask) {
        if (!choices.containsKey(stage)) {
            choices.put(stage, ask.get());
        }
        return choices.get(stage);
    }

    private record Defined(Program program, JobPlan plan) {}

    private Defined define(ClassLoader classes) {
        String name = submission.code().programClass();
        try {
            var constructor = Class.forName(name, true, classes).getDeclaredConstructor();
            constructor.setAccessible(true);
            Program program = (Program) constructor.newInstance();
            return new Defined(program, Plans.define(program, submission.code().arguments(), submission.settings()));
        } catch (IllegalPlan e) {
            throw new RondoException(ErrorKind.USER, "plan-illegal", e.getMessage(), e);
        } catch (ClassNotFoundException | NoClassDefFoundError e) {
            LoadedProgram.refuseOtherVersion(name, e);
            throw new RondoException(
                    ErrorKind.USER,
                    "program-missing",
                    "The worker does not find the class "
                            + String.valueOf(e.getMessage()).replace('/', '.')
                            + " in the job's jars. Give the libraries it needs with --libjars.",
                    e);
        } catch (ReflectiveOperationException | ClassCastException | LinkageError e) {
            LoadedProgram.refuseOtherVersion(name, e);
            Throwable cause = e instanceof InvocationTargetException ? e.getCause() : e;
            throw new RondoException(
                    ErrorKind.USER,
                    "program-unusable",
                    "The program " + name + " cannot be loaded on the worker: " + FailureReports.describe(cause),
                    e);
        }
    }

    /** The local copies of the files that were submitted with {@code --files}. */
    Map<String, Path> sideFiles() {
        return sideFiles;
    }

    public JobSubmission submission() {
        return submission;
    }

    public JobFile file() {
        return file;
    }

    @Override
    public void close() throws IOException {
        try (Closer closer = new Closer()) {
            closer.add(() -> loaders.release(loader));
            closer.add(taskClasses);
            closer.add(shared);
        }
    }
}
