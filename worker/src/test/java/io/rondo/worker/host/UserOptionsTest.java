package io.rondo.worker.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.config.JavaOptions;
import io.rondo.jobmaster.client.protocol.TaskMemory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts JVMs as the scripts and as a worker do, and asks them which values are in force. */
@Tag("full")
class UserOptionsTest {
    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    @TempDir
    Path directory;

    private void assertPrints(String expected, Map<String, String> variables, List<String> command) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().putAll(variables);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), () -> variables + ": " + output);
        assertTrue(output.replaceAll(" +", " ").contains(expected), () -> variables + " " + command);
    }

    private void assertOfScript(String expected, String flags, Map<String, String> variables) throws Exception {
        String script = ". \"$0\"; java=$1 classpath=. archive=absent.aot; " + flags
                + "; run -XX:+PrintFlagsFinal -XshowSettings:properties -version";
        assertPrints(
                expected,
                variables,
                List.of(
                        "bash",
                        "-c",
                        script,
                        Path.of("../bin/lib/launch.sh").toAbsolutePath().toString(),
                        JAVA));
    }

    private void assertOfTask(String expected, Map<String, String> variables, String ofJob) throws Exception {
        UserOptions user = new UserOptions(variables, true, JavaOptions.split(ofJob));
        List<String> command = new ArrayList<>(List.of(JAVA));
        command.addAll(new TaskJvm(new TaskMemory.ProcessSize(user.taskHeap(256 << 20), 0, 1), user, false)
                .options(ClassArchive.flags("absent.aot")));
        command.addAll(List.of("-XX:+PrintFlagsFinal", "-XshowSettings:properties", "-version"));
        assertPrints(expected, variables, command);
    }

    private void assertOfScripts(String expected, String options) throws Exception {
        for (String variable : List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "RONDO_JAVA_OPTS", "_JAVA_OPTIONS")) {
            assertOfScript(expected, "engine_flags 256", Map.of(variable, options));
        }
        assertOfScript(expected, "client_flags", Map.of("JAVA_TOOL_OPTIONS", options));
    }

    @ParameterizedTest
    @CsvSource({
        "-XX:+UseG1GC, UseG1GC = true",
        "-Xms600m, InitialHeapSize = 629145600",
        "-Xmn600m, MaxNewSize = 629145600",
        "-XX:TLABSize=1m, TLABSize = 1048576",
        "-XX:-UseCondCardMark, UseCondCardMark = false",
        "-Dio.netty.jfr.enabled=true, jfr.enabled = true",
        "-Xlog:gc, [gc] Using",
        "-Xshare:on, sharing)"
    })
    void anOptionWinsWhereverItIsGiven(String options, String expected) throws Exception {
        assertOfScripts(expected, options);
        for (String variable :
                List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "RONDO_CHILD_JAVA_OPTS", "_JAVA_OPTIONS")) {
            assertOfTask(expected, Map.of(variable, options), "");
        }
        assertOfTask(expected, Map.of(), options);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Xmx64m", "-XX:MaxHeapSize=65536k", "-XX:MaxRAM=128m -XX:MaxRAMPercentage=50"})
    void aLimitOfTheHeapWins(String options) throws Exception {
        String expected = " MaxHeapSize = 67108864";
        assertOfScripts(expected, options);
        assertOfTask(expected, Map.of("RONDO_CHILD_JAVA_OPTS", options), "");
    }

    @Test
    void aTaskProcessStartsWithHalfItsHeapUnlessThatIsLimited() throws Exception {
        assertOfTask("MinHeapSize = 134217728", Map.of(), "");
        assertOfTask(" MaxHeapSize = 67108864", Map.of("_JAVA_OPTIONS", "-Xmx64m"), "");
    }

    @Test
    void aModuleOptionOfTwoWordsStaysWhole() throws Exception {
        assertOfScript(
                "UseSerialGC = true",
                "client_flags; flags+=(--add-exports=java.base/sun.nio.ch=ALL-UNNAMED)",
                Map.of("JDK_JAVA_OPTIONS", "--add-exports java.base/sun.nio.ch=ALL-UNNAMED"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-verbose:gc", "-Xlog:gc", "-Xlog:gc::tags"})
    void aLogForAllJvmsGoesToStandardError(String option) throws Exception {
        assertOfScript("[gc] Using", "client_flags; exec >/dev/null", Map.of("JAVA_TOOL_OPTIONS", option));
    }

    @Test
    void theMoreSpecificOfTheUsersChoicesWins() throws Exception {
        String all = "JAVA_TOOL_OPTIONS";
        assertOfTask("UseSerialGC = true", Map.of(all, "-XX:+UseG1GC"), "-XX:+UseSerialGC");
        assertOfScript(
                "UseSerialGC = true",
                "engine_flags 256",
                Map.of(all, "-XX:+UseG1GC", "RONDO_JAVA_OPTS", "-XX:+UseSerialGC"));
        assertOfScript(" MaxHeapSize = 268435456", "engine_flags 256", Map.of(all, "-Xmx64m", "RONDO_HEAP_MB", "256"));
    }

    @Test
    void filesQuotesAndCommentsAreReadAsTheJvmReadsThem() throws Exception {
        Path file = Files.writeString(
                directory.resolve("my options"),
                "'-XX:+UseG1GC'\n# don't use -XX:+UseSerialGC\n-Dnote=\"not -XX:+UseSerialGC\"\n");
        Map<String, String> variables = Map.of("JDK_JAVA_OPTIONS", "\"@" + file + "\"");
        assertOfScript("UseG1GC = true", "client_flags", variables);
        assertOfTask("UseG1GC = true", variables, "");
    }

    @Test
    void variablesThatATaskUserDoesNotGetOverruleNothing() {
        UserOptions user = new UserOptions(Map.of("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC"), false, List.of());
        assertEquals(List.of("-XX:+UseParallelGC", "-Xmx1m"), user.over(List.of("-XX:+UseParallelGC"), 1 << 20));
    }
}
