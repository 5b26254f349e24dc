package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.command.ExitCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program that gives no options reads a spreadsheet's file, in many tasks. */
@Tag("full")
class CsvCommandTest {
    private static final String SOURCE = """
        import io.rondo.api.*;
        import io.rondo.formats.Csv;

        public class Copy implements Program {
            record Town(String name, Double area) {}

            public void define(Plan plan, Args args) {
                plan.read(Csv.rows(args.get(0), Town.class)).sortedBy(Town::name).reducers(1).write(Csv.rows(args.get(1)));
            }
        }
        """;

    @TempDir
    Path directory;

    @Test
    void theSettingReachesAllTasks() throws IOException {
        Files.writeString(directory.resolve("Copy.java"), SOURCE);
        Files.writeString(
                directory.resolve("in.csv"),
                "Towns\r\nname;area\r\n" + "Malmö;1,5\r\nOslo\r\n".repeat(2000),
                Charset.forName("windows-1252"));

        assertTrue(submit(ExitCode.BAD_USE, "").contains("line 3 is not valid UTF-8"));
        assertTrue(submit(ExitCode.BAD_USE, "charset=windows-1252").contains("-D rondo.csv=short-rows"));
        assertTrue(submit(ExitCode.BAD_USE, "shortrows").contains("CSV has no option called shortrows"));
        submit(ExitCode.SUCCEEDED, "charset=windows-1252 short-rows");
        List<String> lines = Files.readAllLines(directory.resolve("out/part-r-00000.csv"));
        assertEquals(2000, Collections.frequency(lines, "Malmö,1.5"));
        assertEquals(2000, Collections.frequency(lines, "Oslo,"));
    }

    /** Returns what the command has printed as errors. */
    private String submit(ExitCode expected, String setting) {
        PrintStream before = System.err;
        var printed = new ByteArrayOutputStream();
        System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            ExitCode exit = new SubmitCommand().execute(new String[] {
                "--quiet",
                "-Drondo.split-size=8k",
                "-Drondo.csv=" + setting,
                directory.resolve("Copy.java").toString(),
                directory.resolve("in.csv").toString(),
                directory.resolve("out").toString()
            });
            assertEquals(expected, exit, printed.toString(StandardCharsets.UTF_8));
            return printed.toString(StandardCharsets.UTF_8);
        } finally {
            System.setErr(before);
        }
    }
}
