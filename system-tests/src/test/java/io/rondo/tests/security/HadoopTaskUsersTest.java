package io.rondo.tests.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rondo.cli.SubmitCommand;
import io.rondo.client.engine.ReproducibleJar;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Ann runs a Streaming job on a cluster whose jobs have system users of their own, who have no account. */
@Tag("full")
@Tag("own-jvm")
class HadoopTaskUsersTest {
    private static final String REDUCER = """
            import org.apache.hadoop.io.Text;
            import org.apache.hadoop.mapred.*;
            public class Signing extends MapReduceBase implements Reducer<Text, Text, Text, Text> {
                public void reduce(Text key, java.util.Iterator<Text> all, OutputCollector<Text, Text> out, Reporter r)
                        throws java.io.IOException {
                    out.collect(key, new Text(java.nio.file.Files.readString(java.nio.file.Path.of("packed/name"))));
                }
            }
            """;

    private static SecureCluster cluster;
    private static Path files;

    private record Ended(int exit, String printed) {}

    @BeforeAll
    static void start() throws Exception {
        cluster = SecureCluster.small();
        assumeTrue(cluster.isolating, "only the superuser can start such a worker");
        cluster.addPerson("ann");
        files = Files.createDirectory(cluster.directory.resolve("ann"));
        Files.writeString(files.resolve("map.sh"), "#!/bin/sh\necho \"$(cat) by $(cat packed/name) as $(id -u)\"\n");
        ReproducibleJar.write("name", "Ann".getBytes(StandardCharsets.UTF_8), files.resolve("name.zip"));
        String source =
                Files.writeString(files.resolve("Signing.java"), REDUCER).toString();
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source));
        ReproducibleJar.write(
                "Signing.class", Files.readAllBytes(files.resolve("Signing.class")), files.resolve("library.jar"));
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private static Ended stream(String output) throws Exception {
        List<String> words = new ArrayList<>(List.of(
                "--cluster=" + cluster.daemons.addresses(),
                "-Drondo.secrets=" + cluster.bundle("ann"),
                Path.of(Class.forName("org.apache.hadoop.streaming.StreamJob")
                                .getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toURI())
                        .toString()));
        words.addAll(List.of("-files", files.resolve("map.sh").toString()));
        words.addAll(List.of("-archives", files.resolve("name.zip") + "#packed"));
        words.addAll(List.of("-libjars", files.resolve("library.jar").toString()));
        words.addAll(List.of("-D", "mapreduce.job.maps=1", "-mapper", "map.sh", "-reducer", "Signing"));
        words.addAll(List.of("-input", "/ann/diary", "-output", output));
        Process process = cluster.startElsewhere(SubmitCommand.class, words);
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Ended(process.waitFor(), printed);
    }

    @Test
    void tasksGetTheirFilesArchivesAndLibrariesAndTheOutputIsTheSubmitters() throws Exception {
        Ended ended = stream("/ann/out");

        assertEquals(0, ended.exit(), ended.printed());
        String output = new String(cluster.store("ann").readAll("/ann/out/part-00000"), StandardCharsets.UTF_8);
        assertTrue(output.matches("dear diary of ann by Ann as 87001\\d\tAnn\n"), output);
        assertEquals("ann", cluster.store("ann").list("/ann/out").get(0).owner());
    }

    /** The job could write there, but its files would be those of the next job with its user id. */
    @Test
    void aLocalOutputIsRefused() throws Exception {
        Path open = Files.createDirectory(cluster.directory.resolve("open"));
        Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rwxrwxrwx"));

        Ended ended = stream("file:" + open.resolve("out"));

        assertNotEquals(0, ended.exit(), ended.printed());
        assertTrue(ended.printed().contains("Write to rondo: or hdfs:"), ended.printed());
        try (Stream<Path> left = Files.list(open)) {
            assertEquals(List.of(), left.toList());
        }
    }
}
