package io.rondo.tests.security;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Reducer;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.engine.executed.task.WorkerContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Runs a shell script in its one reduce task, after a map whose output is on the worker. Arguments: the script, the
 * output.
 */
public final class ShellJob implements Program {
    /** The link from the job's directory to the working directory of its process. */
    static final String WORKSPACE = "workspace";

    static void linkWorkspace(TaskContext context) throws IOException {
        Path link = ((WorkerContext) context).jobDirectory().resolve(WORKSPACE);
        Files.deleteIfExists(link);
        Files.createSymbolicLink(link, Path.of("").toAbsolutePath());
    }

    @Override
    public void define(Plan plan, Args args) {
        String script = args.get(0);
        plan.read(Range.of(1, 1))
                .map(
                        (Long row, Void none, Emitter<String, String> out) -> out.emit(script, ""),
                        String.class,
                        String.class)
                .reduce(Shell.class)
                .write(Text.values(args.get(1)));
    }

    static final class Shell implements Reducer<String, String, String, String> {
        @Override
        public void setup(TaskContext context) throws IOException {
            linkWorkspace(context);
        }

        @Override
        public void reduce(String script, Iterable<String> none, Emitter<String, String> out) {
            try {
                Process shell = new ProcessBuilder("sh", "-c", script)
                        .redirectErrorStream(true)
                        .start();
                try (InputStream printed = shell.getInputStream()) {
                    out.emit("", new String(printed.readAllBytes(), StandardCharsets.UTF_8));
                }
                shell.onExit().join();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
