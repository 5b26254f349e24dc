package io.rondo.benchmarks;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.text.CommandFailure;
import io.rondo.base.text.JsonObject;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** {@code bin/benchmark}: runs rows of the table, prints their results and adds them to docs/internals/benchmarks.md. */
public final class Benchmarks {
    private Benchmarks() {}

    public static void main(String[] args) throws InterruptedException {
        System.exit(execute(args));
    }

    /** Runs the command, and returns its exit code. */
    public static int execute(String... args) throws InterruptedException {
        Path root = Path.of(System.getenv().getOrDefault("RONDO_ROOT", ""));
        PrintStream out = System.out;
        boolean json = List.of(args).contains("--json");
        if (json) {
            System.setOut(System.err);
        }
        List<JsonObject> rows = new ArrayList<>();
        JsonObject document = new JsonObject().with("rows", rows);
        try {
            if (List.of(args).contains("--help")) {
                System.out.println(BenchmarkOptions.usage());
                document.with("help", BenchmarkOptions.usage());
                return 0;
            }
            return new BenchmarkRun(BenchmarkOptions.of(args, root), root, machine(), rows).run()
                    ? 0
                    : fail(document, false, "Results differ, or rows failed; see above.");
        } catch (IllegalArgumentException e) {
            return fail(document, true, e.getMessage());
        } catch (IOException | IllegalStateException e) {
            return fail(document, false, e instanceof IOException ? e.toString() : e.getMessage());
        } finally {
            System.setOut(out);
            if (json) {
                out.println(document);
            }
        }
    }

    private static int fail(JsonObject document, boolean badUse, String message) {
        System.err.println(message);
        int exit = badUse ? 2 : 1;
        document.withAll(
                badUse
                        ? CommandFailure.document("REFUSED", exit, ErrorKind.USER, "bad-use", message)
                        : CommandFailure.document("FAILED", exit, ErrorKind.INTERNAL, "rows-failed", message));
        return exit;
    }

    private static String machine() throws IOException {
        long memory = Files.readAllLines(Path.of("/proc/meminfo")).stream()
                .filter(entry -> entry.startsWith("MemTotal"))
                .mapToLong(entry -> Long.parseLong(entry.replaceAll("\\D", "")))
                .sum();
        return String.format(
                Locale.ROOT,
                "%d cores, %d GB, JDK %s",
                Runtime.getRuntime().availableProcessors(),
                memory >> 20,
                System.getProperty("java.version"));
    }
}
