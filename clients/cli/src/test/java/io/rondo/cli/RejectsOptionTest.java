package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.command.ExitCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code bin/submit --rejects} and {@code --max-rejects}. Each call compiles a program and starts an engine. */
@Tag("full")
class RejectsOptionTest {
    private static final String PROGRAM = """
        import io.rondo.api.*;
        import io.rondo.formats.*;
        public class Copy implements Program {
            record Item(long id, double price) {}
            public void define(Plan plan, Args args) {
                plan.read(Csv.rows(args.get(0), Item.class)).write(Csv.rows(args.get(1)));
            }
        }
        """;

    private static final String WORKFLOW = """
        import io.rondo.api.*;
        import io.rondo.client.*;
        import io.rondo.formats.*;
        public class Copy implements Workflow {
            record Item(long id, double price) {}
            public void run(Jobs jobs, Args args) throws Exception {
                var items = jobs.store(plan -> plan.read(Csv.rows(args.get(0), Item.class)));
                jobs.collect(plan -> plan.read(items));
                jobs.run(plan -> plan.read(Csv.rows(args.get(0), Item.class)).write(Csv.rows(args.get(1))));
            }
        }
        """;

    @TempDir
    Path directory;

    private Path bad;

    @BeforeEach
    void writeItems() throws IOException {
        Files.writeString(directory.resolve("items.csv"), "id,price\n1,2.5\n2,twelve\n3,4.5\n4\n");
        bad = directory.resolve("bad");
    }

    /** Returns what the command has printed. */
    private String submit(ExitCode exit, String source, String... options) throws IOException {
        List<String> words = new ArrayList<>(List.of(options));
        words.add(Files.writeString(directory.resolve("Copy.java"), source).toString());
        words.addAll(List.of(directory + "/items.csv", directory + "/out"));
        PrintStream out = System.out;
        PrintStream err = System.err;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        System.setErr(System.out);
        try {
            ExitCode found = new SubmitCommand().execute(words.toArray(new String[0]));
            assertEquals(exit, found, printed.toString(StandardCharsets.UTF_8));
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
        return printed.toString(StandardCharsets.UTF_8);
    }

    private static void assertSays(String part, String printed) {
        assertTrue(printed.contains(part), printed);
    }

    @Test
    void theEndOfAJobGivesTheCount() throws IOException {
        assertSays("limit is 25%", submit(ExitCode.BAD_USE, PROGRAM, "--rejects", bad + "", "--max-rejects", "25%"));
        assertFalse(Files.exists(bad) || Files.exists(directory.resolve("out")));

        assertSays("It set 2 bad rows aside.", submit(ExitCode.SUCCEEDED, PROGRAM, "--rejects", bad + ""));
        assertEquals(2, Files.readAllLines(bad.resolve("part-r-00000.json")).size());
        assertSays("\"rejects\":2", submit(ExitCode.SUCCEEDED, PROGRAM, "--json", "--overwrite", "--rejects=" + bad));
    }

    @Test
    void eachJobOfAWorkflowThatReadsRowsHasItsOwnDirectory() throws IOException {
        submit(ExitCode.SUCCEEDED, WORKFLOW, "--rejects", bad + "/");
        assertEquals(
                2, Files.readAllLines(bad.resolve("job-1/part-r-00000.json")).size());
        assertFalse(Files.exists(bad.resolve("job-2")));
        assertEquals(
                2, Files.readAllLines(bad.resolve("job-3/part-r-00000.json")).size());
    }
}
