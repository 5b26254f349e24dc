package io.rondo.tests.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.examples.WordCount;
import io.rondo.mapreduce.HadoopFormats;
import io.rondo.testing.s3.ObjectServer;
import io.rondo.tests.spark.SparkProcess.Launcher;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.hadoop.mapreduce.lib.input.TextInputFormat;
import org.apache.hadoop.mapreduce.lib.output.TextOutputFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The finished jar brings what buckets need to Spark, and uses no file system that Spark has for them. */
@Tag("full")
class BucketsOnSparkTest {
    @TempDir
    Path directory;

    @Test
    void aJobReadsAndWritesABucket() throws Exception {
        try (ObjectServer server = new ObjectServer(ObjectServer.Kind.MINIO)) {
            String bucket = server.newBucket();
            server.put(bucket, "in/1", "to be or");
            server.put(bucket, "in/2", "not to be");
            List<String> access = new ArrayList<>();
            server.properties().forEach((name, value) -> access.add("-D" + name + "=" + value));
            // Stands for hadoop-aws, and would fail the job if it were used.
            access.add("-Dspark.hadoop.fs.s3.impl=org.apache.hadoop.fs.LocalFileSystem");
            access.add("-Dspark.hadoop.fs.s3a.access.key=" + ObjectServer.ACCESS_KEY);
            access.add("-Dspark.hadoop.fs.s3a.secret.key=" + ObjectServer.SECRET_KEY);
            try (SparkProcess spark = new SparkProcess(
                    Launcher.BIN_SUBMIT,
                    directory,
                    "local[2]",
                    access,
                    List.of(),
                    Count.class,
                    "s3a://" + bucket + "/in",
                    "s3://" + bucket + "/out")) {
                spark.ends(0);
            }
            List<String> keys = server.keys(bucket);
            List<String> parts =
                    keys.stream().filter(key -> key.startsWith("out/part-")).toList();
            assertEquals(
                    List.of("be\t2\nnot\t1\nor\t1\nto\t2\n"),
                    parts.stream().map(key -> server.text(bucket, key)).toList());
            assertTrue(keys.contains("out/_SUCCESS"), keys.toString());
            assertEquals("0\tto be or\n", server.text(bucket, "out-of-format/part-r-00000"));
            assertEquals(List.of(), server.pendingUploads(bucket));
        }
    }

    static final class Count implements Program {
        @Override
        public void define(Plan plan, Args args) {
            new WordCount().define(plan, args);
            plan.read(HadoopFormats.hadoopFile(args.get(0) + "/1", TextInputFormat.class, Long.class, String.class))
                    .write(HadoopFormats.saveAsHadoopFile(
                            args.get(1) + "-of-format", TextOutputFormat.class, Long.class, String.class));
        }
    }
}
