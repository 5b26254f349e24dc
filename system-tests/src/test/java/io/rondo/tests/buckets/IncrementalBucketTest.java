package io.rondo.tests.buckets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.rondo.s3.S3Storage;
import io.rondo.testing.s3.Endpoint;
import io.rondo.testing.s3.ObjectServer;
import io.rondo.tests.commands.Commands;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The commands of a job whose input, position and output are in a bucket. */
@Tag("process")
class IncrementalBucketTest {
    @Test
    void eachObjectIsReadOnceUntilThePositionIsReset() throws Exception {
        try (ObjectServer objects = new ObjectServer(ObjectServer.Kind.MINIO)) {
            Endpoint.Restore settings = objects.useInThisJvm();
            try (settings) {
                String bucket = objects.newBucket();
                String root = "s3://" + bucket;
                String submit = "submit --append --incremental %1$s/position examples wordcount %1$s/in %1$s/out"
                        .formatted(root);
                objects.put(bucket, "in/m", "first\n");
                Commands.run(0, submit);
                objects.put(bucket, "in/a", "late\n");
                objects.put(bucket, "in/m", "first\n");
                Commands.run(0, submit);
                assertEquals(List.of("first\t1", "late\t1"), counts(objects, bucket));

                List<String> keys = objects.keys(bucket);
                assertTrue(Commands.run(0, submit).path("nothingNew").asBoolean());
                assertEquals(keys, objects.keys(bucket));
                objects.put(bucket, "in/m", "other\n");
                assertEquals(
                        "input-changed",
                        Commands.run(2, submit).at("/failure/code").asText());

                new S3Storage().delete(List.of(root + "/in/a", root + "/in/m"));
                assertTrue(Commands.run(0, submit).path("nothingNew").asBoolean());
                JsonNode shown = Commands.run(0, "position show " + root + "/position");
                assertEquals(2, shown.at("/inputs/0/files").asInt());

                Commands.run(2, "position reset " + root + "/out");
                Commands.run(0, "position reset " + root + "/position");
                objects.put(bucket, "in/a", "late\n");
                Commands.run(0, submit);
                assertEquals(List.of("first\t1", "late\t1", "late\t1"), counts(objects, bucket));
            }
        }
    }

    private static List<String> counts(ObjectServer objects, String bucket) {
        return objects.keys(bucket).stream()
                .filter(key -> key.startsWith("out/part-"))
                .flatMap(key -> objects.text(bucket, key).lines())
                .sorted()
                .toList();
    }
}
