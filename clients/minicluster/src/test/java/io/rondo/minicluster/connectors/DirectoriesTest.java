package io.rondo.minicluster.connectors;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.Function1;
import io.rondo.api.Mapper;
import io.rondo.api.Output;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.api.io.OutputFile;
import io.rondo.api.io.OutputFormat;
import io.rondo.api.io.RecordWriter;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.model.PathStatus;
import io.rondo.formats.Parquet;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Outputs whose records go to the directories that a function names, and named outputs with a schema. */
@MiniClusterTest(shared = true)
class DirectoriesTest {
    private static final List<String> NAMES = Arrays.asList(
            "country=NL",
            "y=1/m=2",
            "y=1",
            "y=1/part-m-00000",
            "../../up",
            "/a//b/",
            "_SUCCESS",
            null,
            "50% a+b:é",
            "x\ny");
    private static final List<String> PATHS = List.of(
            "country=NL",
            "y=1/m=2",
            "y=1",
            "y=1/%70art-m-00000",
            "%2E./%2E./up",
            "%2Fa/%2Fb%2F",
            "%5FSUCCESS",
            "null",
            "50%25 a+b%3Aé",
            "x%0Ay");

    @TempDir
    Path directory;

    record Row(long id) {}

    private static Dataset<Long, Long> numbers(Plan plan, int count) {
        return plan.read(Range.of(count, 1)).map((key, none, out) -> out.emit(key, key), Long.class, Long.class);
    }

    public static final class OddNames implements Program {
        @Override
        public void define(Plan plan, Args args) {
            numbers(plan, 2 * NAMES.size()).write(Text.values(args.get(0)), n -> NAMES.get((int) (n % NAMES.size())));
        }
    }

    public static final class Copy implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0))).write(Text.values(args.get(1)));
        }
    }

    @Test
    void anyNameStaysWithinTheOutputAndIsReadByTheNextJob(MiniCluster cluster) throws Exception {
        Path out = directory.resolve("o u t");
        Map<String, byte[]> local =
                LocalJobRunner.run(TestJob.of(OddNames.class, out)).files().get("main");
        for (String output : List.of(out.toString(), "rondo:/odd")) {
            cluster.run(TestJob.of(OddNames.class, output));
            assertEquals(
                    2L * NAMES.size(),
                    cluster.run(TestJob.of(Copy.class, output, output + "-copy"))
                            .counters()
                            .get("rondo.output-records"));
        }
        for (int i = 0; i < PATHS.size(); i++) {
            String file = PATHS.get(i) + "/part-m-00000";
            byte[] expected = (i + "\n" + (i + NAMES.size()) + "\n").getBytes(StandardCharsets.UTF_8);
            assertArrayEquals(expected, local.get(file), file);
            assertArrayEquals(expected, cluster.store().readAll("/odd/" + file), file);
            // A URI names the file in any locale.
            URI uri = URI.create(
                    out.toUri() + file.replace("%", "%25").replace(" ", "%20").replace("é", "%C3%A9"));
            assertArrayEquals(expected, Files.readAllBytes(Path.of(uri)), file);
        }
    }

    @Test
    void directoriesOfASealedOutputLookAsTheyDoOnceItIsOpened(MiniCluster cluster) {
        cluster.run(TestJob.of(OddNames.class, "rondo:/sealed"));
        FileStore store = cluster.store();
        List<String> before = describe(store, "/sealed/y=1");
        assertEquals(6, before.size());
        assertEquals(Optional.empty(), store.status("/sealed/y="));
        assertEquals(
                "is-a-directory",
                assertThrows(RondoException.class, () -> store.readAll("/sealed/y=1"))
                        .code());
        store.delete("/sealed/country=NL", true);
        assertEquals(Optional.empty(), store.status("/sealed/country=NL"));
        assertEquals(before, describe(store, "/sealed/y=1"));
    }

    private static List<String> describe(FileStore store, String path) {
        PathStatus status = store.status(path).orElseThrow();
        List<String> all = new ArrayList<>(List.of(path + " " + status.length() + " " + status.mode() + " "
                + store.directoryAdmin().summary(path)));
        if (status.directory()) {
            store.list(path).forEach(child -> all.addAll(describe(store, child.path())));
        }
        return all;
    }

    /** Writes the keys alone, and refuses a second open file. */
    private static final class OneAtATime implements OutputFormat<Long, String> {
        private boolean open;

        @Override
        public RecordWriter<Long, String> open(OutputFile file) {
            assertFalse(open);
            open = true;
            return new RecordWriter<>() {
                @Override
                public void write(Long key, String value) throws IOException {
                    assertEquals(key, Long.valueOf(value.strip()));
                    byte[] text = (key + " ").getBytes(StandardCharsets.UTF_8);
                    file.write(text, 0, text.length);
                }

                @Override
                public void close() {
                    open = false;
                }
            };
        }

        @Override
        public String name() {
            return "keys";
        }
    }

    @Test
    void thousandsOfDirectoriesGetTheirRecordsInOrderThroughOneOpenFile() throws Exception {
        Program program = (plan, args) -> numbers(plan, 20_000)
                .map(n -> n + " ".repeat(1000))
                .write(new Output<>(args.get(0), new OneAtATime()), text -> "d" + Long.parseLong(text.strip()) % 5000);
        Map<String, byte[]> files = run(program).files().get("main");
        assertEquals(5000, files.size());
        for (int i = 0; i < 5000; i++) {
            assertEquals(
                    i + " " + (i + 5000) + " " + (i + 10_000) + " " + (i + 15_000) + " ",
                    new String(files.get("d" + i + "/part-m-00000"), StandardCharsets.UTF_8));
        }
    }

    private LocalJobRunner.Result run(Program program) throws Exception {
        return LocalJobRunner.run(program, 1, directory.resolve("out").toString());
    }

    @Test
    void recordsOfTypesThatTheProgramDoesNotShowAreWrittenToo() throws Exception {
        Program program = (plan, args) -> numbers(plan, 3)
                .reduce((key, values, out) -> out.emit(null, key == 1 ? "one" : key))
                .write(Text.values(args.get(0)), value -> value.getClass().getSimpleName());
        assertEquals("0\n2\none\n", run(program).text("main"));
    }

    @Test
    void tooManyDirectoriesAndTooLongNamesAreRefused() {
        assertTrue(refusal(n -> "d" + n).contains("more than 200000 directories"));
        assertTrue(refusal(n -> "😀".repeat(64)).contains("too long a name"));
        assertTrue(refusal(n -> "a/".repeat(32) + "a").contains("too long a name"));
    }

    private String refusal(Function1<Long, String> names) {
        return assertThrows(
                        IllegalArgumentException.class,
                        () -> run((plan, args) -> numbers(plan, 200_001).write(Text.values(args.get(0)), names)))
                .getMessage();
    }

    static final class Aside implements Mapper<Long, Void, Long, Row> {
        private Emitter<Long, Row> aside;

        @Override
        public void setup(TaskContext context) {
            aside = context.output("aside");
        }

        @Override
        public void map(Long id, Void none, Emitter<Long, Row> out) {
            (id == 0 ? aside : out).emit(id, new Row(id));
        }
    }

    public static final class Rows implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.output("aside", Parquet.rows(args.get(0) + "/aside"));
            plan.read(Range.of(4, 2))
                    .map(Aside.class)
                    .write(Parquet.rows(args.get(0) + "/main"), row -> "odd=" + row.id() % 2);
        }
    }

    @Test
    void directoriesAndNamedOutputsTakeFormatsWithASchema(MiniCluster cluster) throws Exception {
        cluster.run(TestJob.of(Rows.class, directory));
        assertEquals("0\n", ids("aside"));
        assertEquals("1\n3\n", ids("main/odd=1"));
    }

    private String ids(String path) throws Exception {
        return run((plan, args) -> plan.read(Parquet.rows(directory + "/" + path, Row.class))
                        .map(Row::id)
                        .write(Text.values(args.get(0))))
                .text("main");
    }
}
