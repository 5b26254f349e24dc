package io.rondo.mapreduce.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.security.Secrets;
import io.rondo.base.wire.Wire;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerInfo;
import io.rondo.jobmaster.client.protocol.JobFile;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.mapreduce.SameAsHadoop;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.Networks;
import io.rondo.testing.Conditions;
import java.io.OutputStream;
import java.util.List;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.examples.WordCount;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.io.IntWritable;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapreduce.Job;
import org.apache.hadoop.mapreduce.lib.input.CombineTextInputFormat;
import org.apache.hadoop.mapreduce.lib.input.FileInputFormat;
import org.apache.hadoop.mapreduce.lib.output.NullOutputFormat;
import org.apache.hadoop.mapreduce.lib.reduce.IntSumReducer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the master learns of a Hadoop job. The only worker is drained, so jobs keep their files. */
@Tag("full")
class SubmissionTest {
    @TempDir
    static java.nio.file.Path directory;

    private static MiniCluster cluster;
    private static WorkerInfo worker;
    private static Configuration conf;
    private static Session session;
    private static FileSystem store;

    @BeforeAll
    static void start() throws Exception {
        cluster = MiniCluster.start(MiniClusterSettings.small(), Networks.tcp("127.0.0.1", Secrets.ofUser()));
        Conditions.until(
                "the worker registers",
                () -> !cluster.protocols().jobs().workers().isEmpty());
        worker = cluster.protocols().jobs().workers().get(0);
        cluster.protocols().jobs().drain(worker.worker(), true);
        conf = SameAsHadoop.conf("rondo", directory);
        conf.set("rondo.cluster", cluster.master().orElseThrow().toString());
        conf.set(FileSystem.FS_DEFAULT_NAME_KEY, "rondo://" + conf.get("rondo.cluster"));
        conf.set(FileInputFormat.INPUT_DIR, "/in");
        session = Sessions.connect(Sessions.settings(conf));
        store = FileSystem.get(conf);
        try (OutputStream out = store.create(new Path("/in"))) {
            out.write('a');
        }
    }

    @AfterAll
    static void stop() throws Exception {
        try {
            cluster.protocols().jobs().drain(worker.worker(), false);
            for (FollowedJob job : session.unfinished()) {
                job.kill("the test is over");
            }
            session.close();
            store.close();
        } finally {
            cluster.close();
        }
    }

    private static Job wordCount() throws Exception {
        Job job = Job.getInstance(conf);
        job.setMapperClass(WordCount.TokenizerMapper.class);
        job.setCombinerClass(IntSumReducer.class);
        job.setReducerClass(WordCount.IntSumReducer.class);
        job.setOutputKeyClass(Text.class);
        job.setOutputValueClass(IntWritable.class);
        job.setOutputFormatClass(NullOutputFormat.class);
        return job;
    }

    private static JobSubmission submit(Job job) throws Exception {
        job.submit();
        return cluster.protocols()
                .jobs()
                .show(session.job(job.getJobID()).orElseThrow().rondoId())
                .submission();
    }

    @Test
    void splitsInTheStoreNameTheirHostsAsWorkersDo() throws Exception {
        Job combined = wordCount();
        combined.setInputFormatClass(CombineTextInputFormat.class);
        FileInputFormat.setMaxInputSplitSize(combined, 1); // it names no hosts for a split that is not full
        JobConf old = new JobConf(conf);
        old.setMapperClass(org.apache.hadoop.mapred.lib.IdentityMapper.class);
        old.setReducerClass(org.apache.hadoop.mapred.lib.IdentityReducer.class);
        old.setOutputFormat(org.apache.hadoop.mapred.lib.NullOutputFormat.class);

        for (Job job : List.of(wordCount(), combined, Job.getInstance(old))) {
            JobFile file = Wire.of(JobFile.class)
                    .decode(cluster.store().readAll(submit(job).jobFile()));
            assertEquals(
                    List.of(List.of(worker.host())),
                    file.splits().stream().map(InputSplit::hosts).toList());
        }
    }

    /** As {@code wordmean} does with a local output. */
    @Test
    void aLocalPathForTheDefaultFileSystemIsRefusedWithAdvice() {
        String message = assertThrows(IllegalArgumentException.class, () -> store.exists(new Path("file:/out")))
                .getMessage();
        assertTrue(
                message.matches("Wrong FS: file:/out, .* paths in the store, or set -D fs.defaultFS=file:///"),
                message);
    }

    @Test
    void thePlanNamesTheJobsOwnClasses() throws Exception {
        List<String> labels =
                submit(wordCount()).stages().stream().map(StageSpec::label).toList();

        assertEquals("map (map TokenizerMapper → combine IntSumReducer)", labels.get(0));
        assertTrue(labels.get(1).matches("reduce \\(reduce IntSumReducer → write [^,]*"), labels.get(1));
    }
}
