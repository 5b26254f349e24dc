package io.rondo.mapreduce.task;

import io.rondo.base.disk.Disk;
import io.rondo.dfs.hadoop.HdfsPaths;
import io.rondo.engine.executed.task.WorkerContext;
import io.rondo.engine.planned.classloading.UnloadingClassLoader;
import io.rondo.mapreduce.job.StagedJob;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.UndeclaredThrowableException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivilegedExceptionAction;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.mapreduce.security.TokenCache;
import org.apache.hadoop.mapreduce.split.JobSplit.TaskSplitMetaInfo;
import org.apache.hadoop.security.Credentials;
import org.apache.hadoop.security.UserGroupInformation;

/** What the attempts of a job in one process share: its splits, its credentials and its distributed cache. */
final class JobSurroundings implements Closeable {
    private static final String DEFAULTS = "rondo-task.xml";

    private final Credentials credentials;
    /** Null unless the job has secrets, which the process's own user must not be given. */
    private final UserGroupInformation user;

    private final boolean ownsProcess;
    private final Path targets;
    private final List<TaskSplitMetaInfo> splits;
    private LocalCache cache;

    JobSurroundings(StagedJob job, WorkerContext context) throws IOException {
        JobConf conf = job.conf();
        Path directory = directory(context);
        this.splits = job.splits();
        this.credentials = readCredentials(job, conf);
        this.user = hasSecrets(credentials) ? bearer(credentials) : null;
        this.ownsProcess = isOfTasks(Path.of("").toRealPath());
        this.targets = directory.resolve(CurrentDirectoryLinks.targetsName());
        try {
            asUser(() -> {
                if (user != null) {
                    HdfsPaths.leadToStore(conf);
                }
                cache = LocalCache.of(conf, directory.resolve("cache"), context::progress);
            });
        } catch (IOException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IOException(e);
        }
        if (!cache.links().isEmpty()) {
            Disk.deleteTree(targets);
            cache.linkInto(targets);
        }
        if (ownsProcess) {
            CurrentDirectoryLinks.OF_PROCESS.makeRoomFor(cache.links().keySet());
        }
    }

    private static boolean isOfTasks(Path workingDirectory) {
        return String.valueOf(workingDirectory.getFileName()).startsWith(WorkerContext.PROCESS_DIRECTORY);
    }

    /** Where the job has its files on this worker. */
    static Path directory(WorkerContext context) throws IOException {
        return context.jobDirectory().resolve(".hadoop");
    }

    private static Credentials readCredentials(StagedJob job, JobConf conf) throws IOException {
        Credentials credentials = new Credentials();
        try (DataInputStream in = job.directory().getFileSystem(conf).open(job.credentialsFile())) {
            credentials.readTokenStorageStream(in);
        } catch (FileNotFoundException none) {
            return new Credentials();
        }
        return credentials;
    }

    /** Hadoop's client gives every job a key for the shuffle. */
    private static boolean hasSecrets(Credentials credentials) {
        int ofShuffle = TokenCache.getShuffleSecretKey(credentials) == null ? 0 : 1;
        return credentials.numberOfTokens() > 0 || credentials.numberOfSecretKeys() > ofShuffle;
    }

    private static UserGroupInformation bearer(Credentials credentials) throws IOException {
        UserGroupInformation user = UserGroupInformation.createRemoteUser(
                UserGroupInformation.getCurrentUser().getUserName());
        user.addCredentials(credentials);
        return user;
    }

    TaskSplitMetaInfo split(int index) {
        return splits.get(index);
    }

    /** Whether the process runs nothing beside this job. */
    boolean ownsProcess() {
        return ownsProcess;
    }

    /** Runs an attempt of the job with the credentials, files and classes that it expects. */
    @SuppressWarnings("try") // the links exist for the time of the block
    void around(JobConf conf, Runnable progress, Steps.Step attempt) throws Exception {
        conf.setCredentials(new Credentials(credentials));
        cache.describe(conf);
        cache.linkInto(HadoopTask.workingDirectory(conf));
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (Closeable links = CurrentDirectoryLinks.OF_PROCESS.take(targets, openedByName(conf), progress);
                URLClassLoader loader = new UnloadingClassLoader(resources(conf), before)) {
            conf.setClassLoader(loader);
            thread.setContextClassLoader(loader);
            asUser(() -> {
                applyWorkingDirectory(conf);
                attempt.run();
            });
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** The attempt's defaults, and the cached files, since YARN has the working directory on the class path. */
    private URL[] resources(JobConf conf) throws IOException {
        URL own = Files.createDirectories(defaults(conf).getParent()).toUri().toURL();
        return cache.links().isEmpty()
                ? new URL[] {own}
                : new URL[] {own, targets.toUri().toURL()};
    }

    private static Path defaults(JobConf conf) {
        return HadoopTask.workingDirectory(conf).resolveSibling("conf").resolve(DEFAULTS);
    }

    /** Puts settings into each configuration that an attempt makes from now on. Only its class loader finds them. */
    static void addDefaults(JobConf conf, Map<String, String> settings) throws IOException {
        if (!settings.isEmpty()) {
            Configuration added = new Configuration(false);
            settings.forEach(added::set);
            try (OutputStream out = Files.newOutputStream(defaults(conf))) {
                added.writeXml(out);
            }
            Configuration.addDefaultResource(DEFAULTS);
        }
    }

    /**
     * Gives relative paths of Hadoop the meaning that they had for the client. Local ones keep theirs if the cache has
     * links, which jobs open by such paths too. The submitter's own process needs no change.
     */
    private void applyWorkingDirectory(JobConf conf) throws IOException {
        if (!ownsProcess || conf.get(MRJobConfig.WORKING_DIR) == null) {
            return;
        }
        FileSystem files = conf.getWorkingDirectory().getFileSystem(conf);
        if (!files.getUri().getScheme().equals("file") || cache.links().isEmpty()) {
            files.setWorkingDirectory(conf.getWorkingDirectory());
        }
    }

    /** Keeps out of a user's directory what only a class loader, or a command in its own directory, will open. */
    private List<String> openedByName(JobConf conf) {
        boolean streams =
                conf.get("stream.map.streamprocessor") != null || conf.get("stream.reduce.streamprocessor") != null;
        return cache.links().entrySet().stream()
                .filter(link -> ownsProcess || !cache.classPath().contains(link.getValue()))
                .map(Map.Entry::getKey)
                .filter(name -> ownsProcess || !streams || name.startsWith("_partition"))
                .toList();
    }

    private void asUser(Steps.Step step) throws Exception {
        if (user == null) {
            step.run();
            return;
        }
        try {
            user.doAs((PrivilegedExceptionAction<Void>) () -> {
                step.run();
                return null;
            });
        } catch (UndeclaredThrowableException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }

    @Override
    public void close() throws IOException {
        if (user != null) {
            FileSystem.closeAllForUGI(user);
        }
    }
}
