package io.rondo.mapreduce.commit;

import io.rondo.mapreduce.job.StagedJob;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapreduce.JobID;
import org.apache.hadoop.mapreduce.OutputCommitter;
import org.apache.hadoop.mapreduce.lib.db.DBOutputFormat;
import org.apache.hadoop.mapreduce.lib.output.FileOutputCommitter;
import org.apache.hadoop.mapreduce.lib.output.FileOutputFormat;
import org.apache.hadoop.mapreduce.lib.output.NullOutputFormat;

/** How a job's output is committed. The client chooses that once, since it depends on what is at the destination. */
public final class CommitPlan {
    private static final Set<String> TASK_METHODS = Set.of(
            "setupTask",
            "needsTaskCommit",
            "commitTask",
            "abortTask",
            "getWorkPath",
            "getTaskAttemptPath",
            "getCommittedTaskPath",
            "getJobAttemptPath");
    private static final Set<String> JOB_METHODS =
            Set.of("setupJob", "commitJob", "commitJobInternal", "cleanupJob", "abortJob");

    /** They commit files elsewhere, and use the job's output directory only for logs. */
    private static final Set<String> WITH_OWN_PATHS = Set.of("org.apache.hadoop.tools.mapred.CopyCommitter");

    private final Properties values;

    private CommitPlan(Properties values) {
        this.values = values;
    }

    /** The first call for a job chooses, and must be the client's. Throws {@link UncheckedIOException}. */
    public static CommitPlan of(StagedJob job) {
        try {
            JobConf conf = job.conf();
            Notes notes = new Notes(job, conf);
            if (notes.has(Notes.PLAN)
                    || (job.given().isEmpty() && !new Directories(job.directory(), conf).exists(job.confFile()))) {
                return read(job); // a late worker must not bring an ended job back
            }
            CommitPlan plan = new CommitPlan(new Properties());
            plan.choose(
                    conf, job.id(), notes.read(Notes.IN_PLACE).map(text -> new String(text, StandardCharsets.UTF_8)));
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            plan.values.store(bytes, null);
            notes.begin();
            notes.write(Notes.PLAN, bytes.toByteArray());
            return plan;
        } catch (IOException e) {
            throw new UncheckedIOException("The output of " + job.id() + " cannot be used: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UncheckedIOException(new InterruptedIOException("interrupted while a job was submitted"));
        }
    }

    /** Called before {@link #of}, for a job whose tasks need the real output directory. The reason is a clause. */
    public static void demandInPlace(StagedJob job, String reason) throws IOException {
        Notes notes = new Notes(job, job.conf());
        notes.begin();
        notes.write(Notes.IN_PLACE, reason.getBytes(StandardCharsets.UTF_8));
    }

    /** What was chosen. Throws if the job's notes are not there. */
    static CommitPlan read(StagedJob job) throws IOException {
        byte[] chosen = new Notes(job, job.conf())
                .read(Notes.PLAN)
                .orElseThrow(() -> new IOException(job.directory() + " is not there. Either the job is over, or this"
                        + " machine does not see that directory as the others do."));
        CommitPlan plan = new CommitPlan(new Properties());
        plan.values.load(new ByteArrayInputStream(chosen));
        return plan;
    }

    /** What the first call of {@link #of} would choose now. Nothing is written. */
    static CommitPlan chosenFor(StagedJob job) throws IOException, InterruptedException {
        CommitPlan plan = new CommitPlan(new Properties());
        plan.choose(job.conf(), job.id(), Optional.empty());
        return plan;
    }

    private void choose(JobConf conf, JobID job, Optional<String> inPlace) throws IOException, InterruptedException {
        Class<?> format = Committers.format(conf);
        OutputCommitter committer = Committers.ofJob(new JobConf(conf), job);
        String directory = conf.get(FileOutputFormat.OUTDIR, "");
        boolean forFiles = Committers.isForFiles(committer);
        if (forFiles && !directory.isEmpty()) {
            chooseForDirectory(conf, job, committer, new Path(directory), inPlace);
        } else if (Committers.ownClasses(committer).isEmpty()
                || committer.getClass().getEnclosingClass() == NullOutputFormat.class) {
            set("speculation", isNull(format));
        } else {
            warn("its committer " + committer.getClass().getName() + " decides where and when it is written");
        }
        boolean database = Stream.<Class<?>>iterate(format, type -> type != null, Class::getSuperclass)
                .anyMatch(type -> type.getName().equals(DBOutputFormat.class.getName())); // a job has its own copy
        if (database || !isHidden() && !allowsSpeculation() && warning().isEmpty()) {
            warn("each task writes its part by itself, through " + format.getName());
        }
    }

    private static boolean isNull(Class<?> format) {
        return NullOutputFormat.class.isAssignableFrom(format)
                || org.apache.hadoop.mapred.lib.NullOutputFormat.class.isAssignableFrom(format);
    }

    private void chooseForDirectory(
            JobConf conf, JobID job, OutputCommitter committer, Path directory, Optional<String> inPlace)
            throws IOException, InterruptedException {
        String name = "its committer " + committer.getClass().getName();
        Path destination = directory.getFileSystem(conf).makeQualified(directory);
        if (!followsOutputPath(conf, job, destination)) {
            warn(name + " chooses its own paths");
            return;
        }
        boolean ownTaskSteps = Committers.overrides(committer, TASK_METHODS);
        boolean ownJobSteps = Committers.overrides(committer, JOB_METHODS);
        boolean bucket = isInBucket(destination);
        Directories files = new Directories(destination, conf);
        boolean exists = !bucket && files.exists(destination);
        Optional<String> obstacle = exists ? files.obstacleToMove(destination) : Optional.empty();
        if (obstacle.isPresent()) {
            warn(destination + " " + obstacle.get());
            return;
        }
        values.setProperty("destination", destination.toString());
        if (inPlace.isPresent()) {
            warn(inPlace.get());
        } else if (bucket && (ownTaskSteps || ownJobSteps)) {
            warn(name + " renames files, which a bucket can only copy");
        } else if (exists && ownJobSteps) {
            warn(name + " may need what is in " + destination + " already");
        } else if (namesItsFiles(Committers.format(conf)) && files.holdsOutput(destination)) {
            warn("its format " + Committers.format(conf).getName() + " may need what is in " + destination
                    + " already");
        } else {
            set("hidden", true);
            set("own-job-steps", ownJobSteps);
            set("isolated", !ownTaskSteps);
            set("speculation", !ownTaskSteps);
        }
    }

    /** Such a format may look for a free name, or append. In an empty directory it would replace an old file instead. */
    private static boolean namesItsFiles(Class<?> format) {
        return Stream.<Class<?>>iterate(
                        format,
                        type -> type != null && !type.getName().startsWith("org.apache.hadoop.mapred"),
                        Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .anyMatch(method -> !method.getName().equals("checkOutputSpecs") && !method.isSynthetic());
    }

    /** Whether the committer would work in another directory, if the job's configuration named that. */
    private static boolean followsOutputPath(JobConf conf, JobID job, Path destination)
            throws IOException, InterruptedException {
        JobConf changed = new JobConf(conf);
        Path other = new Path(destination, "_other");
        changed.set(FileOutputFormat.OUTDIR, other.toString());
        OutputCommitter committer = Committers.ofJob(changed, job);
        return Committers.ownClasses(committer).stream().map(Class::getName).noneMatch(WITH_OWN_PATHS::contains)
                && !(committer instanceof FileOutputCommitter files
                        && !(other.equals(files.getOutputPath())
                                && String.valueOf(files.getWorkPath()).startsWith(other.toString())));
    }

    static boolean isInBucket(Path path) {
        return Set.of("s3", "s3a").contains(path.toUri().getScheme());
    }

    private void warn(String reason) {
        values.setProperty(
                "warning", "The job's output is not atomic, so a failure may leave part of it: " + reason + ".");
        set("speculation", false);
    }

    private void set(String name, boolean value) {
        values.setProperty(name, String.valueOf(value));
    }

    private boolean is(String name) {
        return Boolean.parseBoolean(values.getProperty(name));
    }

    /** The line that tells the user why the output may not appear whole. */
    public Optional<String> warning() {
        return Optional.ofNullable(values.getProperty("warning"));
    }

    /** Whether two attempts of a task may run at once. */
    public boolean allowsSpeculation() {
        return is("speculation");
    }

    /** The directory that the job claims. Empty if it has none, or none beside which Rondo can write. */
    Optional<Path> destination() {
        return Optional.ofNullable(values.getProperty("destination")).map(Path::new);
    }

    /** Whether the job works out of sight. If not, its committer works where it would in Hadoop. */
    boolean isHidden() {
        return is("hidden");
    }

    /** Whether {@code commitTask} only hands an attempt's files over, so that any number of attempts may call it. */
    boolean isolatesAttempts() {
        return is("isolated");
    }

    /** Whether a hidden job's committer does more for the job than {@code FileOutputCommitter} does. */
    boolean hasOwnJobSteps() {
        return is("own-job-steps");
    }
}
