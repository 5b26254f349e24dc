package io.rondo.minicluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.client.Job;
import io.rondo.client.JobFailed;
import io.rondo.client.Rondo;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The history of an embedded engine is short, and a job that is held outlasts it. */
@Tag("full")
class OutcomesTest {
    public static final class Numbers implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Range.of(3, 1)).write(Text.table(args.get(0)));
        }
    }

    @Test
    void anOldJobIsKnownOnlyWhileItIsHeld(@TempDir Path directory) throws Exception {
        try (Rondo rondo = Rondo.embedded(Map.of("rondo.keep-jobs", "40"))) {
            Job held = rondo.job(Numbers.class, directory + "/held").submit();
            held.await();
            String dropped = String.valueOf(rondo.job(Numbers.class, directory + "/dropped")
                    .submit()
                    .await()
                    .job()
                    .toCharArray());
            for (int i = 0; i < 260; i++) {
                rondo.job(Numbers.class, directory + "/" + i).submit().await();
            }
            System.gc();

            assertEquals(3, held.await().counters().get("rondo.output-records"));
            JobFailed unknown =
                    assertThrows(JobFailed.class, () -> rondo.attach(dropped).await());
            assertEquals("no-such-job", unknown.code());
        }
    }
}
