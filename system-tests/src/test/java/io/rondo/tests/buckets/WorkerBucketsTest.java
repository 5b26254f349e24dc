package io.rondo.tests.buckets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.authority.Authority;
import io.rondo.authority.Holder;
import io.rondo.base.config.Settings;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.security.PrivateFiles;
import io.rondo.minicluster.Machines;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ProcessCluster;
import io.rondo.testing.s3.FaultyProxy;
import io.rondo.testing.s3.ObjectServer;
import io.rondo.testing.s3.Request;
import io.rondo.tests.faults.machines.QuickStarting;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster with certificates. The worker's own settings for AWS would open every bucket, through a proxy that tells. */
@Tag("full")
@Timeout(180)
class WorkerBucketsTest {
    private static final Closer CLOSER = new Closer();

    @TempDir
    static Path directory;

    private static ObjectServer server;
    private static FaultyProxy workersOwn;
    private static ProcessCluster cluster;
    private static String allowed;
    private static String unnamed;
    private static String open;
    private static FaultyProxy ofOpen;

    @BeforeAll
    static void start() throws Exception {
        server = CLOSER.add(new ObjectServer(ObjectServer.Kind.MINIO));
        CLOSER.add(server.useInThisJvm());
        workersOwn = CLOSER.add(new FaultyProxy(server));
        allowed = server.newBucket();
        unnamed = server.newBucket();
        server.put(allowed, "in", "one two two\n");
        server.put(unnamed, "in", "three\n");
        open = server.newBucket();
        server.put(open, "in", "four\n");
        ofOpen = CLOSER.add(new FaultyProxy(server));
        ofOpen.on(request -> true).dropHeaders("x-amz-request-payer");
        Path key = directory.resolve("key");
        PrivateFiles.write(
                key,
                "[default]\naws_access_key_id = " + ObjectServer.ACCESS_KEY + "\naws_secret_access_key = "
                        + ObjectServer.SECRET_KEY + "\n");
        Path buckets = Files.writeString(
                directory.resolve("buckets"),
                "[" + allowed + "]\nendpoint = " + server.endpoint() + "\nregion = " + ObjectServer.REGION
                        + "\ncredentials = file " + key + "\nusers = ann, carl\n[" + open + "]\nendpoint = "
                        + ofOpen.endpoint() + "\nregion = " + ObjectServer.REGION
                        + "\ncredentials = none\nrequest_payer = requester\nusers = *\n");
        Settings settings = Settings.of(Map.of(
                "rondo.buckets", buckets.toString(),
                "rondo.session-timeout", "20s",
                "rondo.worker-timeout", "60s",
                "rondo.drain-timeout", "0s"));
        cluster = CLOSER.add(ProcessCluster.startWithCertificates(
                new MiniClusterSettings(directory.resolve("cluster"), false, 1, 1, 1, settings),
                new QuickStarting(new WithOwnKey())));
        try (Authority authority = Authority.open(cluster.authority())) {
            authority.renew(Holder.person("ann"), Authority.DEFAULT_LIFETIME);
            authority.renew(Holder.person("bob"), Authority.DEFAULT_LIFETIME);
        }
    }

    private static final class WithOwnKey implements Machines {
        @Override
        public String address(String daemon) {
            return "127.0.0.1";
        }

        @Override
        public List<String> command(String daemon, List<String> words) {
            List<String> all = new ArrayList<>(List.of("env"));
            workersOwn.environment().forEach((name, value) -> all.add(name + "=" + value));
            all.addAll(words);
            return all;
        }
    }

    @AfterAll
    static void stop() {
        CLOSER.close();
    }

    @AfterEach
    void workersOwnKeyIsUnusedAndNoKeyIsLogged() throws Exception {
        assertEquals(List.of(), workersOwn.requests());
        try (Stream<Path> files = Files.walk(directory.resolve("cluster/logs"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertFalse(
                        Files.readString(file, StandardCharsets.ISO_8859_1).contains(ObjectServer.SECRET_KEY),
                        file.toString());
            }
        }
    }

    private static Printed submit(String user, String input, String output) throws Exception {
        return submit(user, directory.resolve("Copy.java"), input, output);
    }

    private static Printed submit(String user, Path program, String input, String output) throws Exception {
        return Printed.by(
                "Submit",
                "--cluster",
                cluster.addresses(),
                "-Drondo.secrets=" + Authority.bundle(cluster.authority(), user),
                program.toString(),
                input,
                output);
    }

    private static String local(String name) {
        return directory.resolve(name).toUri().toString();
    }

    @BeforeAll
    static void writeProgram() throws Exception {
        Files.writeString(directory.resolve("Copy.java"), """
                import io.rondo.api.*;
                public class Copy implements Program {
                    static class Lines implements Mapper<Long, String, String, String> {
                        public void map(Long at, String line, Emitter<String, String> out) throws Exception {
                            out.emit(line, "variable " + System.getenv("AWS_ACCESS_KEY_ID"));
                        }
                    }
                    public void define(Plan plan, Args args) {
                        plan.read(Text.lines(args.get(0)))
                                .map(new Lines(), String.class, String.class)
                                .write(Text.table(args.get(1)));
                    }
                }
                """);
    }

    @Test
    void tasksAndTheCommitUseTheOwnersGrant() throws Exception {
        submit("ann", "s3a://" + allowed + "/in", "s3://" + allowed + "/out").is(0);
        assertTrue(server.keys(allowed).contains("out/_SUCCESS"));
        assertEquals(
                "one two two\tvariable null\n",
                Printed.by("Fs", "-cat", "s3://" + allowed + "/out/part-*").is(0));
        assertEquals(List.of(), server.pendingUploads(allowed));
    }

    @Test
    void aBucketLeavesTheProcessWarm() throws Exception {
        Path source = Files.writeString(directory.resolve("Pid.java"), """
                import io.rondo.api.*;
                public class Pid implements Program {
                    public void define(Plan plan, Args args) {
                        plan.read(Text.lines(args.get(0)))
                                .map(line -> ProcessHandle.current().pid())
                                .write(Text.table(args.get(1)));
                    }
                }
                """);
        List<String> processes = new ArrayList<>();
        for (String output : List.of("s3://" + allowed + "/first", "s3://" + allowed + "/second")) {
            submit("ann", source, "s3://" + allowed + "/in", output).is(0);
            processes.add(Printed.by("Fs", "-cat", output + "/part-*").is(0));
        }

        assertEquals(
                processes.get(0), processes.get(1), Files.readString(directory.resolve("cluster/logs/worker-0.log")));
    }

    @Test
    void tasksFollowTheOptionsOfAGrantWithoutAKey() throws Exception {
        submit("bob", "s3://" + open + "/in", local("open")).is(0);
        assertFalse(ofOpen.requests().isEmpty());
        for (Request request : ofOpen.requests()) {
            assertEquals(null, request.header("Authorization"));
            assertEquals("requester", request.header("x-amz-request-payer"));
        }
    }

    @Test
    void theWorkerReservesNothingForAnotherUser() throws Exception {
        Path input = Files.writeString(directory.resolve("text"), "text\n");
        List<String> before = server.keys(allowed);
        submit("bob", input.toUri().toString(), "s3://" + allowed + "/bob").is(2, "The jobs of bob may not use");
        assertEquals(before, server.keys(allowed));
    }

    @Test
    void anotherUserIsRefused() throws Exception {
        submit("bob", "s3://" + allowed + "/in", local("bob"))
                .is(2, "The jobs of bob may not use the bucket " + allowed, "name the user");
    }

    @Test
    void anotherBucketIsRefused() throws Exception {
        submit("ann", "s3://" + unnamed + "/in", local("unnamed"))
                .is(2, "may not use the bucket " + unnamed, "name the bucket");
    }
}
