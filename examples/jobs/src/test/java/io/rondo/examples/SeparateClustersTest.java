package io.rondo.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.local.TestJob;
import io.rondo.commit.output.ForeignOutput;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each embedded run is its own cluster and starts with job number one. Outputs of jobs with the same number must not be
 * confused.
 */
class SeparateClustersTest {
    @TempDir
    Path directory;

    private JobStatus run(String words, boolean overwrite) throws IOException {
        Path input = Files.writeString(directory.resolve("in-" + words), words + "\n");
        try (MiniCluster cluster = MiniCluster.start(MiniClusterSettings.small())) {
            TestJob job = TestJob.of(WordCount.class, input, directory.resolve("out"));
            return cluster.outcome(overwrite ? job.overwriting() : job);
        }
    }

    @Test
    void overwritingReplacesTheOutputOfAnotherClustersJobWithTheSameNumber() throws IOException {
        JobStatus first = run("old", false);
        JobStatus second = run("new", true);
        assertEquals(JobState.SUCCEEDED, second.state(), () -> String.valueOf(second.failure()));
        assertEquals(first.job(), second.job(), "both jobs must have the same number");
        assertEquals("new\t1\n", Files.readString(directory.resolve("out/part-r-00000")));
    }

    @Test
    void anOutputReservedByAnotherClustersJobIsRefused() throws IOException {
        String destination = directory.resolve("out").toUri().toString();
        new ForeignOutput(
                        new LocalStorage(),
                        new OutputTarget("out", destination, false),
                        new ForeignOutput.Owner("the-other", "j1-1"))
                .reserve();
        JobStatus refused = run("mine", false);
        assertEquals(JobState.FAILED, refused.state());
        assertEquals("output-reserved", refused.failure().code());
    }
}
