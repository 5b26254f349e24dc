package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.command.Command;
import io.rondo.command.ExitCode;
import io.rondo.formats.Csv;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;

/** The commands of a job that appends the new files of a directory. In their words, @ stands for the test's directory. */
abstract class DailyRuns {
    @TempDir
    Path directory;

    record Row(long id) {}

    /** Arguments: the inputs, and last the output. */
    public static final class Load implements Program {
        @Override
        public void define(Plan plan, Args args) {
            var rows = plan.read(Csv.rows(args.get(0), Row.class));
            for (int i = 1; i < args.size() - 1; i++) {
                rows = rows.union(plan.read(Csv.rows(args.get(i), Row.class)));
            }
            rows.write(Csv.rows(args.get(args.size() - 1)));
        }
    }

    Path put(String name, String content) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        return Files.writeString(directory.resolve(name), content);
    }

    /** The lines of an output's files, sorted, without headers. */
    List<String> rows(String output) throws IOException {
        List<String> rows = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory.resolve(output))) {
            for (Path file : files.filter(one -> !one.endsWith("_SUCCESS")).toList()) {
                Files.readAllLines(file).stream()
                        .filter(line -> !line.startsWith("id"))
                        .forEach(rows::add);
            }
        }
        return rows.stream().sorted().toList();
    }

    String load(ExitCode expected, String options, String inputs) throws IOException {
        return submit(expected, "--append --incremental @/position " + options, Load.class, inputs + " @/out");
    }

    String submit(ExitCode expected, String options, Class<? extends Program> program, String arguments)
            throws IOException {
        new JarOutputStream(Files.newOutputStream(directory.resolve("empty.jar")), new Manifest()).close();
        return run(
                new SubmitCommand(),
                expected,
                ("--quiet " + options + " @/empty.jar " + program.getName() + " " + arguments).split(" +"));
    }

    String position(ExitCode expected, String... words) {
        return run(new PositionCommand(), expected, words);
    }

    /** All that the command prints. */
    private String run(Command command, ExitCode expected, String... words) {
        PrintStream out = System.out;
        PrintStream err = System.err;
        var bytes = new ByteArrayOutputStream();
        System.setOut(new PrintStream(bytes, true, StandardCharsets.UTF_8));
        System.setErr(System.out);
        try {
            ExitCode exit = command.execute(Stream.of(words)
                    .map(word -> word.replace("@", directory.toString()))
                    .toArray(String[]::new));
            String printed = bytes.toString(StandardCharsets.UTF_8).replace(directory.toString(), "@");
            assertEquals(expected, exit, printed);
            return printed;
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
    }

    static void assertSays(String words, String printed) {
        assertTrue(printed.contains(words), printed);
    }
}
