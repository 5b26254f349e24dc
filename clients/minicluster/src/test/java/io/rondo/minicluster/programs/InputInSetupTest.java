package io.rondo.minicluster.programs;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.api.local.TestJob;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
    void eachOfSeveralFilesGetsAMapper() throws Exception {
        Observed.of(new Index(), books().toString(), "out").assertQuietly("rose\ta.txt|a.txt", "wine\tb.txt|b.txt");
    }

    @Test
    void soItDoesIfTheMapperIsDeclared() throws Exception {
        Program declared = (plan, args) ->
                plan.read(Text.lines(args.get(0))).map(Names.class).stateless().write(Text.table(args.get(1)));
        Observed.of(declared, books().toString(), "out").assertQuietly("rose\ta.txt|a.txt", "wine\tb.txt|b.txt");
    }

    @Test
    void oneMapperCannotBeSetUpForSeveralFiles(MiniCluster cluster) throws Exception {
        TestJob job = TestJob.of(InOneTask.class, books(), directory.resolve("out"));
        String message = assertThrows(Exception.class, () -> cluster.run(job)).getMessage();
        assertTrue(message.matches("(?s).*asks for its input in setup.*--accept files-lost.*"), message);
    }

    static final class InOneTask implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0))).map(Names.class).sequential().write(Text.table(args.get(1)));
        }
    }
}
