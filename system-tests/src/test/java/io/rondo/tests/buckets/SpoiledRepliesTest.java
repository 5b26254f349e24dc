package io.rondo.tests.buckets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.base.lifecycle.Closer;
import io.rondo.testing.s3.FaultyProxy;
import io.rondo.testing.s3.ObjectServer;
import io.rondo.testing.s3.Reply;
import io.rondo.testing.s3.Request;
import io.rondo.tests.commands.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Spoils the requests of {@code bin/submit} in front of MinIO: first all in one run, and then each in a run of its own.
 * A fault that passes must not even fail the job: the exit code is 0, the output is the whole new one, and nothing else
 * is left. An error that lasts fails the job, and leaves the whole old output.
 *
 * <p>{@code -Drondo.spoiled=N} limits the runs of either sort for each kind of commit. The seed chooses them.
 */
@Tag("full")
@Timeout(3600)
class SpoiledRepliesTest {
    private static final long SEED = Long.getLong("rondo.seed", 1);
    private static final int RUNS = Integer.getInteger("rondo.spoiled", 1);
    private static final Closer CLOSER = new Closer();

    private static ObjectServer server;
    private static FaultyProxy proxy;
    private static Path jar;

    /** Each starts from an output with the lines a0 and b0, and reads b1 and c1. */
    private enum Commit {
        OVERWRITE("--overwrite", "b1", "c1"),
        APPEND("--append", "a0", "b0", "b1", "c1"),
        PARTITIONS("--overwrite-partitions", "a0", "b1", "c1"),
        POSITION("--append --incremental ROOT/position", "a0", "b0", "b1", "c1");

        private final String options;
        private final String result;

        Commit(String options, String... result) {
            this.options = options;
            this.result = String.join(" ", result);
        }
    }

    private enum Fault {
        EMPTY_200,
        CUT_BODY,
        ERROR_WITHIN_200,
        LOST_REPLY;

        /** Only the replies to GET and POST have a body. */
        boolean affects(Request request) {
            return this != CUT_BODY
                    || request.method().equals("GET")
                    || request.method().equals("POST");
        }

        void applyTo(FaultyProxy.Rule rule) {
            switch (this) {
                case EMPTY_200 -> rule.empty200();
                case CUT_BODY -> rule.cutBodyInHalf();
                case ERROR_WITHIN_200 -> rule.errorWithin200();
                case LOST_REPLY -> rule.loseReply();
            }
        }
    }

    private interface Spoiled {
        FaultyProxy.Rule requests();

        Fault fault();
    }

    /** Requests are counted among those of their kind, since some are sent side by side. */
    private record OneRequest(String kind, int number, Fault fault) implements Spoiled {
        @Override
        public FaultyProxy.Rule requests() {
            return proxy.on(request -> kindOf(request).equals(kind)).nth(number);
        }
    }

    /** Every other request of each kind, so that each first try is spoiled and its repetition is not. */
    private record AllRequests(Fault fault) implements Spoiled {
        @Override
        public FaultyProxy.Rule requests() {
            Map<String, Integer> seen = new HashMap<>();
            return proxy.on(request ->
                    seen.merge(request.operation() + request.key() + request.query(), 1, Integer::sum) % 2 == 1);
        }
    }

    public static final class ByLetter implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0) + "/in"))
                    .write(Text.values(args.get(0) + "/out"), "letter", line -> line.substring(0, 1));
        }
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        jar = directory.resolve("empty.jar");
        new JarOutputStream(Files.newOutputStream(jar), new Manifest()).close();
        server = CLOSER.add(new ObjectServer(ObjectServer.Kind.MINIO));
        proxy = CLOSER.add(new FaultyProxy(server));
        CLOSER.add(proxy.useInThisJvm());
    }

    @AfterAll
    static void stop() {
        CLOSER.close();
    }

    @Test
    void anOverwrite() throws Exception {
        outlastsEachSpoiledReply(Commit.OVERWRITE);
    }

    @Test
    void anAppend() throws Exception {
        outlastsEachSpoiledReply(Commit.APPEND);
    }

    @Test
    void aReplacementOfPartitions() throws Exception {
        outlastsEachSpoiledReply(Commit.PARTITIONS);
    }

    @Test
    void anAppendWithAPosition() throws Exception {
        outlastsEachSpoiledReply(Commit.POSITION);
    }

    /** The tasks upload their files, so this is before the decision. */
    @Test
    void aLastingErrorLeavesTheWholeOldOutputAndTheExitCodeSaysSo() throws Exception {
        for (Commit commit : Commit.values()) {
            String bucket = withOldOutput(commit);
            List<String> keys = server.keys(bucket);
            proxy.on(request -> request.operation().equals("UploadPart")
                            && request.key().contains("=c/"))
                    .answer(Reply.error(403, "AccessDenied"));

            Commands.run(1, line(commit, bucket));

            proxy.heal();
            assertEquals("a0 b0", lines(BucketJobs.read("s3://" + bucket + "/out")), commit.name());
            assertEquals(keys, server.keys(bucket), commit.name());
            assertEquals(List.of(), server.pendingUploads(bucket), commit.name());
        }
    }

    /** Returns a new bucket, in which the next input waits. */
    private static String withOldOutput(Commit commit) throws Exception {
        proxy.reset();
        String bucket = server.newBucket();
        server.put(bucket, "in/0", "a0\nb0\n");
        submit(commit, bucket);
        if (commit != Commit.POSITION) {
            server.delete(bucket, "in/0");
        }
        server.put(bucket, "in/1", "b1\nc1\n");
        return bucket;
    }

    private static void outlastsEachSpoiledReply(Commit commit) throws Exception {
        String bucket = withOldOutput(commit);
        Map<String, byte[]> before = new HashMap<>();
        server.keys(bucket).forEach(key -> before.put(key, server.get(bucket, key)));

        proxy.reset();
        submit(commit, bucket);
        List<Spoiled> single = eachFaultOf(proxy.requests());
        String expected = state(commit, bucket);
        assertTrue(expected.startsWith("read " + commit.result + ", stored " + commit.result + ","), expected);

        List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
        Collections.rotate(faults, (int) SEED + commit.ordinal());
        Collections.shuffle(single, new Random(SEED));
        List<Spoiled> chosen = Stream.concat(
                        faults.stream().map(AllRequests::new).limit(RUNS),
                        single.stream().limit(RUNS))
                .toList();
        for (Spoiled spoiled : chosen) {
            restore(bucket, before);
            proxy.reset();
            FaultyProxy.Rule rule = spoiled.requests();
            spoiled.fault().applyTo(rule);
            try {
                submit(commit, bucket);
                assertTrue(rule.hits() > 0, "nothing was spoiled");
                assertEquals(expected, state(commit, bucket));
            } catch (AssertionError e) {
                throw new AssertionError(spoiled + ", with -Drondo.seed=" + SEED + ": " + e.getMessage(), e);
            }
        }
        System.out.println(commit + ": the whole new output in " + chosen.size() + " runs, of "
                + (faults.size() + single.size()) + " possible ones");
    }

    private static List<Spoiled> eachFaultOf(List<Request> requests) {
        List<Spoiled> all = new ArrayList<>();
        Map<String, Integer> seen = new HashMap<>();
        for (Request request : requests.stream()
                .sorted(Comparator.comparing(SpoiledRepliesTest::kindOf))
                .toList()) {
            int number = seen.merge(kindOf(request), 1, Integer::sum);
            for (Fault fault : Fault.values()) {
                if (fault.affects(request)) {
                    all.add(new OneRequest(kindOf(request), number, fault));
                }
            }
        }
        return all;
    }

    /** The operation and its key or prefix, without what differs between runs. */
    private static String kindOf(Request request) {
        return request.operation() + " "
                + withoutIds(request.key() + request.query().getOrDefault("prefix", ""));
    }

    private static String withoutIds(String key) {
        return key.replaceAll("[0-9a-f-]{36,}", "ID");
    }

    /** Requires the exit code 0, and returns whether there was anything to read. */
    private static boolean submit(Commit commit, String bucket) throws Exception {
        return !Commands.run(0, line(commit, bucket)).path("nothingNew").asBoolean();
    }

    private static String line(Commit commit, String bucket) {
        String line = "submit --quiet " + commit.options + " " + jar + " " + ByLetter.class.getName() + " ROOT";
        return line.replace("ROOT", "s3://" + bucket);
    }

    /** What Rondo reads, what a reader that only lists finds, and all else that is in the bucket. */
    private static String state(Commit commit, String bucket) throws Exception {
        proxy.heal();
        List<String> keys = server.keys(bucket);
        List<String> stored = keys.stream()
                .filter(key -> key.matches("out/.*/part-.*"))
                .map(key -> server.text(bucket, key))
                .toList();
        return "read " + lines(BucketJobs.read("s3://" + bucket + "/out"))
                + ", stored " + lines(stored)
                + ", keys "
                + keys.stream().map(SpoiledRepliesTest::withoutIds).sorted().toList()
                + ", uploads " + server.pendingUploads(bucket)
                + (commit == Commit.POSITION && submit(commit, bucket) ? ", and the input is read again" : "");
    }

    private static String lines(List<String> files) {
        return String.join(" ", String.join("", files).lines().sorted().toList());
    }

    private static void restore(String bucket, Map<String, byte[]> objects) {
        server.keys(bucket).stream()
                .filter(key -> !objects.containsKey(key))
                .forEach(key -> server.delete(bucket, key));
        objects.forEach((key, content) -> server.put(bucket, key, content));
    }
}
