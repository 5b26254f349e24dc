package io.rondo.tests.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rondo.cli.SubmitCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The JDK's own debugger, which sets a breakpoint only in the first class of its name. */
@Tag("full")
class DebuggerTest {
    private static final String SOURCE = """
            import io.rondo.api.*;
            public final class Words implements Program {
                public static final class Split implements Mapper<Long, String, String, Long> {
                    public void map(Long offset, String line, Emitter<String, Long> out) {
                        String first = line.split(" ")[0];
                        out.emit(first, 1L);
                    }
                }
                public void define(Plan plan, Args args) {
                    plan.read(Text.lines(args.get(0))).map(Split.class).write(Text.table(args.get(1)));
                }
            }
            """;

    @Test
    void aBreakpointInTheMapperOfASourceFileIsHit(@TempDir Path directory) throws Exception {
        Path jdb = Path.of(System.getProperty("java.home"), "bin", "jdb");
        assumeTrue(Files.isExecutable(jdb), "this JDK has no jdb");
        Files.writeString(directory.resolve("Words.java"), SOURCE);
        Files.writeString(directory.resolve("in"), "one rose\n");
        List<String> words = ChildJvm.command(
                "-agentlib:jdwp=transport=dt_socket,server=y,address=127.0.0.1:0", SubmitCommand.class.getName());
        words.addAll(List.of("--quiet", "Words.java", "in", "out"));
        ProcessBuilder command =
                new ProcessBuilder(words).directory(directory.toFile()).redirectErrorStream(true);
        command.environment().put("RONDO_USER_HOME", directory.resolve("home").toString());
        Process job = command.start();
        try {
            await(job.inputReader(), "at address: ");
            String address = "127.0.0.1:" + job.inputReader().readLine();
            Process debugger = new ProcessBuilder(jdb.toString(), "-attach", address)
                    .redirectErrorStream(true)
                    .start();
            try {
                // A prompt can come before jdb has handled the start, which ends with these words.
                await(debugger.inputReader(), "No frames on the current call stack");
                await(debugger.inputReader(), "main[1]");
                ask(debugger, "stop at Words$Split:6", "Deferring breakpoint");
                ask(debugger, "cont", "Breakpoint hit");
                await(debugger.inputReader(), "[1]");
                ask(debugger, "locals", "first = \"one\"");
                ask(debugger, "cont", "The application exited");
            } finally {
                debugger.destroyForcibly();
            }
            assertEquals(0, job.waitFor());
            assertEquals("one\t1\n", Files.readString(directory.resolve("out/part-m-00000")));
        } finally {
            job.destroyForcibly();
        }
    }

    private static void ask(Process debugger, String command, String answer) throws IOException {
        Writer input = debugger.outputWriter();
        input.write(command + "\n");
        input.flush();
        await(debugger.inputReader(), answer);
    }

    /** A prompt ends with no line break. */
    private static void await(BufferedReader output, String text) throws IOException {
        StringBuilder printed = new StringBuilder();
        while (printed.indexOf(text) < 0) {
            int next = output.read();
            assertTrue(next >= 0, () -> "The output ends without " + text + ": " + printed);
            printed.append((char) next);
        }
    }
}
