package io.rondo.tests.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.minicluster.command.MiniClusterCommand;
import io.rondo.testing.Conditions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs scripts whose commands a minicluster keeps warm, and the same scripts with a JVM for each command. */
@Tag("full")
@EnabledOnOs(OS.LINUX)
class WarmCommandsTest {
    private static final String LAUNCHER = """
            #!/usr/bin/env bash
            . "$SCRIPTS/lib/launch.sh"
            find_java
            client_flags
            if [[ " $* " == *' --json '* ]]; then reserve_standard_output; fi
            may_run_warm=$WARM classpath=$CLASSES
            run "$@"
            """;

    private static final String COMMANDS = """
            fs="$TOP/launch io.rondo.dfs.hadoop.FsCommand" jobs="$TOP/launch io.rondo.cli.JobsCommand"
            submit="$TOP/launch io.rondo.cli.SubmitCommand --cluster mini"
            probe="$submit --explain $TOP/probe io.rondo.tests.processes.CommandProbe"
            cd "$TOP" && rm -rf work && mkdir -p work/below && cd work && printf 'a b\\nb\\n' >in.txt && mkfifo waits
            """;

    @TempDir
    static Path top;

    private static Process cluster;

    private record Row(String name, String script, String expected) {}

    @BeforeAll
    static void startCluster() throws Exception {
        Files.setPosixFilePermissions(
                Files.writeString(top.resolve("launch"), LAUNCHER), PosixFilePermissions.fromString("rwx------"));
        Path probe = top.resolve("probe/io/rondo/tests/processes/CommandProbe.class");
        Files.createDirectories(probe.getParent());
        try (InputStream code = CommandProbe.class.getResourceAsStream("CommandProbe.class")) {
            Files.copy(code, probe);
        }
        cluster = start("home");
    }

    private static Process start(String home) throws IOException {
        List<String> words = ChildJvm.command("-Xmx256m", MiniClusterCommand.class.getName());
        words.addAll(List.of("--metrics-port", "off"));
        ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
        builder.environment().put("RONDO_USER_HOME", top.resolve(home).toString());
        Process process = builder.start();
        assertTrue(process.inputReader(StandardCharsets.UTF_8).lines().anyMatch(line -> line.startsWith("ready ")));
        return process;
    }

    @AfterAll
    static void stopCluster() throws InterruptedException {
        List<ProcessHandle> clients = warmClients(cluster);
        cluster.destroy();
        cluster.waitFor();
        Conditions.until(
                "the warm clients end with their minicluster",
                () -> clients.stream().noneMatch(WarmCommandsTest::runs));
    }

    private static List<ProcessHandle> warmClients(Process minicluster) {
        return minicluster
                .children()
                .filter(child -> wordsOf(child).contains("WarmClient"))
                .toList();
    }

    /** Empty once it has ended, also if nobody has waited for it. */
    private static String wordsOf(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"));
        } catch (IOException gone) {
            return "";
        }
    }

    private static boolean runs(ProcessHandle process) {
        return !wordsOf(process).isEmpty();
    }

    private static String run(boolean warm, String script) throws Exception {
        return run(warm, "home", script);
    }

    private static String run(boolean warm, String home, String script) throws Exception {
        Path said = top.resolve("said");
        // A build in the background ignores SIGINT, and its children would inherit that.
        ProcessBuilder builder = new ProcessBuilder("env", "--default-signal=INT", "bash", "-c", COMMANDS + script)
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectOutput(said.toFile())
                .redirectErrorStream(true);
        builder.environment()
                .putAll(Map.of(
                        "TOP", top.toString(),
                        "SCRIPTS", Path.of("../bin").toRealPath().toString(),
                        "CLASSES", System.getProperty("java.class.path"),
                        "JAVA_HOME", System.getProperty("java.home"),
                        "RONDO_USER_HOME", top.resolve(home).toString(),
                        "WARM", warm ? "1" : ""));
        builder.environment().keySet().removeIf(name -> name.matches(".*JAVA_(TOOL_)?OPT.*"));
        Process process = builder.start();
        boolean ended = process.waitFor(Boolean.getBoolean("rondo.long") ? 10 : 1, TimeUnit.MINUTES);
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        assertTrue(ended, Files.readString(said));
        return Files.readString(said) + "code " + process.exitValue();
    }

    @TestFactory
    Stream<DynamicTest> aCommandMeansWhatItDoesInItsOwnJvm() {
        return Stream.of(
                        new Row(
                                "relative paths",
                                "$fs -put -f in.txt /in; cd below; $fs -get /in copy; cat copy; $probe tell",
                                "work/below/made"),
                        new Row(
                                "a variable and the zone",
                                "COLOUR=red TZ=Asia/Kolkata $probe tell",
                                "red null Asia/Kolkata"),
                        new Row("the umask", "umask 027; $probe tell", "rw-r-----"),
                        new Row("a limit", "ulimit -f 4096; $probe tell", " 8192"),
                        new Row(
                                "standard input",
                                "echo piped | $fs -put -f - /p; { read -r _; $fs -appendToFile - /p; cat; } <in.txt; $fs -cat /p",
                                "piped\nb\ncode 0"),
                        new Row(
                                "input that is closed",
                                "{ $fs -put -f - /p; echo left; cat; } <in.txt",
                                "left\ncode 0"),
                        new Row(
                                "the level of the log",
                                "$jobs -D rondo.log-level=debug show j9-9 2>/dev/null; $jobs show j9-9",
                                "There is no job"),
                        new Row("input that is left", "{ $fs -test -d /; cat; } <in.txt", "a b\nb\ncode 0"),
                        new Row(
                                "another descriptor",
                                "$fs -appendToFile <(echo more) /more; $fs -rm -skipTrash /more",
                                "/more"),
                        new Row(
                                "a closed pipe",
                                "seq 500000 >long; $fs -put -f long /long; $fs -cat /long | head -1; exit ${PIPESTATUS[0]}",
                                "code 1"),
                        new Row(
                                "a copy that is stopped",
                                "mkdir -p many; (cd many; seq 3000 | xargs touch); $fs -put many /many 2>/dev/null &"
                                        + " until $fs -test -e /many; do :; done; kill $! 2>/dev/null; wait $!;"
                                        + " echo left $($fs -ls /many | grep -c COPYING); $fs -rm -r -skipTrash /many",
                                "left 0\n"),
                        new Row("results apart", "$submit --json nothing.jar 2>/dev/null", "\"exitCode\":2"),
                        new Row("an error", "$jobs show j9-9", "code 2"),
                        new Row("System.exit", "$probe exit", "called System.exit"),
                        new Row("Runtime.halt", "$probe halt", "code 9"),
                        new Row(
                                "what an exit does",
                                "$probe hook | grep hook; $probe doom >/dev/null; ls",
                                "the hook runs\nbelow\nwaits"),
                        new Row(
                                "what a command leaves",
                                "for what in property tell zone tell security ask; do $probe $what; done",
                                "security null"),
                        new Row(
                                "Ctrl-C",
                                "set -m; $probe wait & read -r <waits; kill -INT -$!; set +m; wait $!",
                                "code 130"),
                        new Row(
                                "two at once, and kill -9",
                                "$probe wait & read -r <waits; $probe tell; disown; kill -9 $!; tail --pid $(cat pid) -f -s 0.1 /dev/null; true",
                                "told"))
                .map(row -> DynamicTest.dynamicTest(row.name(), () -> {
                    String own = run(false, row.script());
                    assertTrue(own.contains(row.expected()), own);
                    assertEquals(own, run(true, row.script()));
                }));
    }

    @Tag("smoke")
    @Test
    void oneClientRunsCommandAfterCommand() throws Exception {
        List<String> said = run(true, "$probe pid; cd below; $jobs list; $probe pid")
                .lines()
                .filter(line -> line.startsWith("pid "))
                .distinct()
                .toList();
        assertEquals(1, said.size(), said.toString());
        assertTrue(said.getFirst().endsWith("WarmClient"), said.toString());
        assertFalse(run(true, "RONDO_JAVA_OPTS=-Xmx300m $probe pid").contains("WarmClient"));
    }

    @Test
    void manyCommandsLeakNothing() throws Exception {
        int rounds = Boolean.getBoolean("rondo.long") ? 340 : 10;
        String round = "$fs -ls / && $jobs list && $probe pid";
        String look = " >/dev/null; $probe pid | grep -m1 ^pid; $probe count | grep -m1 ^files";
        String first = run(true, "for _ in 1 2 3; do " + round + "; done" + look);
        assertTrue(first.contains("WarmClient"), first);
        assertEquals(first, run(true, "for _ in $(seq " + rounds + "); do " + round + "; done" + look));
    }

    @Test
    void aCommandOutlivesItsMinicluster() throws Exception {
        Process dying = start("other-home");
        try {
            String said = run(
                    true,
                    "other-home",
                    "$probe wait & read -r <waits; kill -9 " + dying.pid()
                            + "; kill $!; wait $!; echo ended $?; $jobs list");
            assertTrue(said.contains("The run was interrupted."), said);
            assertTrue(said.contains("ended 130"), said);
            assertNotEquals("code 0", said.lines().toList().getLast());
        } finally {
            dying.destroyForcibly();
        }
    }
}
