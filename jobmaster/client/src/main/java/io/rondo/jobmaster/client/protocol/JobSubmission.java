package io.rondo.jobmaster.client.protocol;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.lifecycle.Debugger;
import io.rondo.base.text.Excerpt;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.model.Kept;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.model.StoreUri;
import io.rondo.engine.planned.io.Passwords;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.engine.planned.stage.JobLimits;
import io.rondo.engine.recorded.graph.JobPlan;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A job as the client submits it. It contains no objects of user classes. {@code submission} is a unique id from the
 * client: the same id again is the same job. Splits and boundaries are in the job file in the store, since they may be
 * large.
 *
 * @param mapTasks of all map stages together; the job file has their splits in the order of the stages
 * @param reduceTasks of all other stages together
 * @param stages each after those that it reads or awaits
 * @param submitterSerial the serial number of the submitter's certificate, which the master fills in; empty without one
 * @param features what the job uses that not every release understands
 */
public record JobSubmission(
        String submission,
        String name,
        String user,
        ProgramCode code,
        String fingerprint,
        String jobFile,
        int mapTasks,
        int reduceTasks,
        List<OutputTarget> outputs,
        Map<String, String> settings,
        List<StageSpec> stages,
        String submitterSerial,
        List<JobFeature> features) {
    /** Stored submissions of earlier versions name no stages. */
    public JobSubmission {
        stages = stages.isEmpty() ? StageSpec.mapReduce(mapTasks, reduceTasks) : stages;
        submitterSerial = Objects.requireNonNullElse(submitterSerial, "");
    }

    /** A job as a client makes it. */
    public JobSubmission(
            String submission,
            String name,
            String user,
            ProgramCode code,
            String fingerprint,
            String jobFile,
            int mapTasks,
            int reduceTasks,
            List<OutputTarget> outputs,
            Map<String, String> settings,
            List<StageSpec> stages) {
        this(
                submission,
                name,
                user,
                code,
                fingerprint,
                jobFile,
                mapTasks,
                reduceTasks,
                outputs,
                settings,
                stages,
                "",
                List.of());
    }

    /** A job with one shuffle or none. */
    public JobSubmission(
            String submission,
            String name,
            String user,
            ProgramCode code,
            String fingerprint,
            String jobFile,
            int mapTasks,
            int reduceTasks,
            List<OutputTarget> outputs,
            Map<String, String> settings) {
        this(submission, name, user, code, fingerprint, jobFile, mapTasks, reduceTasks, outputs, settings, List.of());
    }

    public static final int MAX_TASKS = JobLimits.MAX_TASKS;

    /** A submission must fit into one entry of the journal, together with the entry's other data. */
    public static final int MAX_BYTES = 48_000;

    /** Room for what the master adds: the job's id, and the name and serial number in a certificate. */
    private static final int MASTER_BYTES = 1_000;

    /** The limits on the steps in each stage's description, tried in this order. */
    private static final List<Integer> DESCRIBED_STEPS = List.of(32, 8, 2, 0);

    /** The limits on the name of each sink, tried after those. */
    private static final List<Integer> SHOWN_CHARACTERS = List.of(96, 64, 40, 16);

    /** Jobs with equal jars and equal values of this setting may share their classes, and so their static fields. */
    public static final String SHARED_CLASSES = "rondo.shared-classes";

    /**
     * Only Hadoop's jobs have this setting, which changes how their classes are loaded. If the job runs in its submitter's
     * process, the value names the loan of that one's class loader.
     */
    public static final String HADOOP_JOB = "rondo.hadoop-job";

    /** Each attempt of a Hadoop job with this setting gets a new copy of its classes, since its code may change their static fields. */
    public static final String FRESH_CLASSES = "rondo.fresh-classes";

    /** The tasks of a Hadoop job with this setting get no copies of its classes, and a process runs one at a time. */
    public static final String TASKS_TAKE_TURNS = "rondo.tasks-take-turns";

    /** A job with this setting shares no process with other jobs. The value names what its code uses that requires this. */
    public static final String OWN_PROCESS = "rondo.own-process";

    /** The directory of all job files. */
    public static final String FILES = StorePath.ENGINE_DIRECTORY + "/jobs";

    /** The path of a submission's job file in the store. The master removes the file with the job. */
    public static String fileOf(String submission) {
        return FILES + "/" + submission;
    }

    /** The same submission in the name of a person, who has shown the certificate with this serial number. */
    public JobSubmission by(String person, String serial) {
        return with(person, serial, stages, features);
    }

    public JobSubmission using(List<JobFeature> used) {
        return with(user, submitterSerial, stages, used);
    }

    /** The same submission with as much of its stages' descriptions and its sinks' names as fits, since they are only shown. */
    public JobSubmission fitted() {
        // Packed inputs need a finalised feature level, so only a job that could not run otherwise gets them.
        return shortened()
                .or(() -> with(
                                user,
                                submitterSerial,
                                stages.stream().map(StageSpec::packing).toList(),
                                features)
                        .shortened())
                .orElseGet(() -> withSteps(0));
    }

    private Optional<JobSubmission> shortened() {
        return Stream.concat(
                        DESCRIBED_STEPS.stream().map(this::withSteps),
                        SHOWN_CHARACTERS.stream().map(this::abridged))
                .filter(cut -> Wire.of(JobSubmission.class).encode(cut).length <= MAX_BYTES - MASTER_BYTES)
                .findFirst();
    }

    private JobSubmission abridged(int characters) {
        return new JobSubmission(
                submission,
                name,
                user,
                code,
                fingerprint,
                jobFile,
                mapTasks,
                reduceTasks,
                outputs.stream()
                        .map(output -> output.isSink()
                                ? OutputTarget.ofSink(output.name(), Excerpt.shortened(output.place(), characters))
                                : output)
                        .toList(),
                settings,
                stages.stream().map(StageSpec::bare).toList(),
                submitterSerial,
                features);
    }

    private JobSubmission withSteps(int max) {
        return with(
                user,
                submitterSerial,
                stages.stream().map(stage -> stage.withSteps(max)).toList(),
                features);
    }

    private JobSubmission with(String person, String serial, List<StageSpec> specs, List<JobFeature> used) {
        return new JobSubmission(
                submission,
                name,
                person,
                code,
                fingerprint,
                jobFile,
                mapTasks,
                reduceTasks,
                outputs,
                settings,
                specs,
                serial,
                used);
    }

    /** The same job with another fingerprint, and stages that read the same splits. */
    public JobSubmission planned(String stamped, List<StageSpec> specs) {
        int others = specs.stream()
                .filter(stage -> stage.kind() != StageKind.MAP)
                .mapToInt(StageSpec::tasks)
                .sum();
        return new JobSubmission(
                submission,
                name,
                user,
                code,
                stamped,
                jobFile,
                mapTasks,
                others,
                outputs,
                settings,
                specs,
                submitterSerial,
                features);
    }

    /** The name by which sinks know the job of this submission, as {@link io.rondo.api.io.Attempt#job}. */
    public String uniqueName(String job) {
        return job + "-" + submission;
    }

    /** The job's {@link JobLevel}. */
    public int level() {
        return JobLevel.of(fingerprint);
    }

    /** The same job at this version's level. */
    public JobSubmission atCurrentLevel() {
        return planned(JobLevel.stamp(fingerprint), stages);
    }

    /** How long a task may make no progress before it fails; zero for ever. */
    public Duration taskTimeout() {
        SettingKey key = SettingKey.TASK_TIMEOUT;
        return Settings.of(Map.of(key.key(), settings.getOrDefault(key.key(), key.defaultValue())))
                .duration(key);
    }

    /** The same for a task in this process. A debugger may hold it for ever, unless the job has set a timeout. */
    public Duration taskTimeoutHere() {
        return Debugger.isPresent() && !settings.containsKey(SettingKey.TASK_TIMEOUT.key())
                ? Duration.ZERO
                : taskTimeout();
    }

    /** The name of the job's queue: the one that its settings name, or else its user's own. */
    public String queue() {
        String named = settings.getOrDefault(SettingKey.QUEUE.key(), "");
        return named.isEmpty() ? QueueRule.personal(user) : named;
    }

    /** Whether slow tasks may get a speculative attempt. */
    public boolean speculation() {
        SettingKey key = SettingKey.SPECULATION;
        return Boolean.parseBoolean(settings.getOrDefault(key.key(), key.defaultValue()));
    }

    /** Whether the slow tasks of a stage may get a speculative attempt. */
    public boolean speculates(int stage) {
        return speculation()
                && !List.of(settings.getOrDefault(JobPlan.UNSPECULATED, "").split(",", -1))
                        .contains(Integer.toString(stage));
    }

    /** Whether each attempt of a task runs in a process of its own. */
    public boolean jvmPerTask() {
        return Boolean.parseBoolean(settings.get(SettingKey.JVM_PER_TASK.key()));
    }

    public TaskRequests requests() {
        return new TaskRequests(settings);
    }

    /** The settings for people to read: without passwords, and without values whose key suggests a secret. */
    public Map<String, String> shownSettings() {
        Map<String, String> shown = new TreeMap<>();
        settings.forEach((key, value) -> shown.put(key, Passwords.hiddenInSetting(key, value)));
        return shown;
    }

    /** The program's class, arguments and content-addressed jars. */
    public record ProgramCode(String programClass, List<String> arguments, List<Artifact> jars) {
        /** The arguments for people to read: without what looks like a password. */
        public List<String> shownArguments() {
            return Passwords.hiddenInArguments(arguments);
        }
    }

    /**
     * A jar or side file: {@code kind} is jar, lib or file; {@code uri} is in the store or, for a job in this process,
     * on this host.
     */
    public record Artifact(String kind, String name, String sha256, long length, String uri) {}

    /**
     * @param uri with scheme {@code rondo}, {@code file} or {@code hdfs}; or {@code sink:} and a sink's name
     * @param successList whether the job asks for a {@link SuccessFile} with content
     */
    public record OutputTarget(
            String name, String uri, boolean overwrite, Kept kept, boolean singleFile, boolean successList) {
        private static final String SINK = "sink:";

        public OutputTarget {
            kept = Kept.orNone(kept);
        }

        public OutputTarget(String name, String uri, boolean overwrite, Kept kept, boolean singleFile) {
            this(name, uri, overwrite, kept, singleFile, false);
        }

        /** A directory. */
        public OutputTarget(String name, String uri, boolean overwrite, Kept kept) {
            this(name, uri, overwrite, kept, false);
        }

        /** An output that keeps nothing of what is in its place. */
        public OutputTarget(String name, String uri, boolean overwrite) {
            this(name, uri, overwrite, Kept.NONE);
        }

        /** The output that goes to the sink with the name {@code sink}. */
        public static OutputTarget ofSink(String name, String sink) {
            return new OutputTarget(name, SINK + sink, false);
        }

        /** Whether the job's own code commits the output, in a task process. */
        public boolean isSink() {
            return uri.startsWith(SINK);
        }

        /** The URI of a directory, or the name of a sink. */
        public String place() {
            return isSink() ? uri.substring(SINK.length()) : uri;
        }

        /** Whether the output is in Rondo's store, which publishes it. Others are published by the workers. */
        public boolean inStore() {
            return StoreUri.isInStore(uri);
        }
    }
}
