package io.rondo.minicluster.programs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Program;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.engine.data.bytecode.LoadedFiles;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Adding a log line or extracting a method changes neither a function's result nor the number of its tasks. */
@Tag("full")
class StateRewritesTest {
    private static final List<String> LOGS =
            List.of("", "LOG.fine(\"at \" + r);", "note(r.key());", "{ double unused = Math.log(2); }");
    private static final List<String> LINES = IntStream.rangeClosed(1, 60)
            .mapToObj(id -> id + " k" + id / 4 % 5 + " " + "-".repeat(400))
            .toList();
    private static final String PROGRAM = """
            import io.rondo.api.*;
            import java.text.*;
            import java.util.*;
            import java.util.concurrent.atomic.*;
            import java.util.function.*;
            import java.util.logging.*;
            import java.util.stream.Stream;

            public class NAME implements Program {
                static final Logger LOG = Logger.getAnonymousLogger();
                static { LOG.setLevel(Level.OFF); }
                record Row(long id, String key) {}
                MEMBERS
                static void note(String text) { LOG.info(text); }
                static Row parse(String line) { return new Row(Long.parseLong(line.split(" ")[0]), line.split(" ")[1]); }
                Object extracted(Row r, PARAMETER) { BODY }
                Function1<Row, Object> function() { VARIABLE; return r -> { CALL }; }

                public void define(Plan plan, Args args) {
                    plan.read(Text.lines(args.get(0))).map(NAME::parse).map(function())
                            .map(result -> "" + result).write(Text.values(args.get(1)));
                }

                public List<String> inTurn(List<String> lines) throws Exception {
                    Function1<Row, Object> function = function();
                    List<String> results = new ArrayList<>();
                    for (String line : lines) { results.add("" + function.apply(parse(line))); }
                    return results;
                }
            }
            """;

    @TempDir
    Path directory;

    private record Variant(String description, String outcome, String source) {}

    @Test
    void eachRewriteHasTheOutcomeOfItsOriginal() throws Exception {
        List<Variant> variants = variants();
        compile(variants);
        Files.write(directory.resolve("in"), LINES);
        List<String> wrong = new ArrayList<>();
        try (URLClassLoader loader = new WatchedLoader(directory);
                URLClassLoader withOwnStatics = new WatchedLoader(directory)) {
            for (int i = 0; i < variants.size(); i++) {
                String outcome =
                        outcome(loader.loadClass("P" + i).asSubclass(Program.class), withOwnStatics.loadClass("P" + i));
                if (!outcome.equals(variants.get(i).outcome)) {
                    wrong.add(variants.get(i).description + ": " + outcome);
                }
            }
        }
        assertEquals("", String.join("\n", wrong));
    }

    private static List<Variant> variants() throws IOException {
        List<String> lines;
        try (InputStream in = StateRewritesTest.class.getResourceAsStream("stateful-functions.txt")) {
            lines = new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .toList();
        }
        List<Variant> variants = new ArrayList<>();
        for (int i = 0; i < lines.size(); i += 2) {
            String[] head = lines.get(i).split(" ?\\| ?", -1);
            String variable = head[3].isEmpty() ? "int s = 0" : head[3];
            for (String log : LOGS) {
                String body = lines.get(i + 1).replace("@", log);
                String source = PROGRAM.replace("MEMBERS", head[2])
                        .replace("VARIABLE", variable)
                        .replace("PARAMETER", variable.substring(0, variable.indexOf('=')))
                        .replace("BODY", body);
                variants.add(new Variant(head[1] + " " + log, head[0], source.replace("CALL", body)));
                variants.add(new Variant(
                        head[1] + " " + log + " extracted",
                        head[0],
                        source.replace("CALL", "return extracted(r, s);")));
            }
        }
        return variants;
    }

    private void compile(List<Variant> variants) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", directory.toString()));
        arguments.add(
                write("Tally", "package org.other; public class Tally { long n; public long next() { return ++n; } }"));
        for (int i = 0; i < variants.size(); i++) {
            arguments.add(write("P" + i, variants.get(i).source.replace("NAME", "P" + i)));
        }
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)));
    }

    private String write(String name, String source) throws IOException {
        return Files.writeString(directory.resolve(name + ".java"), source).toString();
    }

    private String outcome(Class<? extends Program> program, Class<?> copy) throws Exception {
        TestJob job = TestJob.of(program, directory.resolve("in"), directory.resolve("out"))
                .setting("rondo.split-size", "8k")
                .setting("rondo.fail-on-warning", true);
        try {
            var result = LocalJobRunner.run(job);
            Object expected = copy.getMethod("inTurn", List.class)
                    .invoke(copy.getConstructor().newInstance(), LINES);
            if (!result.text("main").lines().toList().equals(expected)) {
                return "wrong in silence";
            }
            return result.files().get("main").size() == 1 ? "SEQUENTIAL" : "PARALLEL";
        } catch (RuntimeException e) {
            return e.toString();
        }
    }

    /** The engine reads class files that are younger than the JVM only from such a loader. */
    private static final class WatchedLoader extends URLClassLoader {
        private final LoadedFiles files = LoadedFiles.watch(this);

        WatchedLoader(Path classes) throws IOException {
            super(new URL[] {classes.toUri().toURL()}, StateRewritesTest.class.getClassLoader());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            files.beforeLoading(name);
            return super.findClass(name);
        }
    }
}
