package io.rondo.minicluster;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.client.JobFailed;
import io.rondo.client.Rondo;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@MiniClusterTest(shared = true)
class RemovedApiTest {
    /** Fails as the JVM does when it links a class that Rondo lacks. */
    static final class Unlinked implements Program {
        @Override
        public void define(Plan plan, Args args) {
            if (args.get(0).equals("define")) {
                link();
            }
            plan.read(Range.of(1, 1)).map(none -> link()).write(Text.values(args.get(1)));
        }

        private static String link() {
            throw new NoClassDefFoundError("io/rondo/api/Gone");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"define", "task"})
    void aJobThatCannotLinkIsToldWhatToDo(String place, MiniCluster cluster, @TempDir Path directory) {
        Rondo rondo = cluster.client();
        String out = directory.resolve("out").toUri().toString();
        String message = assertThrows(
                        JobFailed.class,
                        () -> rondo.setting("rondo.max-attempts", "1").run(Unlinked.class, place, out))
                .getMessage();
        assertTrue(
                message.contains("class io.rondo.api.Gone, which this version of Rondo does not have. Compile the job"),
                message);
    }
}
