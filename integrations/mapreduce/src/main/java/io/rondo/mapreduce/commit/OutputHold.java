package io.rondo.mapreduce.commit;

import io.rondo.engine.planned.io.ConnectorRefusal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapreduce.JobID;
import org.apache.hadoop.mapreduce.TaskAttemptID;

/**
 * One job's hold on its output directory, and the way in which files get there unseen. Each method may be repeated after
 * a crash, or be called late. Publishing and cleaning need nothing of the staged job, since without a cluster the next job
 * for the directory does them for a dead one.
 */
interface OutputHold {
    /** @param job as {@link Attempt#job} */
    static OutputHold of(Path destination, String job, Configuration conf) throws IOException {
        return CommitPlan.isInBucket(destination)
                ? new PendingUploads(destination, job, conf)
                : new SiblingDirectory(destination, job, conf);
    }

    /** Throws a {@link ConnectorRefusal} if another job has the directory. */
    void claim(JobID id) throws IOException;

    /** Makes room for the attempts of a hidden job. */
    void open() throws IOException;

    /** What the job's committer takes for its output directory. */
    Path work();

    /** Points an attempt's configuration to where it works. */
    HiddenAttempt begin(JobConf conf, TaskAttemptID attempt, CommitPlan plan) throws IOException;

    /** Returns a receipt that is not empty. */
    String prepare(List<String> written, JobConf conf, CommitPlan plan, Notes notes, JobCommitter committer)
            throws Exception;

    /** What is in the directory that the prepared files would replace, or be mixed with. */
    Optional<Path> otherOutput() throws IOException;

    /** Throws {@link FileNotFoundException} if somebody has removed the prepared files. */
    void publish(String prepared) throws IOException;

    /** Removes all that is not published, and the claim. */
    void clean() throws IOException;

    /** The files of one attempt. */
    interface HiddenAttempt {
        /** Where it finds what the job's maps have written into the output directory, unless that is where it works. */
        default Optional<Path> filesOfMaps() {
            return Optional.empty();
        }

        /** Called before {@code commitTask}. */
        void written() throws IOException;

        /** Called after {@code commitTask}. Returns the receipt, which is empty if there is nothing to hand over. */
        String handOver(Runnable progress) throws IOException;

        /** Removes what the job's cleaning cannot find, or has missed. */
        void close() throws IOException;
    }

    /** Stands for a job in the names of files, which have at most 255 bytes. */
    static UUID brief(String job) {
        return UUID.nameUUIDFromBytes(job.getBytes(StandardCharsets.UTF_8));
    }

    /** The text of a claim, as other jobs of Rondo write and read it. */
    static byte[] claimOf(String job, JobID id) {
        return (job + " " + id).getBytes(StandardCharsets.UTF_8);
    }

    static boolean isClaimOf(String job, Optional<byte[]> claim) {
        return claim.filter(text -> new String(text, StandardCharsets.UTF_8).startsWith(job + " "))
                .isPresent();
    }

    static ConnectorRefusal taken(Path destination, Optional<byte[]> claim) {
        String holder = claim.map(text -> new String(text, StandardCharsets.UTF_8).split("[ \n]"))
                .filter(words -> words.length > 1)
                .map(words -> "the job " + words[1])
                .orElse("another job");
        return new ConnectorRefusal(
                "The output " + destination + " is being written by " + holder + ". Wait for its end. If"
                        + " it has died or its cluster has lost it, run bin/rondo recover on the output.");
    }
}
