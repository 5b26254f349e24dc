package io.rondo.mapreduce.client;

import io.rondo.api.IllegalPlan;
import io.rondo.api.SaveMode;
import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.error.Finding;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.client.engine.Engine;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.LoadedProgram;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.TaskRequests;
import io.rondo.mapreduce.classes.LibraryOrder;
import io.rondo.mapreduce.classes.SubmitterClasses;
import io.rondo.mapreduce.commit.CommitPlan;
import io.rondo.mapreduce.job.HadoopCounters;
import io.rondo.mapreduce.job.StagedJob;
import io.rondo.mapreduce.program.HadoopProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.mapreduce.Job;
import org.apache.hadoop.mapreduce.JobSubmissionFiles;
import org.apache.hadoop.mapreduce.MRConfig;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.security.Credentials;
import org.apache.hadoop.security.UserGroupInformation;

/** Accompanies a job while Hadoop stages it, and then submits it as a program of Rondo. */
final class Submission {

    /** A poll costs no call, since {@link FollowedJob} has the answer. */
    private static final int POLL_MILLIS = 25;

    private static final Map<String, Integer> HADOOPS_POLL_MILLIS =
            Map.of(Job.COMPLETION_POLL_INTERVAL_KEY, 5_000, Job.PROGRESS_MONITOR_POLL_INTERVAL_KEY, 1_000);

    private static final String DEFAULT_QUEUE = "default";

    /** Where the generic option {@code -files} puts its value. */
    private static final String FILES_TO_STAGE = "tmpfiles";

    /** The user's file may have these for Rondo's programs. A Hadoop job has its own formats. */
    private static final List<SettingKey> OF_PROGRAMS = List.of(
            SettingKey.CHANGED_FILES,
            SettingKey.CSV,
            SettingKey.INCREMENTAL,
            SettingKey.INPUT_COMPRESSION,
            SettingKey.MAX_REJECTS,
            SettingKey.MIN_AGE,
            SettingKey.OUTPUT_COMPRESSION,
            SettingKey.REDUCERS,
            SettingKey.REJECTS,
            SettingKey.RUN_ID);

    private final Session session;
    private final Configuration conf;
    /** Whether tasks run in this process, with the submitter's classes. */
    private final boolean sharesClasses;

    private final JobClassPath classPath;
    private final CacheCopies copies;
    private final List<String> logged = new ArrayList<>();
    private Map<String, String> hidden = Map.of();

    /**
     * @param conf the job's own, of which nothing has been staged yet
     * @param cache the directory for {@link CacheCopies}
     */
    Submission(Session session, Configuration conf, Path cache) throws IOException {
        Refusals.check(conf);
        HadoopCounters.allowThoseOf(conf);
        this.session = session;
        this.conf = conf;
        this.sharesClasses = session.embedded() && !Sessions.needsProcesses(Sessions.settings(conf));
        this.classPath = new JobClassPath(conf, sharesClasses);
        String framework = conf.getTrimmed(MRConfig.FRAMEWORK_NAME, "");
        if (!framework.equals(RondoProvider.FRAMEWORK) && !isDefault(conf, MRConfig.FRAMEWORK_NAME)) {
            warn("The job names the framework " + framework + ", but under bin/submit it runs on Rondo.");
        }
        if (conf.get(MRJobConfig.MAP_DEBUG_SCRIPT) != null || conf.get(MRJobConfig.REDUCE_DEBUG_SCRIPT) != null) {
            warn("The scripts of -mapdebug and -reducedebug are not run. A failure shows the task's last lines.");
        }
        HadoopSettings.warnings(conf).forEach(this::warn);
        conf.set(MRConfig.FRAMEWORK_NAME, RondoProvider.FRAMEWORK);
        addLaunchersFiles();
        this.copies = new CacheCopies(conf, cache);
        copies.make();
        conf.set(MRJobConfig.SHARED_CACHE_MODE, "disabled"); // a service of YARN
        conf.setBoolean(Job.USE_WILDCARD_FOR_LIBJARS, false);
        HADOOPS_POLL_MILLIS.forEach((key, usual) -> {
            if (conf.getInt(key, usual) == usual) { // by value, since some programs copy each property
                conf.setInt(key, POLL_MILLIS);
            }
        });
    }

    private void warn(String message) {
        Warnings.give(message);
        logged.add(message);
    }

    private void addLaunchersFiles() {
        Sessions.Launcher launcher = Sessions.launcher();
        if (launcher != null && !launcher.files().isEmpty()) {
            Set<String> files = new LinkedHashSet<>(conf.getStringCollection(FILES_TO_STAGE));
            launcher.files()
                    .forEach(file -> files.add(file.toAbsolutePath().toUri().toString()));
            conf.setStrings(FILES_TO_STAGE, files.toArray(new String[0]));
        }
    }

    /** Whether neither the site nor the job has set a property. */
    static boolean isDefault(Configuration conf, String key) {
        String[] sources = conf.getPropertySources(key);
        return sources == null || (sources.length > 0 && sources[0].matches("(core|hdfs|mapred|yarn)-default\\.xml"));
    }

    /** Takes the secrets out of the configuration until the job is submitted, unless it stays in this process. */
    void beforeConfIsWritten() throws IOException {
        if (session.embedded()) {
            return;
        }
        hidden = Secrets.in(conf, new JarredSettings(classPath.localJars()));
        hidden.keySet().forEach(conf::unset);
        Set<String> missed = new TreeSet<>(hidden.keySet());
        missed.remove(SettingKey.SECRETS.key());
        if (!missed.isEmpty()) {
            warn("Secrets are not stored with a job, so its tasks do not get " + String.join(", ", missed)
                    + ". They reach buckets with their worker's keys, and find the worker's variable NAME in a"
                    + " property set to ${env.NAME}.");
        }
    }

    FollowedJob submit(StagedJob job, Credentials credentials) throws IOException {
        hidden.forEach(conf::set);
        copies.restoreOptions();
        write(credentials, job);
        SubmitterClasses.Loan loan = sharesClasses ? SubmitterClasses.lend(classPath.loader()) : null;
        Runnable release = () -> {
            if (loan != null) {
                loan.close();
            }
            classPath.close();
            copies.close();
        };
        boolean started = false;
        try (Warnings.Watch warnings = Warnings.watch(Sessions.settings(conf).jobSettings())) {
            Engine.PreparedJob prepared = prepare(job, loan == null ? "" : loan.name());
            CommitPlan.of(job).warning().ifPresent(this::warn);
            warnings.check(logged);
            FollowedJob followed =
                    session.start(job.id(), conf.get(MRJobConfig.JOB_NAME, ""), job.confFile(), prepared, release);
            started = true;
            return followed;
        } catch (RondoException | IllegalPlan e) {
            throw new Refusals.Refused(e);
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e.getCause());
        } finally {
            if (!started) {
                release.run();
            }
        }
    }

    /** Hadoop adds a key for its shuffle to the credentials of every job, which nobody needs here. */
    private void write(Credentials credentials, StagedJob job) throws IOException {
        if (credentials.numberOfTokens() > 0 || credentials.numberOfSecretKeys() > 1) {
            FileSystem files = job.directory().getFileSystem(conf);
            try (FSDataOutputStream out =
                    FileSystem.create(files, job.credentialsFile(), JobSubmissionFiles.JOB_DIR_PERMISSION)) {
                credentials.writeTokenStorageToStream(out);
            }
        }
    }

    private Engine.PreparedJob prepare(StagedJob job, String loan) throws IOException {
        JobClassPath.Jars jars = classPath.staged(job.directory());
        try (URLClassLoader loader = SubmitterClasses.extended(classPath.loader(), jars.jobJars(), jars.libraries())) {
            Map<String, String> translated = settings();
            JobNeeds needs = new JobNeeds(conf, loader);
            TaskOptions options = new TaskOptions(conf, this::warn);
            if (sharesClasses) {
                needs.requireProperties(options.propertiesLackedHere());
            }
            options.addTo(translated, sharesClasses);
            TaskVariables.lack(conf, session.embedded() ? System.getenv() : Map.of())
                    .ifPresent(
                            needs.readsVariables()
                                    ? lack -> Warnings.refuse(Finding.TASKS_LACK_VALUE, lack)
                                    : this::warn);
            Optional<String> ofReduces = Optional.ofNullable(translated.remove(TaskRequests.REDUCE_JAVA_OPTIONS));
            Settings given = Settings.of(translated);
            boolean ownProcesses = given.flag(SettingKey.JVM_PER_TASK);
            Optional<String> need = ownProcesses ? Optional.empty() : needs.sharedClasses(sharesClasses);
            if (!sharesClasses) {
                needs.warnOfDriversFields();
            }
            Optional<String> inPlace = needs.outputInPlace();
            if (inPlace.isPresent()) {
                CommitPlan.demandInPlace(job, inPlace.get());
            }
            JobRequest plain = JobRequest.of(
                    new LoadedProgram(new HadoopProgram(), loader),
                    job.arguments(),
                    List.of(),
                    Map.of(),
                    need.map(reason -> withOriginals(given, reason, needs.freshClasses()))
                            .orElse(given),
                    SaveMode.ERROR_IF_EXISTS);
            Map<String, String> settings = new HashMap<>(plain.settings());
            settings.put(JobSubmission.HADOOP_JOB, loan);
            ofReduces.ifPresent(words -> settings.put(TaskRequests.REDUCE_JAVA_OPTIONS, words));
            if (LibraryOrder.of(conf) != LibraryOrder.USUAL) {
                settings.put(LibraryOrder.KEY, LibraryOrder.of(conf).value());
            }
            if (ownProcesses || need.isPresent()) {
                settings.put(JobSubmission.TASKS_TAKE_TURNS, "true");
            } else if (needs.freshClasses()) {
                settings.put(JobSubmission.FRESH_CLASSES, "true");
            }
            for (String key : List.of(MRJobConfig.MAP_MAX_ATTEMPTS, MRJobConfig.REDUCE_MAX_ATTEMPTS)) {
                if (!isDefault(conf, key)) {
                    settings.put(key, Integer.toString(conf.getInt(key, 1)));
                }
            }
            return session.engine()
                    .prepare(new JobRequest(
                            plain.program(),
                            jars.jobJars(),
                            plain.arguments(),
                            jars.libraries(),
                            List.of(),
                            settings,
                            SaveMode.ERROR_IF_EXISTS,
                            plain.splitBytes(),
                            plain.reducers(),
                            UserGroupInformation.getCurrentUser().getShortUserName()));
        }
    }

    /** The settings of a job whose tasks cannot run on copies of its classes. Tells the user what follows from that. */
    private Settings withOriginals(Settings given, String reason, boolean changesStatics) {
        String key = SettingKey.JVM_PER_TASK.key();
        if (session.embedded() || given.given().containsKey(key)) {
            String fact = "The job's tasks run one at a time, as on Hadoop's local runner, since " + reason + ".";
            if (changesStatics) {
                Warnings.give(fact + " Each finds what the others have left in static fields.");
            } else {
                Warnings.notice(fact);
            }
            return given;
        }
        Warnings.notice("Each of the job's tasks gets a JVM of its own, since " + reason + ".");
        Map<String, String> all = new HashMap<>(given.given());
        all.put(key, "true");
        return Settings.of(all);
    }

    /** Rondo's settings, and those of Hadoop that mean the same where the site or the job has set them. */
    private Map<String, String> settings() {
        Map<String, String> all = new HashMap<>(Sessions.settings(conf).given());
        OF_PROGRAMS.forEach(key -> all.remove(key.key()));
        String queue = conf.getTrimmed(MRJobConfig.QUEUE_NAME, "");
        if (!queue.isEmpty() && !queue.equals(DEFAULT_QUEUE)) {
            all.put(SettingKey.QUEUE.key(), queue);
        }
        if (!isDefault(conf, MRJobConfig.TASK_TIMEOUT)) {
            all.putIfAbsent(
                    SettingKey.TASK_TIMEOUT.key(), Math.max(0, conf.getLong(MRJobConfig.TASK_TIMEOUT, 0)) + "ms");
        }
        return all;
    }
}
