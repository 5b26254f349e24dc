package io.rondo.tests.buckets;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rondo.testing.s3.Endpoint;
import io.rondo.testing.s3.ObjectServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Paths in buckets for the shell, for {@code show}, and for a job's code and side files. */
@Tag("full")
class BucketCommandsTest {
    private static ObjectServer server;
    private static Endpoint.Restore settings;

    @TempDir
    Path directory;

    private final String bucket = server.newBucket();
    private final String root = "s3://" + bucket;

    @BeforeAll
    static void start() throws IOException {
        server = new ObjectServer(ObjectServer.Kind.MINIO);
        settings = server.useInThisJvm();
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            settings.close();
            server.close();
        }
    }

    private static Printed fs(String... words) throws Exception {
        return Printed.by("Fs", words);
    }

    @Test
    void filesGoInAndComeBackUnderTheirNames() throws Exception {
        Path tree = Files.createDirectories(directory.resolve("tree/deep")).getParent();
        byte[] large = new byte[17 << 20];
        new Random(1).nextBytes(large);
        Files.write(tree.resolve("deep/large"), large);
        Files.writeString(tree.resolve("a b+100%25.txt"), "one\n");
        Files.writeString(tree.resolve("empty"), "");

        fs("-put", tree.toString(), root + "/new/").is(0);
        assertEquals(List.of("new/tree/a b+100%25.txt", "new/tree/deep/large", "new/tree/empty"), server.keys(bucket));
        assertFalse(fs("-ls", "-R", root)
                .is(0, root + "/new/tree/deep/large")
                .matches("(?s).* 19\\d\\d-\\S+ \\S+ \\S+large.*"));
        fs("-du", "-s", root + "/new").is(0, (large.length + 4) + " ");
        assertEquals("one\n", fs("-cat", "s3a://" + bucket + "/new/*/*.txt").is(0));
        fs("-get", root + "/new/tree", directory.resolve("back").toString()).is(0);
        assertArrayEquals(large, Files.readAllBytes(directory.resolve("back/deep/large")));
        assertEquals("one\n", Files.readString(directory.resolve("back/a b+100%25.txt")));
        assertEquals(List.of(), server.pendingUploads(bucket));
    }

    @Test
    void aFileIsReplacedOnlyOnRequestAndOnlyByAWholeOne() throws Exception {
        server.put(bucket, "kept", "old");
        Path local = Files.writeString(directory.resolve("new"), "new");
        fs("-put", local.toString(), root + "/kept").is(1, "File exists");

        Path checksum = Files.writeString(directory.resolve(".new.crc"), "crc\0\0\0\2\0wrng");
        fs("-put", "-f", local.toString(), root + "/kept").is(1, "Checksum error");
        assertEquals("old", server.text(bucket, "kept"));
        assertEquals(List.of(), server.pendingUploads(bucket));

        Files.delete(checksum);
        fs("-put", "-f", local.toString(), root + "/kept").is(0);
        fs("-cp", root + "/kept", root + "/other/12:00").is(0);
        assertEquals("new", fs("-tail", root + "/other/12:00").is(0));
        assertEquals(List.of("kept", "other/12:00"), server.keys(bucket));
    }

    @Test
    void removingTakesWhatIsNamedAndNoNeighbour() throws Exception {
        for (String key : List.of("logs/a", "logs/deep/b", "logs/marked/", "logs2/a", "logs.txt", "x.tmp")) {
            server.put(bucket, key, "");
        }
        fs("-rm", root + "/logs").is(1, "Is a directory");
        fs("-rm", "-r", root).is(1, "whole bucket");
        fs("-rm", "-r", root + "/logs", root + "/*.tmp").is(0);
        assertEquals(List.of("logs.txt", "logs2/a"), server.keys(bucket));
    }

    @Test
    void whatABucketCannotDoIsRefused() throws Exception {
        server.put(bucket, "a", "text");
        fs("-mv", root + "/a", root + "/b").is(2, "cannot rename");
        fs("-mkdir", root + "/b").is(2, "while there are files in it");
        fs("-chmod", "600", root + "/a").is(2, "-chmod does not work with buckets");
        fs("-cp", "-d", root + "/a", root + "/b").is(2, "Leave out -d");
        fs("-cp", "-p", root + "/a", root + "/b").is(2, "no owners");
        fs("-cat", root + "/b").is(1, "No such file");
        fs("-ls", "s3://missing/a").is(1, "there is no bucket missing");
        assertFalse(fs("-ls", "s3://id:swordfish@" + bucket)
                .is(2, "s3://BUCKET/PATH")
                .contains("swordfish"));
        assertEquals(List.of("a"), server.keys(bucket));
    }

    @Test
    void showReadsABucket() throws Exception {
        server.put(bucket, "t/a.csv", "name,age\nAnn,31\n");
        Printed.by("Show", root + "/t/*.csv").is(0, "Ann", "record");
    }

    @Test
    void programLibraryAndSideFileComeFromABucket() throws Exception {
        server.put(bucket, "code/Greet.java", """
                import io.rondo.api.*;
                public class Greet implements Program {
                    static class Words implements Mapper<Long, String, String, String> {
                        String greeting;
                        public void setup(TaskContext task) throws Exception {
                            greeting = java.nio.file.Files.readString(task.file("greeting"))
                                    + new String(Greet.class.getResourceAsStream("/mark").readAllBytes());
                        }
                        public void map(Long at, String line, Emitter<String, String> out) throws Exception {
                            out.emit(greeting, line);
                        }
                    }
                    public void define(Plan plan, Args args) {
                        plan.read(Text.lines(args.get(0)))
                                .map(new Words(), String.class, String.class)
                                .write(Text.table(args.get(1)));
                    }
                }
                """);
        ByteArrayOutputStream jar = new ByteArrayOutputStream();
        try (JarOutputStream out = new JarOutputStream(jar)) {
            out.putNextEntry(new JarEntry("mark"));
            out.write('!');
        }
        server.put(bucket, "code/lib.jar", jar.toByteArray());
        server.put(bucket, "greeting", "Hello");
        server.put(bucket, "in", "Ann\n");
        Path out = directory.resolve("out");
        String program = root + "/code/Greet.java";

        Printed.by("Submit", "--files", root + "/none", program).is(2, root + "/none does not exist");
        Printed.by("Submit", "--libjars", root + "/code", program).is(2, "is a directory");
        Printed.by(
                        "Submit",
                        "--libjars",
                        root + "/code/lib.jar",
                        "--files",
                        "s3a://" + bucket + "/greeting",
                        program,
                        root + "/in",
                        out.toString())
                .is(0);
        assertEquals("Hello!\tAnn\n", fs("-cat", out.toUri() + "/part-*").is(0));
    }
}
