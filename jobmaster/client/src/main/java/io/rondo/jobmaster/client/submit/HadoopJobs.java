package io.rondo.jobmaster.client.submit;

import io.rondo.base.error.RondoException;
import io.rondo.base.integration.Integrations;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What workers and recoveries need of Hadoop's integration, which provides this service. */
public interface HadoopJobs {
    /** Loads the integration. Throws USER {@code program-missing} if this process does not have it. */
    static HadoopJobs installed() {
        return Integrations.installed()
                .provider(HadoopJobs.class)
                .orElseThrow(() -> RondoException.user(
                        "program-missing",
                        "This installation lacks lib/mapreduce, which runs Hadoop's jobs. Install Rondo again."));
    }

    /**
     * The loader of a job's classes. In its submitter's process it has the classes that the submitter has loaded.
     *
     * @param jobJars those whose {@code lib} and {@code classes} are on the class path too
     */
    URLClassLoader loader(JobSubmission job, List<Path> jobJars, List<Path> libraries, ClassLoader engine)
            throws IOException;

    /** Defines a job's classes once more, so that a task has their static fields to itself. */
    URLClassLoader copy(ClassLoader job);

    /**
     * The program that a recovery defines in place of this one, with the name of the run's sink as its argument. Empty
     * unless this is the program that runs Hadoop's jobs.
     */
    Optional<String> standIn(String programClass);

    /** The same program, for a job that has left no record. */
    String standIn();

    /**
     * Drops what is kept of a job in static fields, so that this process can go on to another job. Returns false if that
     * cannot be done.
     *
     * @param classes the job's {@link #loader}, which is still open
     */
    boolean forgetJob(URLClassLoader classes) throws IOException;
}
