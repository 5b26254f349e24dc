package io.rondo.cli;

import static io.rondo.command.ExitCode.BAD_USE;
import static io.rondo.command.ExitCode.SUCCEEDED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rondo.api.Aggregates;
import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.formats.Csv;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A check fails a job before its commit, and needs no output. */
@Tag("slow")
class CheckTest extends DailyRuns {
    public static final class Checked implements Program {
        @Override
        public void define(Plan plan, Args args) {
            var rows = plan.read(Csv.rows(args.get(0), Row.class)).check("ids are positive", row -> row.id() > 0);
            rows.aggregate(Aggregates.count(Row::id)).check("a delivery has two rows", count -> count >= 2);
            if (args.size() > 1) {
                rows.write(Csv.rows(args.get(1)));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-D rondo.batch-threshold=0"})
    void aFailedCheckLeavesOutputAndPosition(String mode) throws IOException {
        String options = "--append --incremental @/position " + mode;
        put("in/a.csv", "id\n");
        assertSays(
                "\"a delivery has two rows\" has failed for 0", submit(BAD_USE, options, Checked.class, "@/in @/out"));
        put("in/a.csv", "id\n1\n-2\n");
        assertSays(
                "\"ids are positive\" has failed for Row[id=-2]",
                submit(BAD_USE, options, Checked.class, "@/in @/out"));
        assertFalse(Files.exists(directory.resolve("out")));

        put("in/a.csv", "id\n1\n2\n");
        submit(SUCCEEDED, options, Checked.class, "@/in @/out");
        assertEquals(List.of("1", "2"), rows("out"));
    }

    @Test
    void checksAloneAreNoJob() throws IOException {
        put("in/a.csv", "id\n1\n2\n");
        assertSays("Write a dataset too", submit(BAD_USE, "", Checked.class, "@/in"));
    }
}
