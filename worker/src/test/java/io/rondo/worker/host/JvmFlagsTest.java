package io.rondo.worker.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A script starts the first JVM, and that one starts the others; all JVMs that run jobs must have the same flags. */
class JvmFlagsTest {
    @Test
    void theScriptStartsJvmsWithTheSameFlags() throws IOException, InterruptedException {
        for (int megabytes : new int[] {64, 767, 768, 4096}) {
            List<String> flagsOfScript = words("nproc() { echo 2; }; engine_flags " + megabytes, "flags").stream()
                    .filter(flag -> !flag.startsWith("-Xms") && !flag.startsWith("-Xmx"))
                    .toList();
            Set<String> expected = new HashSet<>(JvmFlags.ofEngine());
            expected.add("-Xmn" + Math.min(megabytes / 4, 192) + "m");
            assertEquals(expected, new HashSet<>(flagsOfScript));
        }
    }

    @Test
    void theUsersLimitOfTheHeapSizesItsParts() throws IOException, InterruptedException {
        for (String limit : List.of("-Xmx4g -Xmx128m", "-Xmx131072K -ea", "-Xmx134217728")) {
            assertEquals(
                    words("engine_flags 128", "flags"),
                    words("RONDO_JAVA_OPTS='" + limit + "'; engine_flags 2048", "flags"));
        }
    }

    /** The JVM ignores a pattern that fits nothing, so a new name of a method would cost speed in silence. */
    @Test
    void theMethodsThatAreNotInlinedExist() throws IOException {
        List<Path> sources;
        try (Stream<Path> engine = Files.walk(Path.of("../framework/engine/src/main/java/io/rondo"));
                Stream<Path> formats = Files.walk(Path.of("../framework/formats/rows/src/main/java/io/rondo"))) {
            sources = Stream.concat(engine, formats).toList();
        }
        String command = "-XX:CompileCommand=dontinline,io.rondo.";
        List<String> patterns = JvmFlags.ofOperators().stream()
                .filter(flag -> flag.startsWith(command))
                .map(flag -> flag.substring(command.length()))
                .toList();
        assertFalse(patterns.isEmpty());
        for (String pattern : patterns) {
            String[] parts = pattern.replace('.', '/').replace("*", "\\w*").split("::", -1);
            Pattern declaration =
                    Pattern.compile("\\w[\\[\\]>]* " + parts[1] + "\\(([A-Za-z\\[\\]]+[ <][\\w?]|\\) (\\{|throws))");
            boolean found = false;
            for (Path file : sources) {
                found |= file.toString().matches(".*/io/rondo/" + parts[0] + "\\.java")
                        && declaration.matcher(Files.readString(file)).find();
            }
            assertTrue(found, pattern);
        }
    }

    @Test
    void theScriptSilencesTheSameWarnings() throws IOException, InterruptedException {
        assertEquals(JvmFlags.common(System.getProperty("os.name")), words(":", "common_flags"));
    }

    @Test
    void onlyAMacIsToldItsLanguage() throws IOException, InterruptedException {
        assertEquals(JvmFlags.common("Mac OS X"), words("OSTYPE=darwin24; . ../bin/lib/launch.sh", "common_flags"));
        assertTrue(JvmFlags.common("Mac OS X").contains("-Duser.language=en"));
        assertFalse(JvmFlags.common("Linux").contains("-Duser.language=en"));
    }

    @Test
    void theScriptUsesTheArchiveInTheSameWay() throws IOException, InterruptedException {
        assertEquals(ClassArchive.flags("classes.aot"), words("flags=() archive=classes.aot; archive_flags", "flags"));
    }

    private static List<String> words(String command, String array) throws IOException, InterruptedException {
        String script = ". ../bin/lib/launch.sh; " + command + "; printf '%s\\n' \"${" + array + "[@]}\"";
        Process bash = new ProcessBuilder("bash", "-c", script)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String text = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, bash.waitFor());
        return text.lines().toList();
    }
}
