package io.rondo.engine.executed.attempt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Program;
import io.rondo.api.SaveMode;
import io.rondo.api.Text;
import io.rondo.base.config.Settings;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.executed.sampling.KeySampler;
import io.rondo.engine.planned.JobSubmitter;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.LoadedProgram;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.physical.StageGraph;
import io.rondo.engine.recorded.CountedNotices;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The notice of an attempt that has left cores idle for nine seconds. */
class IdleTimeTest {
    @TempDir
    Path directory;

    static final class Numbering implements Mapper<Long, String, Long, String> {
        private long lines;

        @Override
        public void map(Long offset, String line, Emitter<Long, String> out) {
            out.emit(lines++, line);
        }
    }

    private StageGraph graph(Function<Dataset<Long, String>, Dataset<?, ?>> steps) throws IOException {
        String input = Files.writeString(directory.resolve("in"), "a\nb\n").toString();
        Program program =
                (plan, args) -> steps.apply(plan.read(Text.lines(input))).write(Text.table(directory + "/out"));
        JobRequest request = JobRequest.of(
                new LoadedProgram(program, null),
                List.of(),
                List.of(),
                Map.of(),
                Settings.of(Map.of()),
                SaveMode.ERROR_IF_EXISTS);
        return new JobSubmitter(uri -> new LocalStorage(), new PathResolution(true), KeySampler::withRanges)
                .explain(request)
                .graph();
    }

    private static String notice(StageGraph graph, boolean repeated, long rows) {
        return new IdleTime(new AttemptState(), graph, repeated, node -> rows)
                .stepOnOneThread(9_000)
                .map(step ->
                        CountedNotices.of(Map.of(step.counter(), step.millis())).get(0))
                .orElse("");
    }

    @Test
    void aStatelessStepIsNamedOnlyInARepeatedTask() throws IOException {
        StageGraph graph = graph(lines -> lines.map(line -> line + "!"));

        assertEquals(
                "Cores stayed idle for 9 s while one thread ran map, since its task was repeated."
                        + " To use them, give the job more tasks with rondo.split-size or .reducers(n).",
                notice(graph, true, 2));
        assertEquals("", notice(graph, false, 2));
        assertEquals("", notice(graph, true, 1), "one record cannot be shared");
    }

    @Test
    void aRepeatedTaskStillNamesItsStepWithState() throws IOException {
        StageGraph graph = graph(lines -> lines.map(line -> line + "!").map(Numbering.class));

        String first = notice(graph, false, 2);

        assertTrue(first.contains("add .stateless()"), first);
        assertEquals(first, notice(graph, true, 2));
    }
}
