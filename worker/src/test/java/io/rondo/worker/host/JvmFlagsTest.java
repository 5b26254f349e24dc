package io.rondo.worker.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A script starts the first JVM, and that one starts the others; all JVMs that run jobs must have the same flags. */
class JvmFlagsTest {
    @Test
    void theScriptStartsJvmsWithTheSameFlags() throws IOException, InterruptedException {
        for (int megabytes : new int[] {64, 767, 768, 4096}) {
            List<String> flagsOfScript = flagsOfScript(megabytes).stream()
                    .filter(flag -> !flag.startsWith("-Xms") && !flag.startsWith("-Xmx"))
                    .toList();
            assertEquals(new HashSet<>(JvmFlags.forHeapOf(megabytes)), new HashSet<>(flagsOfScript));
        }
    }

    private static List<String> flagsOfScript(int megabytes) throws IOException, InterruptedException {
        String script = ". ../bin/lib/launch.sh; engine_flags " + megabytes + "; printf '%s\\n' \"${flags[@]}\"";
        Process bash = new ProcessBuilder("bash", "-c", script)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String text = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, bash.waitFor());
        return text.lines().toList();
    }
}
