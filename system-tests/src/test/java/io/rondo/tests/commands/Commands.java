package io.rondo.tests.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rondo.benchmarks.Benchmarks;
import io.rondo.command.Command;
import io.rondo.dfs.hadoop.FsCommand;
import io.rondo.dfs.hadoop.HadoopCommand;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs the commands of {@code bin/} with {@code --json}: the class that a script starts, in this process. */
public final class Commands {
    private static final Path BIN = Path.of("..", "bin");
    private static final Pattern MAIN = Pattern.compile("(?m)^run (\\S+)");
    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private Commands() {}

    static List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(BIN)) {
            return files.filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                    .map(file -> file.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    static boolean succeeds(String name, String... arguments) {
        try {
            return execute(BIN.resolve(name), arguments) == 0;
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    /** In the place of an exit code, for a caller that looks at the document's. */
    public static final int ANY_EXIT = -1;

    /** Requires the exit code, and one line with a JSON object as all of standard output. */
    public static JsonNode run(int exit, String line) throws Exception {
        return run(exit, List.of(line.split(" +")));
    }

    /** The same for words that may have spaces. */
    public static JsonNode run(int exit, List<String> command) throws Exception {
        String line = String.join(" ", command);
        String[] words = command.toArray(String[]::new);
        String name = words[0];
        words[0] = "--json";
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = System.out;
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        int actual;
        try {
            actual = execute(BIN.resolve(name), words);
        } finally {
            System.setOut(out);
        }
        String text = printed.toString(StandardCharsets.UTF_8);
        assertEquals(exit == ANY_EXIT ? actual : exit, actual, line + ": " + text);
        if (exit == 0 && line.matches("jobs .* logs .*")) { // it has an object for each line, so that it can follow
            for (String one : text.lines().toList()) {
                assertTrue(JSON.readTree(one).isObject(), one);
            }
            return JSON.missingNode();
        }
        assertEquals(1, text.lines().count(), line + ": " + text);
        JsonNode document = JSON.readTree(text);
        assertTrue(document.isObject(), line + ": " + text);
        if (exit > 1) {
            assertEquals(exit, document.path("exitCode").asInt(), line);
            assertFalse(document.at("/failure/message").asText().isEmpty(), line);
        }
        return document;
    }

    private static int execute(Path script, String... words) throws Exception {
        Matcher main = MAIN.matcher(Files.readString(script));
        if (!main.find()) {
            Process process = new ProcessBuilder(Stream.concat(Stream.of(script.toString()), Stream.of(words))
                            .toList())
                    .start();
            process.getInputStream().transferTo(System.out);
            return process.waitFor();
        }
        Class<?> type = Class.forName(main.group(1));
        if (type == FsCommand.class) {
            return FsCommand.execute(words);
        }
        if (type == HadoopCommand.class) {
            return HadoopCommand.execute(words);
        }
        if (type == Benchmarks.class) {
            return Benchmarks.execute(words);
        }
        var constructor = type.asSubclass(Command.class).getDeclaredConstructor();
        constructor.setAccessible(true);
        return constructor.newInstance().execute(words).number();
    }
}
