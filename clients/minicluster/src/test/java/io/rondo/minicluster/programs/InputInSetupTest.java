package io.rondo.minicluster.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.api.local.TestJob;
import io.rondo.engine.recorded.CountedNotices;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a mapper learns that asks for its file before its first record. */
@MiniClusterTest(shared = true)
class InputInSetupTest {
    @TempDir
    Path directory;

    static final class Index implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0))).map(Names.class).write(Text.table(args.get(1)));
        }
    }

    /** Emits each line with the file's name as setup has got it, and as map gets it. */
    static final class Names implements Mapper<Long, String, String, String> {
        private TaskContext context;
        private String early;

        @Override
        public void setup(TaskContext task) {
            context = task;
            early = file();
        }

        @Override
        public void map(Long offset, String line, Emitter<String, String> out) {
            out.emit(line, early + "|" + file());
        }

        private String file() {
            return context.input().replaceAll(".*/", "");
        }
    }

    private Path books() throws IOException {
        Path books = Files.createDirectory(directory.resolve("books"));
        Files.writeString(books.resolve("a.txt"), "rose\n");
        Files.writeString(books.resolve("b.txt"), "wine\n");
        return books;
    }

    @Test
    void aTaskWithOneFileNamesIt() throws Exception {
        Observed.of(new Index(), books().resolve("a.txt").toString(), "out").assertQuietly("rose\ta.txt|a.txt");
    }

    @Test
    void aTaskWithSeveralFilesSaysWhereToAsk() throws Exception {
        Observed observed = Observed.of(new Index(), books().toString(), "out");
        assertEquals(List.of("rose\t|a.txt", "wine\t|b.txt"), observed.lines());
        observed.assertNotices("empty in setup.*Call it in map");
    }

    @Test
    void theNoticeReachesTheSubmitterAndStopsNoJob(MiniCluster cluster) throws Exception {
        TestJob job = TestJob.of(Index.class, books(), directory.resolve("out")).setting("rondo.fail-on-warning", true);
        List<String> notices = CountedNotices.of(cluster.run(job).counters());
        assertEquals(1, notices.size());
        assertTrue(notices.get(0).contains("Call it in map"), notices::toString);
    }
}
