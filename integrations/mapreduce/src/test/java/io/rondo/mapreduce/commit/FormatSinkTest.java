package io.rondo.mapreduce.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.api.Range;
import io.rondo.api.io.Committer;
import io.rondo.api.io.Sink;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.mapreduce.format.FormatSetup;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.hadoop.mapreduce.lib.output.TextOutputFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FormatSinkTest {
    @TempDir
    Path directory;

    private Sink<Long, Void> sink(String name) {
        return new FormatSink<>(
                new FormatSetup(directory.resolve(name).toString(), TextOutputFormat.class, Map.of()),
                Long.class,
                Void.class);
    }

    @Test
    void aReservationThatWasTakenForDeadDoesNotBlockTheOutputOfAnAbortedJob() throws Exception {
        Sink<Long, Void> sink = sink("out");
        Committer late = sink.committer("aborted", 1);
        sink.committer("aborted", 2).reserve();
        sink.committer("aborted", 3).clean(Optional.empty());
        List<String> left = StruckJob.names(directory);

        assertThrows(ConnectorRefusal.class, late::reserve);

        assertEquals(left, StruckJob.names(directory));
        sink.committer("next", 1).reserve();
    }

    @Test
    void norDoesTheOnlyOneIfItBeginsAfterTheCleaning() throws Exception {
        Sink<Long, Void> sink = sink("new/out");
        Committer late = sink.committer("aborted", 1);
        sink.committer("aborted", 2).clean(Optional.empty());
        List<String> left = StruckJob.names(directory.resolve("new"));

        assertThrows(ConnectorRefusal.class, late::reserve);

        assertEquals(left, StruckJob.names(directory.resolve("new")));
        sink.committer("next", 1).reserve();
    }

    @Test
    void refusedAndAbortedJobsLeaveNothing() throws Exception {
        Sink<Long, Void> sink = sink("out");
        sink.committer("aborted", 1).reserve();
        assertThrows(ConnectorRefusal.class, sink.committer("refused", 1)::reserve);
        sink.committer("refused", 2).clean(Optional.empty());
        sink.committer("aborted", 2).clean(Optional.empty());

        assertEquals(List.of(), StruckJob.names(directory));
    }

    @Test
    void withoutARepeatedStepOnlyTheOutputsAreLeft() throws Exception {
        LocalJobRunner.run(
                (plan, args) -> {
                    plan.read(Range.of(1, 1)).write(sink("a"));
                    plan.read(Range.of(1, 1)).write(sink("b"));
                },
                1);
        assertEquals(List.of("a", "b"), StruckJob.names(directory));
    }
}
