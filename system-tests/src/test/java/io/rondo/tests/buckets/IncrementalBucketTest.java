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
@Tag("full")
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

    @Test
    void aPrefixStaysReadableWhenItsOldFilesExpireAndItsPositionFollowsAnotherScheme() throws Exception {
        try (ObjectServer objects = new ObjectServer(ObjectServer.Kind.MINIO)) {
            Endpoint.Restore settings = objects.useInThisJvm();
            try (settings) {
                String bucket = objects.newBucket();
                String root = "s3://" + bucket;
                String append = "submit --append examples wordcount %1$s/in %1$s/days".formatted(root);
                String follow =
                        "submit --fail-on-warning --append --incremental %1$s/position examples wordcount %2$s %1$s/out";
                objects.put(bucket, "in/a", "monday\n");
                Commands.run(0, append);
                Commands.run(0, follow.formatted(root, root + "/days"));
                List<String> old = objects.keys(bucket).stream()
                        .filter(key -> key.startsWith("days/part-"))
                        .toList();
                objects.put(bucket, "in/a", "tuesday\n");
                Commands.run(0, append);
                old.forEach(key -> objects.delete(bucket, key));

                Commands.run(0, follow.formatted(root, root + "/days"));
                Commands.run(0, "submit --fail-on-warning examples wordcount %1$s/days %1$s/whole".formatted(root));
                String renamed = "s3a://" + bucket + "/days";
                Commands.run(2, follow.formatted(root, renamed));
                Commands.run(0, "position move " + root + "/position " + renamed);
                assertTrue(Commands.run(0, follow.formatted(root, renamed))
                        .path("nothingNew")
                        .asBoolean());
                assertEquals(
                        List.of("monday\t1", "tuesday\t1"),
                        counts(objects, bucket).stream()
                                .filter(line -> line.contains("day"))
                                .toList());

                objects.put(bucket, "in/a", "wednesday\n");
                Commands.run(0, append);
                List<String> unread = objects.keys(bucket).stream()
                        .filter(key -> key.startsWith("days/part-"))
                        .toList();
                objects.put(bucket, "in/a", "thursday\n");
                Commands.run(0, append);
                unread.forEach(key -> objects.delete(bucket, key));
                String refused =
                        Commands.run(2, follow.formatted(root, renamed)).toString();
                assertTrue(refused.contains("Deleted before any run has read them"), refused);
                assertTrue(refused.contains("files-not-read"), refused);
                String accepting = follow.replace("--append", "--append --accept files-not-read");
                Commands.run(0, accepting.formatted(root, renamed));
                Commands.run(0, follow.formatted(root, renamed));

                objects.put(bucket, "days/stranger", "friday\n");
                refused = Commands.run(2, follow.formatted(root, renamed)).toString();
                assertTrue(refused.contains("files-not-read") && refused.contains("days/stranger"), refused);
                objects.delete(bucket, "days/_SUCCESS");
                Commands.run(0, follow.formatted(root, renamed));
                assertTrue(counts(objects, bucket).contains("friday\t1"));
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
