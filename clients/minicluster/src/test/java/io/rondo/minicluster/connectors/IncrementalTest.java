package io.rondo.minicluster.connectors;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Lookup;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.SaveMode;
import io.rondo.api.Text;
import io.rondo.api.io.Increment;
import io.rondo.api.io.IncrementalSource;
import io.rondo.api.io.RecordReader;
import io.rondo.api.io.Split;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.client.JobFailed;
import io.rondo.client.JobResult;
import io.rondo.client.Jobs;
import io.rondo.client.Rondo;
import io.rondo.client.engine.Engine;
import io.rondo.client.engine.PositionJobs;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.LoadedProgram;
import io.rondo.engine.planned.position.Move;
import io.rondo.engine.planned.targets.PositionDirectory;
import io.rondo.engine.planned.targets.PositionEdit;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole jobs that read only what is new. Each run writes a directory of its own, which shows what it has read. */
@MiniClusterTest(shared = true)
@Tag("slow")
class IncrementalTest {
    @TempDir
    Path directory;

    private MiniCluster cluster;
    private Rondo rondo;
    private String position;
    private int runs;

    @BeforeEach
    void connect(MiniCluster shared) {
        cluster = shared;
        rondo = Rondo.on(cluster.engine());
        position = path("position");
    }

    @AfterEach
    void disconnect() {
        rondo.close();
    }

    static final class Copy implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0))).write(Text.values(args.get(1)));
        }
    }

    static final class OwnCopy implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0)).incremental(args.get(1))).write(Text.values(args.get(2)));
        }
    }

    static final class Enrich implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Dataset<String, String> facts = plan.read(Text.lines(args.get(0))).keyBy(line -> line.substring(0, 1));
            Dataset<String, String> names = plan.read(Text.lines(args.get(1))).keyBy(line -> line.substring(0, 1));
            Dataset<String, String> enriched = switch (args.get(2)) {
                case "join" -> facts.join(names, (fact, name) -> fact + " " + name);
                case "fullJoin" -> facts.fullJoin(names, (fact, name) -> fact + " " + name);
                default -> {
                    Lookup<String, String> table = names.lookup();
                    yield facts.mapWithKey((key, fact) -> fact + " " + table.get(key));
                }
            };
            enriched.write(Text.values(args.get(3)));
        }
    }

    record Span(long from, long to) implements Split {}

    /** The numbers below a limit that grows. */
    record Numbers(long limit, String path) implements IncrementalSource<Long, Long, Span> {
        @Override
        public Optional<String> positionPath() {
            return Optional.of(path);
        }

        @Override
        public Increment<Span> splitsAfter(Optional<String> last, long length) {
            long from = last.map(Long::parseLong).orElse(0L);
            return new Increment<>(from < limit ? List.of(new Span(from, limit)) : List.of(), Long.toString(limit));
        }

        @Override
        public List<Span> splits(long length) {
            return List.of(new Span(0, limit));
        }

        @Override
        public RecordReader<Long, Long> open(Span span) {
            return new RecordReader<>() {
                private long number = span.from() - 1;

                @Override
                public boolean next() {
                    return ++number < span.to();
                }

                @Override
                public Long key() {
                    return number;
                }

                @Override
                public Long value() {
                    return number;
                }

                @Override
                public void close() {}
            };
        }

        @Override
        public Class<Long> keyType() {
            return Long.class;
        }

        @Override
        public Class<Long> valueType() {
            return Long.class;
        }

        @Override
        public String name() {
            return "numbers";
        }
    }

    static final class Count implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(new Numbers(Long.parseLong(args.get(0)), args.get(1))).write(Text.values(args.get(2)));
        }
    }

    private String path(String name) {
        return "file:" + directory.resolve(name);
    }

    private Path put(String name, String content) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        return Files.writeString(directory.resolve(name), content);
    }

    /** The lines that a run has written, or "nothing new". */
    private String run(Jobs jobs, Class<? extends Program> program, String... arguments) throws Exception {
        Path out = directory.resolve("out-" + ++runs);
        JobResult result = jobs.run(
                program,
                Stream.concat(Stream.of(arguments), Stream.of("file:" + out)).toArray(String[]::new));
        if (result.nothingNew()) {
            assertFalse(Files.exists(out));
            return "nothing new";
        }
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.list(out)) {
            for (Path file : files.filter(one -> !one.endsWith("_SUCCESS")).toList()) {
                text.append(Files.readString(file));
            }
        }
        return String.join(",", text.toString().lines().sorted().toList());
    }

    private String copy(String input) throws Exception {
        return run(rondo.incremental(position), Copy.class, input);
    }

    private String copy() throws Exception {
        return copy(path("in"));
    }

    private String copyChanged(String policy) throws Exception {
        return run(rondo.incremental(position).setting("rondo.changed-files", policy), Copy.class, path("in"));
    }

    private String stored() throws IOException {
        return Files.readString(directory.resolve("position/_position"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"position", "in/within", "rondo:"})
    void eachFileIsReadOnceWhateverItsNameAndTime(String place) throws Exception {
        position = place.equals("rondo:") ? "rondo:/" + UUID.randomUUID() : path(place);
        put("in/m", "1\n");
        put("in/empty so far", "");
        assertEquals("1", copy());
        assertEquals("nothing new", copy());
        Files.setLastModifiedTime(put("in/a\t\\u0041\n", "2\n"), FileTime.fromMillis(0));
        put("in/empty so far", "3\n");
        put("in/below/m", "4\n");
        assertEquals("2,3,4", copy());
        assertEquals("nothing new", copy());
    }

    @Test
    void aRunWithoutNewsLeavesItsOutputAndPositionAlone() throws Exception {
        put("in/a", "1\n");
        Jobs jobs = rondo.incremental(position);
        jobs.run(Copy.class, path("in"), path("out"));
        String before = stored() + Files.readAttributes(directory.resolve("out/_SUCCESS"), "fileKey,lastModifiedTime");
        assertTrue(jobs.run(Copy.class, path("in"), path("out")).nothingNew());
        assertTrue(jobs.overwrite().run(Copy.class, path("in"), path("out")).nothingNew());
        assertEquals(
                before, stored() + Files.readAttributes(directory.resolve("out/_SUCCESS"), "fileKey,lastModifiedTime"));
        assertEquals(
                JobState.SUCCEEDED,
                cluster.run(OwnCopy.class, 0, path("in"), position, path("out")).state());
    }

    private Jobs strict() {
        return rondo.incremental(position).setting("rondo.fail-on-warning", "true");
    }

    private void assertWarns(String words) {
        JobFailed failure = assertThrows(JobFailed.class, () -> run(strict(), Copy.class, path("in")));
        assertEquals("warning", failure.code());
        assertTrue(failure.getMessage().contains(words), failure.getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"._COPYING_", ".filepart", ".TMP"})
    void anUploadIsReadOnceItHasItsName(String suffix) throws Exception {
        put("in/a", "1\n");
        Path upload = put("in/b" + suffix, "12");
        assertEquals("1", run(strict(), Copy.class, path("in")));
        assertEquals("nothing new", copy());
        Jobs demanding = rondo.incremental(position).setting("rondo.fail-on", "nothing-new");
        String said = assertThrows(Exception.class, () -> run(demanding, Copy.class, path("in")))
                .getMessage();
        assertTrue(said.contains("may still be growing: " + upload), said);
        Files.move(put("in/b" + suffix, "1234\n"), upload.resolveSibling("b"));
        assertEquals("1234", run(strict(), Copy.class, path("in")));
    }

    @Test
    void aYoungFileThatEndsWithinALineWaitsUnlessItsAgeIsSaidToSuffice() throws Exception {
        put("in/a", "1\n");
        Path upload = put("in/b", "2\n34");
        Path bracket = put("in/b.csv", "1,[a]");
        assertEquals("1", run(strict(), Copy.class, path("in")));
        Files.delete(bracket);
        Files.writeString(upload, "56\n", StandardOpenOption.APPEND);
        Files.setLastModifiedTime(
                put("in/old", "7"), FileTime.from(Instant.now().minusSeconds(120)));
        put("in/json", "[8]");
        assertEquals("2,3456,7,[8]", copy());
        put("in/c", "9");
        assertEquals("9", run(strict().setting("rondo.min-age", "0s"), Copy.class, path("in")));
    }

    @Test
    void aFileThatKeepsATemporaryNameIsReportedUnlessThePathAsksForIt() throws Exception {
        Files.setLastModifiedTime(put("in/a.part", "1\n"), FileTime.fromMillis(1_000));
        assertWarns("a.part");
        assertEquals("1", run(strict(), Copy.class, path("in") + "/*.part"));
    }

    @Test
    void aYoungFileWaitsAlsoIfItWasReadBefore() throws Exception {
        Jobs patient =
                rondo.incremental(position).setting("rondo.min-age", "1h").setting("rondo.changed-files", "read");
        Path first = put("in/a", "1\n");
        assertEquals("nothing new", run(patient, Copy.class, path("in")));
        Files.setLastModifiedTime(first, FileTime.fromMillis(1_000));
        Path second = put("in/b", "2\n");
        assertEquals("1", run(patient, Copy.class, path("in")));
        put("in/a", "1\n3\n");
        Files.setLastModifiedTime(second, FileTime.fromMillis(2_000));
        assertEquals("2", run(patient, Copy.class, path("in")));
        Files.setLastModifiedTime(first, FileTime.fromMillis(3_000));
        assertEquals("1,3", run(patient, Copy.class, path("in")));
    }

    @Test
    void aLinkToANewFileIsReportedButFilesOfOneLengthAndTimeAreNot() throws Exception {
        Files.setLastModifiedTime(put("in/a", "1\n"), FileTime.fromMillis(1_000));
        Files.setLastModifiedTime(put("in/b", "2\n"), FileTime.fromMillis(1_000));
        assertEquals("1,2", run(strict(), Copy.class, path("in")));
        Files.createSymbolicLink(directory.resolve("in/latest"), put("in/c", "3\n"));
        assertEquals("loaded-before", refusal(this::copy));
        assertEquals("3,3", run(strict().accept("loaded-before"), Copy.class, path("in")));
    }

    private static String refusal(Executable run) {
        return assertThrows(JobFailed.class, run).code();
    }

    private void losePosition() throws IOException {
        Files.move(directory.resolve("position"), directory.resolve("lost"));
    }

    @Test
    void aConstantRunIdHidesNoRefusal() throws Exception {
        Jobs jobs = rondo.incremental(position).mode(SaveMode.APPEND).setting("rondo.run-id", "daily");
        Path first = put("in/a", "1\n");
        jobs.run(Copy.class, path("in"), path("out"));
        Files.setLastModifiedTime(first, FileTime.fromMillis(1_000));
        put("in/b", "22\n");
        assertEquals("input-changed", refusal(() -> jobs.run(Copy.class, path("in"), path("out"))));
        assertFalse(jobs.setting("rondo.changed-files", "skip")
                .run(Copy.class, path("in"), path("out"))
                .nothingNew());
        losePosition();
        assertEquals("run-id-reused", refusal(() -> jobs.run(Copy.class, path("in"), path("out"))));
        Files.move(directory.resolve("in"), directory.resolve("done"));
        jobs.run(Copy.class, path("in"), path("out"));
    }

    @Test
    void aLostPositionIsNoticedWhateverTheArguments() throws Exception {
        Jobs jobs = rondo.incremental(position).mode(SaveMode.APPEND);
        put("in/a", "1\n");
        jobs.setting("day", "mon").run(Copy.class, path("in"), path("out"));
        losePosition();
        Jobs next = jobs.setting("day", "tue");
        assertEquals("position-lost", refusal(() -> next.run(Copy.class, path("in"), path("out"))));
        next.accept("position-lost").run(Copy.class, path("in"), path("out"));
        put("in/b", "22\n");
        next.run(Copy.class, path("in"), path("out"));
    }

    @Test
    void aDeletedFileThatComesBackWithItsTimeIsSkipped() throws Exception {
        Jobs jobs = rondo.incremental(position).mode(SaveMode.APPEND);
        Path first = put("in/a", "1\n");
        jobs.run(Copy.class, path("in"), path("out"));
        Path away = Files.move(first, directory.resolve("away"));
        put("in/b", "22\n");
        jobs.run(Copy.class, path("in"), path("out"));
        Files.move(away, first);
        assertTrue(jobs.run(Copy.class, path("in"), path("out")).nothingNew());
    }

    @Test
    void noRowIsLateAfterAResetOrForAnArchivedFile() throws Exception {
        Jobs jobs = rondo.incremental(position);
        Path first = put("in/a", "mon day\n");
        jobs.run(ByLine.class, path("in"), path("out"));
        Files.move(first, Files.createDirectory(directory.resolve("in/done")).resolve("a"));
        put("in/b", "tue night\n");
        jobs.run(ByLine.class, path("in"), path("out"));
        put("in/c", "tue morning\n");
        assertEquals("late-rows", refusal(() -> jobs.run(ByLine.class, path("in"), path("out"))));
        new PositionDirectory(cluster.engine().storage(position), position).remove();
        jobs.run(ByLine.class, path("in"), path("out"));
        put("in/d", "tue noon\n");
        assertEquals("late-rows", refusal(() -> jobs.run(ByLine.class, path("in"), path("out"))));
    }

    static final class ByLine implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0)))
                    .write(Text.values(args.get(1)).mode(SaveMode.OVERWRITE_PARTITIONS), line -> line.substring(0, 3));
        }
    }

    @Test
    void replacingAPartitionInTheStoreIsRefused() throws Exception {
        String out = "rondo:/" + UUID.randomUUID();
        put("in/a", "mon day\n");
        strict().run(ByLine.class, path("in"), out);
        put("in/b", "tuesday!\n");
        strict().run(ByLine.class, path("in"), out);
        put("in/c", "mon day\nmon day\n");
        JobFailed late = assertThrows(JobFailed.class, () -> strict().run(ByLine.class, path("in"), out));
        assertEquals("late-rows", late.code());
        assertTrue(late.getMessage().contains("replace the rows in mon of " + out), late.getMessage());
    }

    static final class NewLines implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0)))
                    .keyBy(line -> line)
                    .antiJoin(plan.read(Text.lines(args.get(1))).keyBy(line -> line))
                    .write(Text.values(args.get(1)).mode(SaveMode.OVERWRITE_PARTITIONS), line -> line.substring(0, 3));
        }
    }

    @Test
    void aJobThatOnlyLooksIntoItsOutputDoesNotAccountForItsRows() throws Exception {
        String out = "rondo:/" + UUID.randomUUID();
        put("in/a", "mon day\n");
        strict().run(ByLine.class, path("in"), out);
        put("in/b", "mon night\n");
        JobFailed late = assertThrows(JobFailed.class, () -> strict().run(NewLines.class, path("in"), out));
        assertEquals("late-rows", late.code());
    }

    @Test
    void aChangedFileIsReportedUntilItIsSkippedOrReadAgain() throws Exception {
        Path file = put("in/a", "1\n");
        copy();
        Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        put("in/b", "2\n");
        JobFailed touched = assertThrows(JobFailed.class, this::copy);
        assertEquals("input-changed", touched.code());
        assertTrue(touched.getMessage().contains(file + " (same length"), touched.getMessage());
        assertEquals("2", copyChanged("skip"));
        assertEquals("nothing new", copy());
        put("in/a", "1\n3\n");
        assertEquals("input-changed", assertThrows(JobFailed.class, this::copy).code());
        assertEquals("1,3", copyChanged("read"));
        assertEquals("nothing new", copy());
    }

    @Test
    void inTheStoreOnlyTheContentOfAFileCounts() throws Exception {
        String in = "/" + UUID.randomUUID();
        store(in + "/a", "1\n");
        assertEquals("1", copy("rondo:" + in + "/a"));
        store(in + "/a", "1\n");
        assertEquals("nothing new", copy("rondo:" + in + "/a"));
        store(in + "/a", "2\n");
        assertEquals(
                "input-changed",
                assertThrows(JobFailed.class, () -> copy("rondo:" + in + "/a")).code());
    }

    private void store(String path, String text) throws IOException {
        try (var out = cluster.store().create(path, true)) {
            out.write(text.getBytes(UTF_8), 0, text.length());
        }
    }

    @Test
    void removedFilesAreForgottenButNotThoseOutOfSight() throws Exception {
        Path gone = put("in/gone", "1\n");
        put("in/mounted/a", "2\n");
        copy();
        Files.move(directory.resolve("in"), directory.resolve("away"));
        assertEquals("input-missing", assertThrows(JobFailed.class, this::copy).code());
        Files.createDirectory(directory.resolve("in"));
        assertEquals("nothing new", copy());
        put("in/b", "3\n");
        assertEquals("3", copy());
        assertFalse(stored().contains(gone.getFileName().toString()));
        Files.move(directory.resolve("away/mounted"), directory.resolve("in/mounted"));
        assertEquals("nothing new", copy());
    }

    @Test
    void aPatternWhoseFilesWereTakenAwayHasNoNews() throws Exception {
        Path file = put("in/a.txt", "1\n");
        assertEquals("1", copy(path("in/*.txt")));
        Files.delete(file);
        assertEquals("nothing new", copy(path("in/*.txt")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"position", "rondo:"})
    void ofTwoRunsFromOnePositionTheLaterIsRefused(String place) throws Exception {
        position = place.equals("rondo:") ? "rondo:/" + UUID.randomUUID() : path(place);
        Engine engine = cluster.engine();
        for (String name : List.of("first", "second")) {
            put("in/" + name, name + "\n");
            try (LoadedProgram program = LoadedProgram.load(List.of(), OwnCopy.class.getName())) {
                Engine.PreparedJob late = engine.prepare(JobRequest.of(
                        program,
                        List.of(path("in"), position, path("late")),
                        List.of(),
                        Map.of(),
                        Settings.of(Map.of()),
                        SaveMode.ERROR_IF_EXISTS));
                assertEquals(name, copy());
                assertEquals(
                        "position-moved",
                        engine.await(late.start().get()).failure().code());
            }
            assertFalse(Files.exists(directory.resolve("late")));
            assertEquals("nothing new", copy());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"position", "rondo:"})
    void anEditAndARunFromOnePositionDoNotBothCommit(String place) throws Exception {
        position = place.equals("rondo:") ? "rondo:/" + UUID.randomUUID() : path(place);
        Engine engine = cluster.engine();
        Supplier<List<Move>> forgetting = () ->
                List.of(new PositionEdit(position, engine::storage, engine.paths()::uri).forget(List.of(path("in/a"))));
        put("in/a", "1\n");
        copy();
        List<Move> stale = forgetting.get();
        put("in/b", "2\n");
        assertEquals("2", copy());
        assertEquals(
                "position-moved",
                assertThrows(RondoException.class, () -> PositionJobs.commit(engine, stale, Map.of()))
                        .code());

        put("in/c", "3\n");
        try (LoadedProgram program = LoadedProgram.load(List.of(), OwnCopy.class.getName())) {
            Engine.PreparedJob late = engine.prepare(JobRequest.of(
                    program,
                    List.of(path("in"), position, path("late")),
                    List.of(),
                    Map.of(),
                    Settings.of(Map.of()),
                    SaveMode.ERROR_IF_EXISTS));
            PositionJobs.commit(engine, forgetting.get(), Map.of());
            assertEquals(
                    "position-moved", engine.await(late.start().get()).failure().code());
        }
        assertEquals("1,3", copy());
    }

    @Test
    void aPositionThatIsNotThisInputsIsRefusedAndKept() throws Exception {
        put("in/a", "1\n");
        put("other/a", "1\n");
        copy();
        assertEquals(
                "position-of-other-input",
                assertThrows(JobFailed.class, () -> copy(path("other"))).code());
        put("position/_position", stored().replace("file\ta", "file\tb"));
        for (String wrong : List.of("position", "out-1", "other", "other/a")) {
            position = path(wrong);
            assertEquals(
                    "position-unusable",
                    assertThrows(JobFailed.class, this::copy).code(),
                    wrong);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"join", "lookup"})
    void theOptionLeavesTheOtherSideWhole(String how) throws Exception {
        put("names/all", "a=A\nb=B\n");
        put("in/1", "a1\n");
        Jobs jobs = strict();
        assertEquals("a1 a=A", run(jobs, Enrich.class, path("in"), path("names"), how));
        put("names/all", "a=A\nb=Bee\n");
        assertEquals("nothing new", run(jobs, Enrich.class, path("in"), path("names"), how));
        put("in/2", "b2\n");
        assertEquals("b2 b=Bee", run(jobs, Enrich.class, path("in"), path("names"), how));
    }

    @Test
    void aSourceGoesOnFromItsOwnText() throws Exception {
        assertEquals("0,1", run(rondo, Count.class, "2", position));
        assertEquals("nothing new", run(rondo, Count.class, "2", position));
        assertEquals("2,3", run(rondo, Count.class, "4", position));
    }

    @Test
    void whatCannotKeepAPositionRefusesItOrLeavesItAlone() throws Exception {
        put("in/a", "1\n");
        String in = path("in");
        String at = position;
        assertRefused("which side", () -> run(rondo.incremental(at), Enrich.class, in, in, "fullJoin"));
        assertRefused("no effect", () -> run(rondo.incremental(path("more")), OwnCopy.class, in, at));
        assertRefused(
                "store and collect",
                () -> rondo.collect(plan -> plan.read(Text.lines(in).incremental(at))));
        assertEquals(
                "1\n",
                LocalJobRunner.run(TestJob.of(OwnCopy.class, in, at, path("out")))
                        .text("main"));
        assertFalse(Files.exists(directory.resolve("position")));
    }

    private static void assertRefused(String words, Executable run) {
        String message = assertThrows(JobFailed.class, run).getMessage();
        assertTrue(message.contains(words), message);
    }
}
