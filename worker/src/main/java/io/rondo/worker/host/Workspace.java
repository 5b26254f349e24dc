package io.rondo.worker.host;

import io.rondo.base.disk.Disk;
import io.rondo.base.security.PrivateFiles;
import io.rondo.engine.executed.task.WorkerContext;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Where a job's processes run on a worker: their working directory and their system user. A process can change neither,
 * so both go to the next job with a warm process. For one thread at a time.
 */
final class Workspace {
    private static final String TEMPORARY = ".temporary-" + UUID.randomUUID();

    private final Path root;
    private final Optional<TaskUsers> users;
    private final Optional<TaskUser> user;
    private final Optional<OwnMachine> machine;
    private final Optional<Kind> kind;

    /** The worker's directory of the present job; null between jobs. */
    private Path job;

    /**
     * What two jobs must have in common to use one process.
     *
     * @param serial of the submitter's certificate, so that nothing that ran with a stolen one meets its replacement
     * @param hadoopJars the digests of a Hadoop job's jars, since Hadoop's own classes remember what they find there
     */
    record Kind(String user, String serial, TaskJvm jvm, List<String> hadoopJars) {
        /**
         * Empty if the job must have fresh processes. The classes of a job without jars are on the process's own class
         * path, and would keep their static fields. A task with one attempt has no second try in a fresh process.
         */
        static Optional<Kind> of(JobSubmission job, TaskJvm jvm) {
            List<String> jars = job.code().jars().stream()
                    .filter(jar -> !jar.kind().equals("file"))
                    .map(JobSubmission.Artifact::sha256)
                    .toList();
            Map<String, String> settings = job.settings();
            if (jars.isEmpty()
                    || job.jvmPerTask()
                    || settings.containsKey(JobSubmission.OWN_PROCESS)
                    || settings.containsKey(JobSubmission.TASKS_TAKE_TURNS)
                    || "1".equals(settings.get("mapreduce.map.maxattempts"))
                    || "1".equals(settings.get("mapreduce.reduce.maxattempts"))) {
                return Optional.empty();
            }
            boolean ofHadoop = settings.containsKey(JobSubmission.HADOOP_JOB);
            return Optional.of(new Kind(job.user(), job.submitterSerial(), jvm, ofHadoop ? jars : List.of()));
        }
    }

    Workspace(Path scratch, Optional<TaskUsers> users, Optional<OwnMachine> machine, Optional<Kind> kind)
            throws IOException {
        this.machine = machine;
        this.root = scratch.toAbsolutePath().resolve(WorkerContext.PROCESS_DIRECTORY + UUID.randomUUID());
        this.users = users;
        this.user = users.isPresent() ? Optional.of(users.get().take(root)) : Optional.empty();
        this.kind = kind;
    }

    /** Empty if it serves only one job. */
    Optional<Kind> kind() {
        return kind;
    }

    Optional<TaskUser> user() {
        return user;
    }

    boolean hasJob() {
        return job != null;
    }

    Path workingDirectory() {
        return writable(root);
    }

    /** It has no links to a user's files, which a job that empties it would follow. */
    Path temporaryDirectory() {
        return machine.isPresent() ? root.resolve(TEMPORARY) : workingDirectory();
    }

    /** Holds the present job's code, spills and map outputs. */
    Path jobDirectory() {
        return writable(job);
    }

    private Path writable(Path directory) {
        return user.isPresent() ? TaskUsers.ownDirectory(directory) : directory;
    }

    void enter(String id) throws IOException {
        job = root.resolveSibling(id);
        if (user.isPresent()) {
            user.get().makeDirectory(jobDirectory());
        } else {
            PrivateFiles.makeDirectories(job);
        }
        if (machine.isPresent()) {
            PrivateFiles.makeDirectories(temporaryDirectory());
            machine.get().linkInto(root);
        }
    }

    /** Empties the working directory, and deletes those files of the job that the worker itself may not. */
    void leave() throws IOException {
        if (user.isPresent()) {
            user.get().deleteFiles(workingDirectory());
            user.get().deleteFiles(jobDirectory());
            Files.deleteIfExists(jobDirectory());
        } else {
            try (Stream<Path> files = Files.list(root)) {
                for (Path left : files.toList()) {
                    Disk.deleteTree(left);
                }
            }
        }
        job = null;
    }

    /** Deletes the working directory, and gives the system user back. */
    void close() throws IOException {
        if (user.isPresent()) {
            users.orElseThrow().release(user.get(), job == null ? List.of(root) : List.of(root, job));
        }
        Disk.deleteTree(root);
    }
}
