package io.rondo.tests.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.examples.WordCount;
import io.rondo.testing.s3.ObjectServer;
import io.rondo.tests.spark.SparkProcess.Launcher;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The finished jar brings what buckets need to a Spark that has no file system for them. */
@Tag("process")
class BucketsOnSparkTest {
    @TempDir
    Path directory;

    @Test
    void aJobReadsAndWritesABucket() throws Exception {
        try (ObjectServer server = new ObjectServer(ObjectServer.Kind.MINIO)) {
            String bucket = server.newBucket();
            server.put(bucket, "in/1", "to be or");
            server.put(bucket, "in/2", "not to be");
            List<String> access = server.properties().entrySet().stream()
                    .map(property -> "-D" + property)
                    .toList();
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
            assertEquals(List.of(), server.pendingUploads(bucket));
        }
    }

    static final class Count implements Program {
        @Override
        public void define(Plan plan, Args args) {
            new WordCount().define(plan, args);
        }
    }
}
