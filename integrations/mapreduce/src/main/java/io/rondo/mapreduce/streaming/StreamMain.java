package io.rondo.mapreduce.streaming;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import java.io.FileNotFoundException;
import java.io.IOException;
import org.apache.hadoop.fs.FileAlreadyExistsException;
import org.apache.hadoop.fs.UnsupportedFileSystemException;
import org.apache.hadoop.mapred.FileOutputFormat;
import org.apache.hadoop.mapred.InvalidInputException;
import org.apache.hadoop.mapred.JobClient;
import org.apache.hadoop.streaming.StreamJob;

/**
 * The main class that {@code bin/stream} runs, with the arguments of Streaming's jar. It prints nothing, and throws what
 * keeps the job from starting.
 */
public final class StreamMain extends StreamJob {
    private StreamMain() {}

    public static void main(String[] args) throws Exception {
        if (new StreamMain().run(args) != 0) {
            throw RondoException.user(
                    "bad-use", "Hadoop cannot read a path or a setting stream.… of this job. Check their spelling.");
        }
    }

    /** Workers have Streaming's classes. */
    @Override
    protected String packageJobJar() {
        return null;
    }

    /** Returns 0 however the job ends; the command follows it by itself. */
    @Override
    public int submitAndMonitorJob() throws IOException {
        jobConf_.setBoolean(CommandRun.SHELL, true);
        if (jobConf_.getJobName().isEmpty()) {
            jobConf_.setJobName("stream");
        }
        try (JobClient client = new JobClient(jobConf_)) {
            client.submitJob(jobConf_).waitForCompletion();
            return 0;
        } catch (FileAlreadyExistsException | org.apache.hadoop.mapred.FileAlreadyExistsException e) {
            throw refusal(
                    "output-exists",
                    "The output " + FileOutputFormat.getOutputPath(jobConf_)
                            + " exists already. Remove it, or name another.",
                    e);
        } catch (InvalidInputException | FileNotFoundException e) {
            boolean inStore = String.valueOf(e.getMessage()).contains("rondo://");
            throw refusal(
                    "input-missing",
                    e.getMessage()
                            + (inStore
                                    ? ". On a cluster, a path without a scheme is in its store: use bin/fs -put."
                                    : ""),
                    e);
        } catch (UnsupportedFileSystemException e) {
            throw refusal("bad-use", e.getMessage() + ". Use a local path, rondo:, hdfs: or a bucket.", e);
        } catch (IOException e) {
            if (String.valueOf(e.getMessage()).startsWith("Not a file: ")) {
                throw refusal(
                        "input-unusable",
                        e.getMessage() + ". To read directories within an input, add"
                                + " -D mapreduce.input.fileinputformat.input.dir.recursive=true.",
                        e);
            }
            if (e.getCause() instanceof RondoException known) {
                throw known;
            }
            throw e;
        }
    }

    private static RondoException refusal(String code, String message, IOException cause) {
        return new RondoException(ErrorKind.USER, code, message, cause);
    }
}
