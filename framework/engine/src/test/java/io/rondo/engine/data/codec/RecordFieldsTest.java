package io.rondo.engine.data.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.IllegalPlan;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class RecordFieldsTest {
    record Stripped(String text) {
        Stripped {
            text = text.strip();
        }
    }

    record Doubled(long number) {
        Doubled {
            number *= 2;
        }
    }

    record Tail(List<String> words) {
        Tail {
            words = words.subList(1, words.size());
        }
    }

    static final class Rebuilding {
        public static void main(String[] arguments) {
            rebuild(Stripped.class, "a");
            rebuild(Doubled.class, 2L);
            rebuild(Tail.class, List.of("a"));
            rebuild(Tail.class, List.of());
        }

        private static void rebuild(Class<?> type, Object component) {
            try {
                System.out.println(Properties.of(type).orElseThrow().build(new Object[] {component}));
            } catch (IllegalPlan e) {
                System.out.println(e.getMessage());
            }
        }
    }

    @Test
    void aJvmThatProtectsRecordsRefusesOnlyThoseThatWouldChange() throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--limit-modules=java.se",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Rebuilding.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        List<String> lines = process.inputReader().lines().toList();
        assertEquals(0, process.waitFor());
        assertEquals("Stripped[text=a]", lines.get(0));
        lines.subList(1, 4).forEach(line -> assertTrue(line.contains("jdk.unsupported"), line));
    }
}
