package io.rondo.mapreduce.client;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.mapreduce.SameAsHadoop;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.mapreduce.Job;
import org.apache.hadoop.mapreduce.JobID;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.mapreduce.lib.input.FileInputFormat;
import org.apache.hadoop.mapreduce.lib.output.NullOutputFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SessionTest {
    @Test
    void aDebugScriptGetsAWarning(@TempDir Path directory) throws Exception {
        Configuration conf = SameAsHadoop.conf("rondo", directory);
        conf.set(MRJobConfig.REDUCE_DEBUG_SCRIPT, "./debug");
        PrintStream before = System.err;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            new RondoProtocol(conf).getNewJobID();
        } finally {
            System.setErr(before);
        }
        assertTrue(printed.toString(StandardCharsets.UTF_8).contains("-reducedebug are not run"));
    }

    @Test
    void anOwnJobIsFoundByItsIdInEitherApi(@TempDir Path directory) throws Exception {
        Configuration conf = SameAsHadoop.conf("rondo", directory);
        Job job = Job.getInstance(conf);
        Path in = Files.writeString(directory.resolve("in"), "a\n");
        FileInputFormat.addInputPath(job, new org.apache.hadoop.fs.Path(in.toUri()));
        job.setOutputFormatClass(NullOutputFormat.class);
        job.setNumReduceTasks(0);
        assertTrue(job.waitForCompletion(false));

        Session session = Sessions.connect(Sessions.settings(conf));
        JobID id = new JobID(job.getJobID().getJtIdentifier(), job.getJobID().getId());
        assertSame(
                session.job(org.apache.hadoop.mapred.JobID.downgrade(id)).orElseThrow(),
                session.job(id).orElseThrow());
    }
}
