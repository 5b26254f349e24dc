package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Text;
import io.rondo.base.config.Settings;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.rpc.PeerRole;
import io.rondo.client.Rondo;
import io.rondo.client.Stored;
import io.rondo.client.Workflow;
import io.rondo.client.engine.LocalDirectory;
import io.rondo.command.ExitCode;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.dfs.model.StorePath;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ProcessCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A workflow whose classes neither the command nor the daemons have, from {@code bin/submit} and from Java. */
@Tag("slow")
class WorkflowCommandTest {
    private static final String SOURCE = """
        import io.rondo.api.*;
        import io.rondo.client.*;
        import java.nio.file.*;

        public class Greeting implements Workflow {
            static int calls;

            record Word(String text) {}

            static class Words implements Mapper<Object, Object, String, Word> {
                String name, word;

                public void setup(TaskContext context) throws Exception {
                    name = Files.readString(context.file("name"));
                    word = context.settings().get("word");
                }

                public void map(Object key, Object value, Emitter<String, Word> out) {
                    calls++;
                    out.emit(name, new Word(word));
                }
            }

            public void run(Jobs jobs, Args args) throws Exception {
                jobs.checkOutput(args.get(0));
                var words = jobs.store(plan -> plan.read(Range.of(1, 1)).map(Words.class));
                if (args.get(1).equals("throw")) throw new IllegalStateException("as told");
                jobs.run(plan -> plan.read(words).map(word -> {
                    if (args.get(1).equals("fail")) throw new IllegalStateException("as told");
                    if (args.get(1).equals("wait")) {
                        System.err.println("waiting with " + words.name());
                        Thread.currentThread().join();
                    }
                    return word.text() + " " + calls;
                }).write(Text.table(args.get(0))));
            }
        }
        """;

    @TempDir
    static Path directory;

    @BeforeAll
    static void compile() throws IOException {
        Files.writeString(directory.resolve("name"), "Ann");
        Path source = Files.writeString(directory.resolve("Greeting.java"), SOURCE);
        tool(
                "javac",
                "-proc:none",
                "-cp",
                System.getProperty("java.class.path"),
                "-d",
                directory + "/classes",
                source.toString());
        tool("jar", "cfe", directory + "/greeting.jar", "Greeting", "-C", directory + "/classes", ".");
    }

    private static void tool(String name, String... words) {
        assertEquals(0, ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, words));
    }

    private static List<String> words(String option, String output, String mode) {
        return List.of(
                "--json",
                "-Dword=hello",
                "--accept=define-differs", // the second job reads what the first has counted
                "--files",
                directory + "/name",
                option,
                directory + "/greeting.jar",
                directory + "/" + output,
                mode);
    }

    private static void assertEnds(ExitCode exit, String part, List<String> words) {
        PrintStream before = System.out;
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        System.setOut(new PrintStream(out, true, StandardCharsets.UTF_8));
        try {
            ExitCode found = new SubmitCommand().execute(words.toArray(new String[0]));
            String document = out.toString(StandardCharsets.UTF_8);
            assertEquals(exit, found, document);
            assertTrue(document.lines().count() == 1 && document.contains(part), document);
        } finally {
            System.setOut(before);
        }
    }

    @Test
    void optionsHoldForAllJobsWhichShareTheirClasses() throws IOException {
        Path output = directory.resolve("out");
        String outputs = "\"state\":\"SUCCEEDED\",\"outputs\":[\"" + output.toUri() + "\"],\"jobs\":[{";
        Files.createDirectory(output);
        assertEnds(ExitCode.BAD_USE, "output-exists", words("--quiet", "out", "go"));
        assertEnds(ExitCode.SUCCEEDED, outputs, words("--overwrite", "out", "go"));
        assertEquals("Ann\thello 1\n", Files.readString(output.resolve("part-m-00000")));
    }

    @Test
    void failuresAndMistakesHaveTheExitCodesOfPrograms() {
        assertEnds(ExitCode.FAILED, "Greeting.run(Greeting.java:", words("--quiet", "none", "throw"));
        assertEnds(ExitCode.FAILED, "as told", words("-Drondo.max-attempts=1", "none", "fail"));
        assertEnds(ExitCode.BAD_USE, "stand before the program", words("--quiet", "none", "--overwrite"));
    }

    private static Process startWaiting(String output) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                SubmitCommand.class.getName()));
        command.addAll(words("--quiet", output, "wait"));
        return new ProcessBuilder(command).start();
    }

    private static Path storedBy(Process process) {
        String mark = "waiting with ";
        String line = process.errorReader()
                .lines()
                .filter(text -> text.startsWith(mark))
                .findFirst()
                .orElseThrow();
        Path stored = Path.of(URI.create(line.substring(mark.length())));
        assertTrue(Files.exists(stored));
        return stored;
    }

    @Test
    @Tag("full")
    void whatIsStoredGoesAwayHoweverTheCommandEnds() throws Exception {
        try (Closer closer = new Closer()) {
            Process killed = startWaiting("killed");
            closer.add(killed::destroyForcibly);
            Path abandoned = storedBy(killed);
            killed.destroyForcibly().waitFor();

            Process interrupted = startWaiting("interrupted");
            closer.add(interrupted::destroyForcibly);
            Path stored = storedBy(interrupted);
            assertFalse(Files.exists(abandoned.getParent()));
            LocalDirectory.make().close();
            assertTrue(Files.exists(stored));

            interrupted.toHandle().destroy();
            assertEquals(130, interrupted.waitFor());
            assertTrue(interrupted.inputReader().readLine().contains("INTERRUPTED"));
            assertFalse(Files.exists(stored.getParent()));
            assertEquals(
                    List.of(),
                    Stream.of(directory.toFile().list())
                            .filter(name -> name.contains("interrupted"))
                            .toList());
        }
    }

    @Test
    @Tag("full")
    void aClientOfAClusterSendsClassesAndOutlivesItsMaster() throws Exception {
        Settings settings = Settings.of(Map.of("rondo.session-timeout", "4s"));
        try (ProcessCluster cluster = ProcessCluster.start(
                        new MiniClusterSettings(directory.resolve("cluster"), false, 1, 1, 1, settings));
                RemoteStore remote = RemoteStore.open(PeerRole.CLIENT, cluster.addresses(), settings);
                URLClassLoader classes = new URLClassLoader(
                        new URL[] {directory.resolve("classes").toUri().toURL()})) {
            try (Rondo rondo = Rondo.connect(cluster.addresses())) {
                Workflow greeting = (Workflow)
                        classes.loadClass("Greeting").getConstructor().newInstance();
                rondo.files(directory.resolve("name"))
                        .setting("word", "hello")
                        .runWorkflow(greeting, "rondo:/out", "go");
                assertEquals(List.of(), remote.store().list(StorePath.TEMPORARY_DIRECTORY));

                Stored<Long, String> lines = rondo.store(plan -> plan.read(Text.lines("rondo:/out")));
                cluster.kill("master-0");
                cluster.startMaster(0);
                long[] large = LongStream.range(0, 500_000).toArray();
                assertEquals(
                        List.of("Ann\thello 0 499999"),
                        rondo.collect(plan -> plan.read(lines).map(line -> line + " " + large[large.length - 1])));
                assertEquals(lines.job(), rondo.attach(lines.job().job()).await());
            }
            assertEquals(List.of(), remote.store().list(StorePath.TEMPORARY_DIRECTORY));
        }
    }
}
