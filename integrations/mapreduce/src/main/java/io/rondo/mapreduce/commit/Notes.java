package io.rondo.mapreduce.commit;

import io.rondo.mapreduce.job.StagedJob;
import java.io.IOException;
import java.util.Optional;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.Path;

/** What the steps and attempts of a commit tell each other. They run in many processes, so it lies with the staged job. */
final class Notes {
    /** The {@link CommitPlan}. */
    static final String PLAN = "plan";
    /** Holds the reason for which the client wants the committer to work in place. */
    static final String IN_PLACE = "in-place";

    /** Holds the name that the job has in Rondo's commit. */
    static final String JOB = "job";
    /** The reservation has been repeated, so an earlier call of it may still go on. */
    static final String REPEATED = "repeated";
    /** A call of the reservation has ended, well or not. */
    static final String RETURNED = "returned";
    /** The destination was free when the job had claimed it. */
    static final String CHECKED = "checked";
    /** {@code setupJob} has returned. Holds the {@link CommitterFields} that it has changed. */
    static final String SET_UP = "set-up";
    /** The files of the chosen attempts are where {@code commitJob} expects them. */
    static final String GATHERED = "gathered";
    /** {@code commitJob} has been called. */
    static final String COMMITTING = "committing";
    /** {@code commitJob} has returned. */
    static final String COMMITTED = "committed";
    /** {@code abortJob} has returned. */
    static final String ABORTED = "aborted";

    private final Directories files;
    private final Path directory;

    Notes(StagedJob job, Configuration conf) throws IOException {
        files = new Directories(job.directory(), conf);
        directory = new Path(job.directory(), "commit");
    }

    /** Cleaning has begun, so any other step is late. It names the job, since a recovery cleans dead ones here too. */
    static String ended(String job) {
        return "ended-" + OutputHold.brief(job);
    }

    /** Called on the client. */
    void begin() throws IOException {
        files.make(directory);
    }

    boolean has(String note) throws IOException {
        return files.exists(new Path(directory, note));
    }

    /** Returns false if it was there. */
    boolean add(String note) throws IOException {
        return files.createFirst(new Path(directory, note));
    }

    void write(String note, byte[] content) throws IOException {
        files.write(new Path(directory, note), content);
    }

    Optional<byte[]> read(String note) throws IOException {
        return files.read(new Path(directory, note));
    }
}
