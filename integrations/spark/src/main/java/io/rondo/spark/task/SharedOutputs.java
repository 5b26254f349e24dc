package io.rondo.spark.task;

import io.rondo.base.error.RondoException;
import io.rondo.commit.output.ForeignOutput;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import java.io.IOException;
import java.nio.file.Files;

/**
 * Checks that an executor has the driver's output directories. Each does so before its first task of a job, since
 * executors come and go.
 */
final class SharedOutputs {
    private SharedOutputs() {}

    /** Throws USER {@code output-unusable} unless this process can write where the driver has reserved. */
    static void require(JobSubmission job, Storages storages, String executor) throws IOException {
        ForeignOutput.Owner owner = new ForeignOutput.Owner(job.submission(), "");
        for (var output : job.outputs()) {
            if (output.isSink() || !(storages.of(output.uri()) instanceof OutputStorage storage)) {
                continue;
            }
            String attempts = new ForeignOutput(storage, output, owner).attempts();
            if (storage.stat(attempts).isEmpty()) {
                throw refusal(output.uri(), executor + " does not see what the driver has made there");
            }
            if (storage instanceof LocalStorage && !Files.isWritable(LocalStorage.path(attempts))) {
                throw refusal(output.uri(), executor + " may not write there as " + System.getProperty("user.name"));
            }
        }
    }

    private static RondoException refusal(String output, String why) {
        return RondoException.user(
                "output-unusable",
                "The output " + output + " is not shared: " + why
                        + ". Write to hdfs:, to s3:, or to a directory that the driver and all executors mount, as one user.");
    }
}
