package io.rondo.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the archive as a person who may only read it, at a path with a space, through links to its commands. */
@Tag("process")
class ArchiveTest {
    private static final boolean ROOT = System.getProperty("user.name").equals("root");

    @TempDir
    static Path directory;

    @BeforeAll
    static void install() throws Exception {
        String script = """
                mkdir 'my rondo' links home
                tar -xzf "$0" -C 'my rondo' --strip-components=1
                ln -s "$PWD/my rondo"/bin/* links
                for tool in mvn javac; do ln -s "$(type -P false)" links/$tool; done
                echo 'to be or not to be' >home/in
                chmod -R a-w 'my rondo'
                chmod a+rX . 'my rondo' links
                chmod -R a+rwX home
                """;
        output(new ProcessBuilder("bash", "-ec", script, System.getProperty("archive")).directory(directory.toFile()));
    }

    private static ProcessBuilder person(String script) {
        List<String> words = new ArrayList<>(
                ROOT ? List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups") : List.of());
        words.addAll(List.of("bash", "-ec", script));
        Path home = directory.resolve("home");
        ProcessBuilder process = new ProcessBuilder(words).directory(home.toFile());
        process.environment().clear();
        process.environment()
                .putAll(Map.of(
                        "PATH",
                        directory.resolve("links") + ":" + System.getenv("PATH"),
                        "HOME",
                        home.toString(),
                        "JAVA_HOME",
                        System.getProperty("java.home"),
                        "RONDO_JAVA_OPTS",
                        "-Duser.home=" + home));
        return process;
    }

    private static String output(ProcessBuilder builder) throws IOException, InterruptedException {
        Process process = builder.redirectErrorStream(true).start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), text);
        return text;
    }

    private static void assertPrints(String part, String script) throws IOException, InterruptedException {
        String text = output(person(script));
        assertTrue(text.contains(part), text);
    }

    @Test
    void aJobRunsInItsOwnProcess() throws Exception {
        assertPrints("be\t2", "submit examples wordcount in out; cat out/part-*");
    }

    @Test
    void theQuickStartIsPreparedOnceAndUsed() throws Exception {
        output(person("settings"));
        assertFalse(output(person("settings")).contains("Preparing"));
        assertPrints("shared objects file", "RONDO_JAVA_OPTS=-Xlog:class+load settings | grep 'command.Command '");
    }

    @Test
    void aClusterSaysThatItIsReadyAndServesTheShell() throws Exception {
        Process cluster = person("exec minicluster --json 2>cluster.log").start();
        try {
            String ready = String.valueOf(cluster.inputReader().readLine());
            assertTrue(ready.startsWith("{\"state\":\"READY\""), ready);
            Files.writeString(
                    directory.resolve("home/own"),
                    ready.replaceAll(".*\"address\":\"([^\"]*)\".*", "rondo.cluster=$1"));
            assertPrints("not to be", "export RONDO_SETTINGS=own; fs -put in /in; fs -cat /in");
        } finally {
            cluster.destroy();
            cluster.waitFor();
        }
    }

    @Test
    void eachLibraryIsThereOnceWithItsLicence() throws IOException {
        String listed = Files.readString(directory.resolve("my rondo/licenses/THIRD-PARTY.txt"));
        try (Stream<Path> files = Files.walk(directory.resolve("my rondo/lib"))) {
            List<String> jars = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".jar") && !name.startsWith("rondo-"))
                    .toList();
            assertEquals(jars.stream().distinct().toList(), jars);
            assertTrue(jars.size() > 50);
            for (String jar : jars) {
                assertTrue(listed.contains("\n" + jar.replaceFirst("(-(linux|osx|windows)-.*)?\\.jar", " ")), jar);
                assertFalse(jar.matches("(junit|jqwik|mockito).*"), jar);
            }
        }
    }
}
