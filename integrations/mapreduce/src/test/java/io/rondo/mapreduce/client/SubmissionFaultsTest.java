package io.rondo.mapreduce.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.config.Settings;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.client.engine.ClusterEngine;
import io.rondo.client.engine.Engine;
import io.rondo.client.engine.ForwardingEngine;
import io.rondo.client.engine.TemporaryDirectory;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.mapreduce.SameAsHadoop;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.examples.WordCount;
import org.apache.hadoop.io.IntWritable;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.mapreduce.Job;
import org.apache.hadoop.mapreduce.lib.input.FileInputFormat;
import org.apache.hadoop.mapreduce.lib.output.FileOutputFormat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hadoop deletes a job's files whenever its submission throws, also if the master has accepted it. */
@Tag("full")
class SubmissionFaultsTest {
    @TempDir
    static Path directory;

    private static ProcessCluster cluster;
    private static Configuration conf;
    private static Engine engine;

    private volatile String accepted;

    @BeforeAll
    static void start() throws Exception {
        Settings settings = Settings.of(Map.of("rondo.task-heap", "256m"));
        cluster = ProcessCluster.start(new MiniClusterSettings(directory.resolve("cluster"), false, 1, 1, 1, settings));
        conf = SameAsHadoop.conf("rondo", directory);
        conf.set("rondo.cluster", cluster.addresses());
        engine = ClusterEngine.connect(Sessions.settings(conf));
        Files.writeString(directory.resolve("in"), "a b a\n");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void aJobWhoseAnswerIsLostKeepsItsFiles() throws Exception {
        Session session = sessionThat(() -> {
            throw RondoException.retryable(ErrorCode.NO_CLUSTER, "No cluster answers.");
        });
        Job job = wordCount("lost");
        job.getConfiguration().set("tmpfiles", directory.resolve("in").toUri().toString());

        IOException failure = assertThrows(IOException.class, () -> job.waitForCompletion(false));
        session.close();

        assertSucceeds("lost");
        assertTrue(failure.getMessage().contains("may have accepted job_"), failure.getMessage());
    }

    @Test
    void anInterruptDoesNotFailTheSubmissionOfAnAcceptedJob() throws Exception {
        Session session = sessionThat(Thread.currentThread()::interrupt);

        try {
            wordCount("interrupted").submit();
        } finally {
            assertTrue(Thread.interrupted());
        }

        assertSucceeds("interrupted");
        session.close();
    }

    @Test
    void closingDoesNotWaitForAStoreThatIsGone() throws Exception {
        CompletableFuture<Void> givenUp = new CompletableFuture<Void>().completeOnTimeout(null, 20, TimeUnit.SECONDS);
        Session session = new Session(new ForwardingEngine(engine) {
            @Override
            public TemporaryDirectory temporaryDirectory() {
                return new TemporaryDirectory() {
                    @Override
                    public String output(String name) {
                        return "rondo:/" + name;
                    }

                    @Override
                    public void remove(String name) {}

                    @Override
                    public void close() {
                        givenUp.join(); // deaf to interrupts, as the store's client is
                    }
                };
            }
        });
        session.stagingArea();

        session.close();

        assertFalse(givenUp.isDone());
        givenUp.complete(null);
    }

    private Session sessionThat(Runnable afterAcceptance) throws IOException {
        Sessions.use(Sessions.settings(conf), new ForwardingEngine(engine) {
            @Override
            public PreparedJob prepare(JobRequest request) {
                PreparedJob job = super.prepare(request);
                return new PreparedJob(job.outputs(), () -> {
                    accepted = job.start().get();
                    afterAcceptance.run();
                    return accepted;
                });
            }
        });
        return Sessions.connect(Sessions.settings(conf));
    }

    private static Job wordCount(String output) throws IOException {
        Job job = Job.getInstance(conf);
        job.setMapperClass(WordCount.TokenizerMapper.class);
        job.setCombinerClass(WordCount.IntSumReducer.class);
        job.setOutputKeyClass(Text.class);
        job.setOutputValueClass(IntWritable.class);
        FileInputFormat.setInputPaths(job, directory.resolve("in").toUri().toString());
        FileOutputFormat.setOutputPath(
                job, new org.apache.hadoop.fs.Path(directory.resolve(output).toUri()));
        return job;
    }

    private void assertSucceeds(String output) throws IOException {
        JobStatus status = engine.await(accepted);
        assertEquals(JobState.SUCCEEDED, status.state(), status::toString);
        assertEquals("a\t2\nb\t1\n", Files.readString(directory.resolve(output).resolve("part-r-00000")));
    }
}
