package io.rondo.mapreduce.program;

import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.submit.HadoopJobs;
import io.rondo.mapreduce.classes.HadoopClassLoader;
import io.rondo.mapreduce.classes.LibraryOrder;
import io.rondo.mapreduce.classes.SlotClassLoader;
import io.rondo.mapreduce.classes.SubmitterClasses;
import io.rondo.mapreduce.commit.DeadJobProgram;
import io.rondo.mapreduce.commit.JobCommitter;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.io.compress.CompressionCodec;
import org.apache.hadoop.security.Credentials;
import org.apache.hadoop.security.UserGroupInformation;

/** Gives workers and recoveries the class loaders and programs of Hadoop's jobs. */
public final class InstalledJobs implements HadoopJobs {
    private static final Pattern USUAL_DEFAULTS =
            Pattern.compile("(core|hdfs|hdfs-rbf|mapred|yarn)-(default|site)\\.xml");

    @Override
    public URLClassLoader loader(JobSubmission job, List<Path> jobJars, List<Path> libraries, ClassLoader engine)
            throws IOException {
        Optional<ClassLoader> submitter = SubmitterClasses.borrow(job.settings().get(JobSubmission.HADOOP_JOB));
        if (submitter.isPresent()) {
            return SubmitterClasses.extended(submitter.get(), jobJars, libraries);
        }
        HadoopClassLoader loader = HadoopClassLoader.of(jobJars, libraries, engine);
        loader.setOrder(LibraryOrder.of(job.settings().get(LibraryOrder.KEY)));
        return loader;
    }

    @Override
    public URLClassLoader copy(ClassLoader job) {
        return new SlotClassLoader(job);
    }

    @Override
    public boolean forgetJob(URLClassLoader classes) throws IOException {
        JobCommitter.forgetAll();
        FileSystem.closeAll(); // each has the settings and the working directory of the job that opened it
        Credentials ofProcess = UserGroupInformation.getLoginUser().getCredentials();
        if (ofProcess.numberOfTokens() + ofProcess.numberOfSecretKeys() > 0 || hasAddedDefaults(classes)) {
            return false;
        }
        return Stream.of(FileSystem.class, CompressionCodec.class) // Hadoop keeps their providers for good
                .allMatch(service -> classes.findResource("META-INF/services/" + service.getName()) == null);
    }

    /** Whether the job has given {@link Configuration#addDefaultResource} a file of its jars. Hadoop has no getter. */
    private static boolean hasAddedDefaults(URLClassLoader classes) {
        try {
            Field names = Configuration.class.getDeclaredField("defaultResources");
            names.setAccessible(true);
            return ((List<?>) names.get(null))
                    .stream()
                            .map(String::valueOf)
                            .anyMatch(name ->
                                    !USUAL_DEFAULTS.matcher(name).matches() && classes.findResource(name) != null);
        } catch (ReflectiveOperationException anotherHadoop) {
            return true;
        }
    }

    @Override
    public Optional<String> standIn(String programClass) {
        return programClass.equals(HadoopProgram.class.getName()) ? Optional.of(standIn()) : Optional.empty();
    }

    @Override
    public String standIn() {
        return DeadJobProgram.class.getName();
    }
}
