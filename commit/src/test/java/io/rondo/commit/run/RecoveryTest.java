package io.rondo.commit.run;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.SaveMode;
import io.rondo.base.config.Settings;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.time.Clock;
import io.rondo.commit.output.ForeignOutput;
import io.rondo.dfs.model.Kept;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.planned.targets.NothingNew;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.JobSubmission.ProgramCode;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment.RunOutput;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.OutputAction;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.jobmaster.client.submit.Artifacts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.zip.CRC32C;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs that die or pause, on a file system in memory. {@code KilledRunsTest} has real processes, locks and tables. */
class RecoveryTest {
    private static final String ALL = "mem:/x/a,ledger,mem:/y/b";
    private static final long SEED = Long.getLong("rondo.seed", 1);
    private static final int HISTORIES = Integer.getInteger("rondo.histories", 60);
    /** More than a run makes. */
    private static final int MAX_CHANGES = 80;

    /** A directory, a file, its content and a rename. */
    private static final int CHANGES_OF_DECISION = 4;

    private static final AttemptId STEP = new AttemptId("j1-1", StageKind.OUTPUT.stage(), 0, 0);
    private static final Report DONE = new Report.OutputDone(STEP, "");

    private final World world = new World();

    @Test
    @Tag("full")
    void afterADeathAtAnyChangeTheNextRunLeavesEachOutputOnce() throws IOException {
        int first = 0;
        while (deaths(ALL, false, first, Integer.MAX_VALUE) > 0) {
            first++;
        }
        assertTrue(first > MAX_CHANGES / 2 && first <= MAX_CHANGES, "a run makes " + first + " changes");
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {ALL + ";false", ALL + ";true", "ledger;false", "mem:/x/a;true"})
    void theNextRunMayDieAtAnyChangeToo(String outputs, boolean overwrite) throws IOException {
        Random random = new Random(SEED);
        for (int i = 0; i < HISTORIES; i++) {
            deaths(outputs, overwrite, random.nextInt(MAX_CHANGES), random.nextInt(MAX_CHANGES / 2));
        }
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"APPEND, 2", "OVERWRITE_PARTITIONS, 1"})
    void afterADeathAtAnyChangeTheNextRunHasAddedOnce(SaveMode mode, int parts) throws IOException {
        Random random = new Random(SEED);
        boolean died = true;
        for (int first = 0; died; first++) {
            World adding = new World();
            adding.process().run(ALL, false);
            adding.booked.clear();
            adding.mode = mode;
            died = adding.process(first).run(ALL, false).died();
            boolean again = died;
            for (int changes : new int[] {random.nextInt(MAX_CHANGES), Integer.MAX_VALUE}) {
                again = again
                        && (adding.booked.isEmpty() || hasRecord(adding))
                        && adding.process(changes).run(ALL, false).died();
            }
            adding.process().recover("mem:/x/a");
            String history = "a death after " + first + " changes";
            assertEquals(List.of(), adding.hidden(), history);
            assertEquals(1, adding.booked.size(), history);
            for (String output : List.of("mem:/x/a/part", "mem:/y/b/part")) {
                assertEquals(
                        parts,
                        adding.files.keySet().stream()
                                .filter(path -> path.startsWith(output))
                                .count(),
                        history);
            }
        }
    }

    /** The run has committed, and died with all files of its output in a hidden directory, whose URI is returned. */
    private String dieWhileAdding() throws IOException {
        world.process().run("mem:/x/a", false);
        world.mode = SaveMode.APPEND;
        World.Runner dying = world.process();
        dying.beforeEachChange(() -> {
            if (!world.files.containsKey("mem:/x/a")) {
                dying.dieAfter(0);
            }
        });
        dying.run("mem:/x/a", false);
        return "mem:/x/.a.rondo-adding-" + dying.submission().submission() + "/out";
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theAdvisedCommandGivesARunUpAndKeepsTheEarlierOutput(boolean recordLost) throws IOException {
        String aside = dieWhileAdding();
        world.files.put("mem:/x/a", Optional.of(new byte[1]));
        world.files.keySet().removeIf(path -> recordLost && path.contains(".rondo-run-"));
        String said = assertThrows(RondoException.class, () -> world.process().recover("mem:/x/a"))
                .getMessage();
        String[] words = said.replaceFirst(".*--give-up (.*)\\.", "$1").split(" ", -1);
        world.passTime();
        refusal("destination-in-the-way", () -> world.process().giveUp(words[0], words[1]));
        assertTrue(world.files.containsKey(aside + "/part-m-00000"));

        world.files.remove("mem:/x/a");
        world.passTime();
        world.process().giveUp(words[0], words[1]);
        assertTrue(world.files.containsKey("mem:/x/a/part-m-00000"));
        assertEquals(List.of(), world.hidden());
    }

    @Test
    void aJobOnAClusterFinishesTheDeadRunThatItRepeats() throws IOException {
        dieAfterDecision(ALL);
        assertTrue(assertThrows(NothingNew.class, () -> world.process().planForCluster(ALL))
                .hasCommitted());
        assertOnce(world, ALL, "");
    }

    @Test
    void aLivingRunIsNotGivenUp() throws IOException {
        World.Runner living = world.process();
        living.prepare(ALL, false);
        refusal(
                "output-reserved",
                () -> world.process().giveUp(living.submission().submission(), "mem:/y/b"));
        living.commit();
        living.end();
        assertOnce(world, ALL, "");
    }

    @Test
    void aJobOnAClusterUndoesADeadRunButNoLivingOne() throws IOException {
        world.process().prepare(ALL, false);
        List<String> before = world.hidden();
        world.process().planForCluster(ALL);
        assertEquals(before, world.hidden());
        world.passTime();
        world.process().planForCluster(ALL);
        assertEquals(List.of(), world.hidden());
        assertEquals(Set.of(), world.open);
    }

    @Test
    void anObstacleThatCannotBeMovedIsReportedToo() {
        assertEquals(
                "It may not be written",
                RunOutputs.reason(RondoException.retryable("destination-in-the-way", "It may not be written.")));
    }

    /** Runs a job until it has succeeded, as a scheduler would, checks the result, and returns how many runs died. */
    private static int deaths(String outputs, boolean overwrite, int first, int second) throws IOException {
        World world = new World();
        if (overwrite) {
            world.process().run(outputs, true);
            world.booked.clear();
        }
        int deaths = 0;
        for (int changes : new int[] {first, second, Integer.MAX_VALUE}) {
            if (!world.booked.isEmpty() && !hasRecord(world)) { // only its place is left; a new run would be a new job
                world.process().recover(outputs.startsWith("mem:") ? "mem:/x/a" : "mem:/runs");
                break;
            }
            if (!world.process(changes).run(outputs, overwrite).died()) {
                break;
            }
            deaths++;
        }
        assertOnce(world, outputs, "deaths after " + first + " and " + second + " changes");
        return deaths;
    }

    private static boolean hasRecord(World world) {
        return world.files.keySet().stream().anyMatch(path -> path.endsWith("/record/content"));
    }

    private static void assertOnce(World world, String outputs, String history) {
        assertEquals(List.of(), world.hidden(), history);
        assertEquals(Set.of(), world.open, history);
        assertEquals(outputs.contains("ledger") ? 1 : 0, world.booked.size(), history);
        for (String output : outputs.split(",")) {
            if (!output.equals("ledger")) {
                assertTrue(world.files.containsKey(output + "/part-m-00000"), history);
                assertEquals(0, world.files.get(output + "/_SUCCESS").orElseThrow().length, history);
                String writer =
                        new String(world.files.get(output + "/part-m-00000").orElseThrow(), StandardCharsets.UTF_8);
                world.booked.forEach(job -> assertTrue(writer.contains(job.substring("j1-1-".length())), history));
            }
        }
    }

    private static String refusal(String code, Executable action) {
        RondoException refused = assertThrows(RondoException.class, action);
        assertEquals(code, refused.code(), refused.getMessage());
        return refused.getMessage();
    }

    /** Leaves a run that has written COMMIT and published nothing. */
    private void dieAfterDecision(String outputs) throws IOException {
        World.Runner doomed = world.process();
        doomed.prepare(outputs, false);
        doomed.dieAfter(CHANGES_OF_DECISION);
        assertThrows(RuntimeException.class, doomed::commit);
        doomed.end();
        assertTrue(world.files.keySet().stream().anyMatch(path -> path.endsWith("/decision")));
        world.passTime();
    }

    @ParameterizedTest
    @EnumSource(names = {"OVERWRITE", "APPEND", "OVERWRITE_PARTITIONS"})
    void aCommittedRunThatHasReadItsOutputIsNotAppliedTwice(SaveMode mode) throws IOException {
        world.process().run("mem:/x/a", false);
        world.files.put("mem:/x/a/part-m-00000", Optional.of("1\n".getBytes(StandardCharsets.UTF_8)));
        world.mode = mode;
        world.input = Optional.of("mem:/x/a");
        world.process().dyingBeforeExit().run("mem:/x/a", false);
        world.files.put("mem:/x/a/part-m-00001", Optional.of("2\n".getBytes(StandardCharsets.UTF_8))); // its result
        assertFalse(world.process().prepare("mem:/x/a", false));
        assertTrue(world.process().prepare("mem:/x/a", false), "once that was reported, it is a new job");
    }

    @Test
    void aLivingRunIsLeftAlone() throws IOException {
        World.Runner living = world.process();
        living.prepare(ALL, false);
        assertEquals(
                Recovered.Outcome.RUNNING,
                world.process().recover("mem:/y/b").get(0).outcome());
        refusal("output-reserved", () -> world.process().run("mem:/y/b,mem:/x/a", false));
        living.commit();
        living.end();
        assertOnce(world, ALL, "");
    }

    @Test
    void aRunThatWasTakenForDeadCannotCommit() throws IOException {
        World.Runner paused = world.process();
        paused.prepare(ALL, false);
        world.passTime();
        world.process().run(ALL, false);
        refusal("run-taken-over", paused::commit);
        paused.end();
        assertOnce(world, ALL, "");
    }

    @Test
    void aRunCannotCommitAfterAnAbortWhoseRecoveryIsUnfinished() throws IOException {
        World.Runner paused = world.process();
        paused.prepare(ALL, false);
        world.passTime();
        String said = world.process().recover("mem:/x/a").get(0).text();
        assertTrue(said.startsWith("Undid ") && said.contains("Not cleaned: ledger (no program)"), said);
        refusal("run-taken-over", paused::commit);
        paused.end();
        world.process().run(ALL, false);
        assertOnce(world, ALL, "");
    }

    @Test
    void theCommandThatLacksTheProgramIsNotAdvisedAgain() throws IOException {
        world.process().prepare(ALL, false);
        world.passTime();
        Recovered undone = world.process().recover("mem:/x/a").get(0);
        assertTrue(undone.text().contains("Try bin/rondo recover mem:/x/a, or clean"), undone.text());
        List<String> reasons = List.of("ledger (use bin/rondo recover --program JAR)");
        String said = new Recovered(undone.run(), undone.outcome(), Map.of(), reasons, true).text();
        assertTrue(said.contains("JAR). Or clean its sinks"), said);
    }

    @Test
    void aRunForAnotherDirectoryFinishesTheOneWithItsSink() throws IOException {
        dieAfterDecision("mem:/x/monday,ledger");
        world.process().run("mem:/x/tuesday,ledger", false);
        assertEquals(2, world.booked.size());
        assertTrue(world.files.containsKey("mem:/x/monday") && world.files.containsKey("mem:/x/tuesday"));
        assertEquals(List.of(), world.hidden());
    }

    @ParameterizedTest
    @CsvSource({"ledger, 1", "ledger tuesday, 2"})
    void aRunIsFoundThoughRejectsGoElsewhereEachDay(String next, int booked) throws IOException {
        world.jobSettings = Map.of("rondo.rejects", "mem:/logs/monday/bad");
        dieAfterDecision("ledger");
        world.jobSettings = Map.of("rondo.rejects", "mem:/logs/tuesday/bad");
        world.process().run(next, false);
        assertEquals(booked, world.booked.size());
        assertTrue(world.files.containsKey("mem:/logs/monday/bad"));
        assertEquals(List.of(), world.hidden());
    }

    /** In 0.4.0, a job that reads no files of rows has no such output. */
    @Test
    void aRunWithoutAnOutputOfRejectsIsTheSameJob() throws IOException {
        dieAfterDecision("ledger");
        world.jobSettings = Map.of("rondo.rejects", "mem:/bad");
        assertFalse(world.process().prepare("ledger", false));
        assertOnce(world, "ledger", "");
    }

    @Test
    void anotherJobFinishesTheRunAndThenFindsItsOutputTaken() throws IOException {
        dieAfterDecision("mem:/x/a,mem:/y/b");
        refusal("output-exists", () -> world.process().run("mem:/y/b", false));
        assertOnce(world, "mem:/x/a,mem:/y/b", "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mem:/x/a", "mem:/x/a,mem:/y/b"})
    void anOutputMayBeRemovedBeforeTheRecovery(String outputs) throws IOException {
        World.Runner doomed = world.process();
        doomed.prepare(outputs, false);
        doomed.commit();
        doomed.dieAfter(1);
        assertThrows(World.Death.class, doomed::end);
        world.files.keySet().removeIf(path -> path.startsWith("mem:/x/a") || path.startsWith("mem:/y/b"));
        world.files.keySet().removeIf(path -> path.matches("mem:/x/\\.a\\.rondo-[0-9a-f]{8}-.*"));
        world.passTime();
        world.process().run(outputs, false);
        assertOnce(world, outputs, "");
    }

    @Test
    void aSinkIsPublishedUntilThatHoldsWhateverItThrows() throws IOException {
        World.Runner driver = world.process();
        driver.prepare(ALL, false);
        for (int i = 0; i < 10; i++) {
            world.obstacles.addAll(List.of(new IOException("locked"), new IllegalStateException("locked")));
        }
        driver.commit((note, millis) -> note.matches("Committed, but publication is blocked: ledger: .*locked.*"));
        driver.end();
        assertOnce(world, ALL, "");
    }

    @Test
    void aPublicationThatIsGivenUpIsLeftToARecoveryWhichRetriesToo() throws IOException {
        World.Runner driver = world.process();
        driver.prepare(ALL, false);
        world.obstacles.addAll(List.of(new IllegalStateException("locked"), new IllegalStateException("locked")));
        refusal("publication-failed", () -> driver.commit((note, millis) -> false));
        driver.end();
        assertFalse(world.process().prepare(ALL, false));
        assertOnce(world, ALL, "");
    }

    @Test
    void aBlockedPublicationEndsWhenARecoveryHasTakenOver() throws IOException {
        World.Runner driver = world.process();
        driver.prepare(ALL, false);
        world.obstacles.add(new IllegalStateException("locked"));
        refusal(
                "outcome-unknown",
                () -> driver.commit((note, millis) -> {
                    world.passTime();
                    return !assertDoesNotThrow(() -> world.process().prepare(ALL, false));
                }));
        driver.end();
        assertOnce(world, ALL, "");
    }

    @Test
    void aCommittedRunWaitsForItsSinks() throws IOException {
        dieAfterDecision(ALL);
        String said = refusal("recovery-failed", () -> world.process().run("mem:/x/a", true));
        assertTrue(said.contains("only its own program can publish ledger"), said);
        assertFalse(world.process().prepare(ALL, false));
        assertOnce(world, ALL, "");
    }

    @Test
    void aDecisionThatIsDamagedOrOfALaterReleaseIsNotGuessed() throws IOException {
        dieAfterDecision(ALL);
        byte[] bytes = world.files.entrySet().stream()
                .filter(file -> file.getKey().endsWith("/decision/content"))
                .map(Map.Entry::getValue)
                .flatMap(Optional::stream)
                .findFirst()
                .orElseThrow();
        bytes[Integer.BYTES] = Byte.MAX_VALUE;
        assertTrue(refusal("recovery-failed", () -> world.process().run(ALL, false))
                .contains("damaged"));
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, bytes.length - Integer.BYTES);
        ByteBuffer.wrap(bytes).putInt(bytes.length - Integer.BYTES, (int) crc.getValue());
        assertTrue(refusal("recovery-failed", () -> world.process().run(ALL, false))
                .contains("later release"));
        assertFalse(world.files.containsKey("mem:/x/a"));
    }

    @Test
    void aReservationWithoutARecordIsKept() throws IOException {
        dieAfterDecision(ALL);
        world.files.keySet().removeIf(path -> path.startsWith("mem:/x"));
        assertTrue(refusal("output-reserved", () -> world.process().run(ALL, false))
                .contains("is not there"));

        String earlier = new UUID(1, 2).toString();
        new ForeignOutput(
                        new MemoryFiles(world.files, Set.of(), Set.of(), () -> {}),
                        new OutputTarget("", "mem:/z/old", false),
                        new ForeignOutput.Owner(earlier, "j1-1"))
                .reserve();
        List<String> before = world.hidden();
        refusal("output-reserved", () -> world.process().run("mem:/z/old", false));
        assertTrue(refusal("output-reserved", () -> world.process().recover("mem:/z/old"))
                .contains("--give-up " + earlier + " mem:/z/old"));
        assertEquals(before, world.hidden());
        world.process().giveUp(earlier, "mem:/z/old");
        world.process().run("mem:/z/old", false);
    }

    @Test
    void aCopyOfARunDoesNotActOnTheOriginal() throws IOException {
        World.Runner living = world.process();
        living.prepare("mem:/x/a", false);
        Map.copyOf(world.files).forEach((path, bytes) -> world.files.put(path.replace("mem:/x", "mem:/copy"), bytes));
        world.passTime();
        assertTrue(refusal("recovery-failed", () -> world.process().recover("mem:/copy"))
                .contains("copied"));
        living.commit();
        living.end();
        assertTrue(world.files.containsKey("mem:/x/a/_SUCCESS"));
    }

    private String place() {
        return world.hidden().stream()
                .filter(path -> path.contains(".rondo-run-"))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {ALL, "ledger"})
    void anotherUsersRunIsRecoveredOnlyByItsName(String outputs) throws IOException {
        dieAfterDecision(outputs);
        world.foreign.add(place());
        Map<String, Optional<byte[]>> before = new TreeMap<>(world.files);
        String said = refusal("output-reserved", () -> world.process().run(outputs, false));
        assertTrue(said.contains("rondo recover " + place()), said);
        refusal("output-reserved", () -> world.process().recover(place().substring(0, place().lastIndexOf('/'))));
        assertEquals(before, world.files);
        said = refusal("recovery-failed", () -> world.process().recover(place()));
        assertTrue(said.contains("it has committed"), said);
    }

    @Test
    void aRunWithASquashedOwnerIsRecoveredByTheSameCommand() throws IOException {
        dieAfterDecision(ALL);
        world.squashed.add(place());
        world.process().run(ALL, false);
        assertOnce(world, ALL, "squashed");
    }

    @Test
    void aRunWithASquashedOwnerIsFollowedOnlyWithinItsDirectory() throws IOException {
        dieAfterDecision("mem:/x/a,mem:/y/b");
        world.squashed.add(place());
        String said = refusal("output-reserved", () -> world.process().recover("mem:/x/a"));
        assertTrue(said.contains("also writes mem:/y/b") && said.contains("rondo recover " + place()), said);
        world.process().recover(place());
        assertEquals(List.of(), world.hidden());

        dieAfterDecision("mem:/x/c,mem:/x/d");
        world.squashed.add(place());
        world.process().recover("mem:/x/c");
        assertEquals(List.of(), world.hidden());
    }

    @Test
    void aRunWithASquashedOwnerDoesNotChooseTheCodeThatIsRun() throws IOException {
        dieAfterDecision("mem:/x/a,ledger");
        world.squashed.add(place());
        MemoryFiles files = new MemoryFiles(world.files, Set.of(), world.squashed, () -> {});
        Recovery recovery = new Recovery(new RunSites(uri -> files, Settings.of(Map.of()), world), recovered -> {});
        String said = refusal(
                "recovery-failed",
                () -> recovery.at("mem:/x/a", (run, own) -> {
                    throw RondoException.user("jar-missing", own ? "trusted" : "doubted");
                }));
        assertTrue(said.contains("doubted"), said);
    }

    @Test
    void anotherUsersRunBesideTheOutputIsIgnored() throws IOException {
        dieAfterDecision("mem:/x/monday,ledger");
        world.foreign.add(place());
        List<String> before = world.hidden();
        world.process().run("mem:/x/tuesday,ledger", false);
        assertEquals(before, world.hidden());
    }

    @Test
    void aSubmissionThatIsAPathIsRefused() throws IOException {
        MemoryFiles files = new MemoryFiles(world.files, Set.of(), Set.of(), () -> {});
        String uri = "mem:/x/.a.rondo-run-" + new UUID(0, 0);
        List<OutputTarget> outputs = List.of(new OutputTarget("", "mem:/x/a", false));
        new RunLog(new DirectoryPlace(files, uri, world))
                .begin(new RunRecord(uri, "j1-1", "x/data", "", "", outputs, Map.of(), null, false));
        files.makeDirectories("mem:/x/.a.rondo-x/data");
        refusal("recovery-failed", () -> world.process().run("mem:/x/a", false));
        assertTrue(world.files.containsKey("mem:/x/.a.rondo-x/data"));
    }

    /** An earlier release refuses any version but 1, and would else publish the file as a directory. */
    @ParameterizedTest
    @CsvSource({"false, 1", "true, 2"})
    void onlyTheRecordOfASingleFileHasTheSecondVersion(boolean singleFile, byte version) throws IOException {
        MemoryFiles files = new MemoryFiles(world.files, Set.of(), Set.of(), () -> {});
        String uri = "mem:/x/.a.rondo-run-" + new UUID(0, 0);
        List<OutputTarget> outputs = List.of(new OutputTarget("", "mem:/x/a", false, Kept.NONE, singleFile));
        DirectoryPlace place = new DirectoryPlace(files, uri, world);
        new RunLog(place)
                .begin(new RunRecord(uri, "j1-1", new UUID(0, 1).toString(), "", "", outputs, Map.of(), null, false));
        assertEquals(version, place.read("record").orElseThrow()[Integer.BYTES]);
        assertEquals(outputs, new RunLog(place).record().orElseThrow().outputs());
    }

    @Test
    void aPlaceIsPrivateAndALinkIsNone(@TempDir Path directory) throws IOException {
        LocalStorage storage = new LocalStorage();
        ForeignOutput output = new ForeignOutput(
                storage, new OutputTarget("", directory.toUri() + "a", false), new ForeignOutput.Owner("", ""));
        try (DirectoryPlace place = DirectoryPlace.makeBeside(output, storage, Clock.SYSTEM)) {
            Path path = LocalStorage.path(place.uri());
            assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(path)));
            assertTrue(place.isOwn());
            assertFalse(storage.isOwn(
                    Files.createSymbolicLink(directory.resolve("link"), path).toString()));
        }
    }

    @Test
    void aChangedJarIsNeitherLoadedNorTheSameWork(@TempDir Path directory) throws IOException {
        World.Runner runner = world.process();
        JobSubmission job = runner.planned("ledger", false, start -> runner.submission());
        Path jar = directory.resolve("job.jar");
        JobSubmission first = withJar(job, Files.writeString(jar, "first"));
        assertTrue(Sinks.hasSameJars(first.code()));
        JobSubmission second = withJar(job, Files.writeString(jar, "other"));
        assertFalse(Sinks.hasSameJars(first.code()));
        assertNotEquals(WorkDigest.of(first, List.of()), WorkDigest.of(second, List.of()));
    }

    @Test
    void aJarThatIsPackedAgainIsTheSameWork(@TempDir Path directory) throws IOException {
        World.Runner runner = world.process();
        JobSubmission job = runner.planned("ledger", false, start -> runner.submission());
        Path jar = directory.resolve("job.jar");

        String first = WorkDigest.of(withJar(job, packed(jar, "code", 2020)), List.of());

        assertEquals(first, WorkDigest.of(withJar(job, packed(jar, "code", 2021)), List.of()));
        assertNotEquals(first, WorkDigest.of(withJar(job, packed(jar, "edoc", 2020)), List.of()));
    }

    private static Path packed(Path jar, String content, int year) throws IOException {
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            ZipEntry entry = new ZipEntry("Job.class");
            entry.setTimeLocal(LocalDateTime.of(year, 1, 1, 0, 0));
            out.putNextEntry(entry);
            out.write(content.getBytes(StandardCharsets.UTF_8));
        }
        return jar;
    }

    private static JobSubmission withJar(JobSubmission job, Path jar) {
        ProgramCode code = new ProgramCode("Job", List.of(), List.of(new Artifacts(null, true).bring("jar", jar)));
        return new JobSubmission(
                job.submission(),
                job.name(),
                job.user(),
                code,
                job.fingerprint(),
                job.jobFile(),
                1,
                0,
                job.outputs(),
                job.settings(),
                job.stages());
    }

    @Test
    void aPasswordAfterItsOptionIsNeitherRecordedNorDigested() throws IOException {
        dieAfterDecision("ledger --password hunter2");
        for (Optional<byte[]> content : world.files.values()) {
            assertFalse(new String(content.orElse(new byte[0]), StandardCharsets.ISO_8859_1).contains("hunter2"));
        }
        world.process().run("ledger --password changed", false);
        assertOnce(world, "ledger", "");
    }

    @Test
    void anArgumentThatLooksLikeASecretTellsRunsApart() throws IOException {
        dieAfterDecision("ledger --page-token 17");
        world.process().run("ledger --page-token 18", false);
        assertEquals(2, world.booked.size());
    }

    @Test
    void aSettingThatLooksLikeASecretTellsRunsApart() {
        assertNotEquals(work(List.of(), Map.of("page.token", "17")), work(List.of(), Map.of("page.token", "18")));
    }

    @Test
    @Tag("full")
    void aChangedPasswordMakesNoOtherWork() {
        for (String word : List.of("jdbc:x://h/db?password=%s&schema=%s", "postgres://me:%s@h/%s")) {
            String first = work(List.of(word.formatted("old", "a")), Map.of());
            assertEquals(first, work(List.of(word.formatted("new", "a")), Map.of()));
            assertNotEquals(first, work(List.of(word.formatted("old", "b")), Map.of()));
        }
        assertEquals(
                work(List.of("--password", "old"), Map.of("db.password", "old")),
                work(List.of("--password", "new"), Map.of("db.password", "new")));
    }

    @Test
    void aLineBreakInAnArgumentDoesNotMakeItTwo() {
        assertNotEquals(work(List.of("a", "b"), Map.of()), work(List.of("a\nargument 1 b"), Map.of()));
    }

    private static String work(List<String> arguments, Map<String, String> settings) {
        ProgramCode code = new ProgramCode("Job", arguments, List.of());
        return WorkDigest.of(new JobSubmission("", "", "", code, "", "/job", 1, 0, List.of(), settings), List.of());
    }

    @Test
    void aSuccessThatNobodyHasLearnedOfIsNotRepeated() throws IOException {
        dieAfterDecision("ledger");
        world.process().dyingBeforeExit().run("ledger", false);
        world.process().run("ledger", false);
        assertOnce(world, "ledger", "");
    }

    @Test
    void aCommitOutlastsARunWhosePlanningFails() throws IOException {
        dieAfterDecision("ledger");
        world.planningFails = true;
        assertThrows(IOException.class, () -> world.process().run("ledger", false));
        world.planningFails = false;
        world.process().run("ledger", false);
        assertOnce(world, "ledger", "");
    }

    @Test
    void rowsAreNotAppendedAgainBecauseADirectoryWasTakenAway() throws IOException {
        World.Runner doomed = world.process();
        doomed.prepare("mem:/x/a,ledger", false);
        doomed.commit();
        doomed.dieAfter(1);
        assertThrows(World.Death.class, doomed::end);
        world.files.keySet().removeIf(path -> path.startsWith("mem:/x/a"));
        world.passTime();
        world.process().run("mem:/x/a,ledger", false);
        assertOnce(world, "ledger", "");
    }

    @Test
    void aRunThatAnotherHasFinishedDoesNotAskToBeRunAgain() throws IOException {
        World.Runner paused = world.process();
        paused.prepare(ALL, false);
        paused.beforeEachChange(() -> {
            if (world.booked.isEmpty() && world.files.containsKey(place() + "/decision")) {
                world.passTime();
                assertFalse(assertDoesNotThrow(() -> world.process().prepare(ALL, false)));
            }
        });
        refusal("outcome-unknown", paused::commit);
        paused.end();
        assertOnce(world, ALL, "");
    }

    @Test
    void aSuccessIsReportedOnceThoughCleaningKeepsFailing() throws IOException {
        dieAfterDecision("ledger");
        world.ledgerRefusesCleaning = true;
        for (int runs = 1; runs <= 3; runs++) {
            world.process().run("ledger", false);
            assertEquals(runs, world.booked.size());
        }
        world.ledgerRefusesCleaning = false;
        world.process().run("ledger", false);
        assertEquals(4, world.booked.size());
        assertEquals(List.of(), world.hidden());
    }

    @Test
    void aReservedSinkThatTheMasterGivesUpKeepsTheLog() throws IOException {
        World.Runner runner = world.process();
        MasteredRun run = runner.planned("ledger", false, start -> new MasteredRun(start.run(runner.submission())));
        take(run, OutputAction.RESERVE, DONE);
        run.end();
        assertTrue(hasRecord(world));
        world.process().run("ledger", false);
        assertOnce(world, "ledger", "");
    }

    @Test
    void aMasterRepeatsAFailedPublicationOnlyUntilARecoveryHasEndedTheRun() throws IOException {
        World.Runner runner = world.process();
        Run begun = runner.planned("ledger", false, start -> start.run(runner.submission()));
        MasteredRun run = new MasteredRun(begun);
        Report failed =
                new Report.Failed(STEP, ErrorKind.RETRYABLE, "io-failed", "a later call has taken over", "", "");
        take(run, OutputAction.RESERVE, DONE);
        take(run, OutputAction.PREPARE, DONE);
        assertTrue(run.decide(true, Map.of()));
        assertTrue(run.decide(false, Map.of()), "a kill comes too late");
        assertEquals(failed, take(run, OutputAction.PUBLISH, failed));

        begun.log().remove(); // the last step of a recovery
        assertEquals("run-taken-over", ((Report.Failed) take(run, OutputAction.PUBLISH, failed)).code());
        run.end();
    }

    /** Orders a step of the first output, which has this outcome if it is taken. */
    private static Report take(MasteredRun run, OutputAction action, Report outcome) throws IOException {
        return run.take(new RunOutput(STEP, 0, action, Optional.empty()), step -> outcome);
    }
}
