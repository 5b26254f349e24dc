package io.rondo.mapreduce.client;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.mapreduce.SameAsHadoop;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.mapreduce.Job;
import org.apache.hadoop.mapreduce.JobID;
import org.apache.hadoop.mapreduce.lib.input.FileInputFormat;
import org.apache.hadoop.mapreduce.lib.output.NullOutputFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SessionTest {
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
