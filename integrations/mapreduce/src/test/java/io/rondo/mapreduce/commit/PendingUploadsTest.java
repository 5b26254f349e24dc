package io.rondo.mapreduce.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.dfs.hadoop.JobFileSystems;
import io.rondo.engine.data.storage.BucketLayout;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.testing.s3.Endpoint;
import io.rondo.testing.s3.FaultyProxy;
import io.rondo.testing.s3.ObjectServer;
import io.rondo.testing.s3.Reply;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class PendingUploadsTest {
    @TempDir
    java.nio.file.Path directory;

    @Test
    void onlyChosenAttemptsAppearAndLateCallsLeaveTheNextJobAlone() throws Exception {
        try (ObjectServer server = new ObjectServer(ObjectServer.Kind.MINIO)) {
            Endpoint.Restore settings = server.useInThisJvm();
            try (settings) {
                commitTwice(server, server.newBucket());
                loseUploadOverOldObject(server.newBucket());
                cleanWithoutReservation(server, server.newBucket());
            }
        }
    }

    private void cleanWithoutReservation(ObjectServer server, String bucket) throws Exception {
        StruckJob job = new StruckJob(directory, new Path("s3a://" + bucket + "/out"), conf -> {});
        job.step().reserve();
        job.attempt(0, 0);
        assertEquals(2, server.pendingUploads(bucket).size());
        server.delete(bucket, "out/" + BucketLayout.RESERVATION);
        job.step().clean(Optional.empty());

        assertEquals(List.of(), server.pendingUploads(bucket));
        assertEquals(List.of(), server.keys(bucket));
    }

    @Test
    void aChangeThatIsAnsweredWithAnEmpty200IsNotTakenForDone() throws Exception {
        try (ObjectServer server = new ObjectServer(ObjectServer.Kind.MINIO);
                FaultyProxy proxy = new FaultyProxy(server)) {
            Endpoint.Restore settings = proxy.useInThisJvm();
            try (settings) {
                int change = 1;
                while (commitDespite(change, server, proxy)) {
                    change++;
                }
                assertTrue(change > 5, "only " + change + " changes");
            }
        }
    }

    /** Returns false if the commit has fewer changes. */
    private boolean commitDespite(int change, ObjectServer server, FaultyProxy proxy) throws Exception {
        String bucket = server.newBucket("-relayed"); // Hadoop caches file systems by the name
        StruckJob job = new StruckJob(directory, new Path("s3a://" + bucket + "/out"), conf -> {});
        proxy.reset();
        FaultyProxy.Rule rule = proxy.on(request -> request.operation().matches("(Put|Complete|Abort|Delete).*"))
                .nth(change)
                .answer(Reply.xml(200, ""));
        CommitEvidenceTest.repeatedIfItFails(() -> {
            job.step().reserve();
            return null;
        });
        AtomicInteger attempts = new AtomicInteger();
        String written = CommitEvidenceTest.repeatedIfItFails(() -> job.attempt(0, attempts.getAndIncrement()));
        int chosen = attempts.get() - 1;
        CommitEvidenceTest.repeatedIfItFails(() -> job.attempt(0, attempts.getAndIncrement()));
        String receipt = CommitEvidenceTest.repeatedIfItFails(() -> job.step().prepare(List.of(written)));
        CommitEvidenceTest.repeatedIfItFails(() -> {
            job.step().publish(receipt);
            return null;
        });
        CommitEvidenceTest.repeatedIfItFails(() -> {
            job.step().clean(Optional.of(receipt));
            return null;
        });

        String when = "change " + change;
        assertEquals(List.of("out/_SUCCESS", "out/part-0", "out/sub/0-" + chosen), server.keys(bucket), when);
        assertEquals("attempt " + chosen, server.text(bucket, "out/part-0"), when);
        assertEquals(List.of(), server.pendingUploads(bucket), when);
        return rule.hits() > 0;
    }

    private void loseUploadOverOldObject(String name) throws Exception {
        String output = "s3a://" + name + "/out";
        StruckJob job = new StruckJob(
                directory,
                new Path(output),
                conf -> conf.set(MRJobConfig.OUTPUT_FORMAT_CLASS_ATTR, CommittersTest.Adding.class.getName()));
        BucketStorage bucket = JobFileSystems.bucket(output, job.staged.conf());
        String inside = BucketLayout.prefix(bucket, output);
        job.step().reserve();
        bucket.put(inside + "part-0", "attempt 9".getBytes(StandardCharsets.UTF_8));
        String receipt = job.step().prepare(List.of(job.attempt(0, 0)));
        for (BucketStorage.Upload upload : bucket.uploadsIn(inside)) {
            if (upload.uri().endsWith("part-0")) {
                bucket.abort(upload);
            }
        }
        assertThrows(FileNotFoundException.class, () -> job.step().publish(receipt));
        assertEquals(Optional.empty(), bucket.stat(inside + BucketLayout.SUCCESS));
    }

    private void commitTwice(ObjectServer server, String bucket) throws Exception {
        Path output = new Path("s3a://" + bucket + "/a b/out");
        StruckJob killed = new StruckJob(directory, output, conf -> {});
        StruckJob job = new StruckJob(directory, output, conf -> {});
        StruckJob rival = new StruckJob(directory, output, conf -> {});
        killed.step().reserve();
        killed.step().prepare(List.of(killed.attempt(0, 7)));
        assertTrue(assertThrows(ConnectorRefusal.class, rival.step()::reserve)
                .getMessage()
                .contains("being written"));
        rival.step().clean(Optional.empty());
        killed.step().clean(Optional.empty());
        assertEquals(List.of(), server.keys(bucket));
        assertEquals(List.of(), server.pendingUploads(bucket));

        job.step().reserve();
        job.step().reserve();
        job.attempt(0, 0);
        List<String> written = List.of(job.attempt(0, 1));
        job.attempt(0, 2);
        job.step().prepare(written);
        String receipt = job.step().prepare(written);
        killed.step().clean(Optional.empty());
        assertThrows(IOException.class, () -> killed.attempt(0, 8));
        assertTrue(server.keys(bucket).stream().allMatch(key -> key.startsWith("a b/out/_rondo/")));
        job.step().publish(receipt);
        job.step().publish(receipt);
        job.step().clean(Optional.of(receipt));
        assertThrows(IOException.class, () -> job.attempt(0, 3));
        assertEquals(List.of("a b/out/_SUCCESS", "a b/out/part-0", "a b/out/sub/0-1"), server.keys(bucket));
        assertEquals("attempt 1", server.text(bucket, "a b/out/part-0"));
        assertEquals(List.of(), server.pendingUploads(bucket));
    }
}
