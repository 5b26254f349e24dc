package io.rondo.commit.output;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.InputFile;
import io.rondo.api.io.OutputFile;
import io.rondo.base.disk.Disk;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.model.Kept;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.TaskManifest.PrivateFile;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commit on foreign stores: each step is repeated, and interrupted by a crash at each of its changes. */
class ForeignOutputTest {
    private static final String JOB = "j1-1";
    private static final String SUBMISSION = "8d1f";
    private static final List<String> PARTS = List.of("part-r-00000", "part-r-00001");

    private static final Map<String, Long> COUNTERS = Map.of("count", 2L);

    @TempDir
    Path temporary;

    private final OutputStorage storage = new LocalStorage();
    private Path parent;
    private Path destination;

    /** Whether the jobs ask for the list in _SUCCESS, by which {@link #whole} knows them. Those that write a table do not. */
    private boolean listing = true;

    @BeforeEach
    void chooseDestination() {
        parent = temporary.resolve("some where");
        destination = parent.resolve("out ä");
    }

    /** All jobs here have the same number, like the first jobs of two clusters. */
    private ForeignOutput output(OutputStorage on, String submission, boolean overwrite) {
        OutputTarget target =
                new OutputTarget("out", destination.toUri().toString(), overwrite, Kept.NONE, false, listing);
        return new ForeignOutput(on, target, new ForeignOutput.Owner(submission, JOB));
    }

    private ForeignOutput output() {
        return output(storage, SUBMISSION, false);
    }

    /** Writes a private file for each reduce. */
    private List<PrivateFile> write(ForeignOutput output) throws IOException {
        List<PrivateFile> files = new ArrayList<>();
        for (int task = 0; task < PARTS.size(); task++) {
            AttemptId attempt = new AttemptId(JOB, StageKind.REDUCE.stage(), task, 0);
            String uri = output.privateFile(attempt, PARTS.get(task));
            byte[] content = ("content " + task + "\n").getBytes(StandardCharsets.US_ASCII);
            try (OutputFile file = storage.create(uri)) {
                file.write(content, 0, content.length);
            }
            CRC32C crc = new CRC32C();
            crc.update(content);
            files.add(new PrivateFile(PARTS.get(task), uri, content.length, (int) crc.getValue()));
        }
        return files;
    }

    private List<String> names(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    private boolean whole() throws IOException {
        if (!Files.exists(destination)) {
            return false;
        }
        assertEquals(List.of("_SUCCESS", "part-r-00000", "part-r-00001"), names(destination));
        assertEquals("content 0\n", Files.readString(destination.resolve("part-r-00000")));
        assertEquals("content 1\n", Files.readString(destination.resolve("part-r-00001")));
        String success = Files.readString(destination.resolve("_SUCCESS"));
        assertTrue(success.contains("\"job\": \"j1-1\"") && success.contains("\"count\": 2"), success);
        assertTrue(success.strip().endsWith("}"), success);
        return true;
    }

    /** Prepares a job that replaces or adds to a published output. */
    private ForeignOutput preparedOverAnOutput(OutputStorage on, Kept kept) throws IOException {
        ForeignOutput first = output(storage, "first", false);
        first.reserve();
        first.prepare(write(first), COUNTERS);
        first.publish();
        first.clean();
        OutputTarget target = new OutputTarget("out", destination.toUri().toString(), !kept.any(), kept);
        ForeignOutput second = new ForeignOutput(on, target, new ForeignOutput.Owner(SUBMISSION, JOB));
        second.reserve();
        second.prepare(write(second), COUNTERS);
        return second;
    }

    @ParameterizedTest
    @CsvSource({
        "NONE,             part-r-00001",
        "NONE,             _SUCCESS",
        "NONE,             ''",
        "OTHER_PARTITIONS, part-r-00001",
        "OTHER_PARTITIONS, ''"
    })
    void theOldOutputStaysIfThePreparedOneHasLostAFile(Kept kept, String lost) throws IOException {
        ForeignOutput second = preparedOverAnOutput(storage, kept);
        Disk.deleteTree(LocalStorage.path(second.ready()).resolve(lost));
        assertEquals(
                "output-damaged",
                assertThrows(RondoException.class, second::publish).code());
        assertTrue(whole());
        assertTrue(Files.readString(destination.resolve("_SUCCESS")).contains("first"));
    }

    @ParameterizedTest
    @CsvSource({
        "NONE,             old-8d1f,        part-r-00001",
        "NONE,             old-8d1f,        ''",
        "NONE,             old-8d1f,        ..",
        "NONE,             replacing-8d1f/out, ..",
        "OTHER_PARTITIONS, adding-8d1f/out, part-r-00001",
        "OTHER_PARTITIONS, adding-8d1f/out, _SUCCESS",
        "OTHER_PARTITIONS, adding-8d1f/out, ''"
    })
    void anOutputThatIsSetAsideStaysIfThePreparedOneHasLostAFile(Kept kept, String aside, String lost)
            throws IOException {
        ForeignOutput second = preparedOverAnOutput(storage, kept);
        Path old = LocalStorage.path(second.hiddenPrefix() + aside);
        Files.move(destination, old);
        Files.writeString(old.resolve("part-r-00001"), "the old content");
        Disk.deleteTree(LocalStorage.path(second.ready()).resolve(lost).normalize());
        assertEquals(
                "output-damaged",
                assertThrows(RondoException.class, second::publish).code());
        assertEquals(List.of("_SUCCESS", "part-r-00000", "part-r-00001"), names(old));
        output(storage, SUBMISSION, false).abandon();
        assertEquals("the old content", Files.readString(destination.resolve("part-r-00001")));
        assertEquals(List.of(destination.getFileName().toString()), names(parent));
    }

    @Test
    void shortReadsDoNotMakeAJobAStrangerToItsOwnFiles() throws IOException {
        ForeignOutput output = output(withReadsOfOneByte(), SUBMISSION, false);
        output.reserve();
        assertEquals(Optional.of(new ForeignOutput.Owner(SUBMISSION, JOB)), output.holder());
        output.prepare(write(output), COUNTERS);
        output.publish();
        output.clean();
        output.publish(); // only _SUCCESS tells that it is done
        assertTrue(whole());
        assertEquals(List.of("out ä"), names(parent));
    }

    private OutputStorage withReadsOfOneByte() {
        return (OutputStorage) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {OutputStorage.class}, (proxy, method, arguments) -> {
                    Object result = method.isDefault()
                            ? InvocationHandler.invokeDefault(proxy, method, arguments)
                            : method.invoke(storage, arguments);
                    return result instanceof InputFile file ? new OneByteAtATime(file) : result;
                });
    }

    private record OneByteAtATime(InputFile file) implements InputFile {
        @Override
        public long length() {
            return file.length();
        }

        @Override
        public int read(long position, byte[] target, int offset, int count) throws IOException {
            return file.read(position, target, offset, Math.min(count, 1));
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "OTHER_PARTITIONS"})
    void aRenameWithoutEffectIsNoPublication(Kept kept) throws IOException {
        AtomicBoolean ignoring = new AtomicBoolean();
        OutputStorage idle = (OutputStorage) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {OutputStorage.class},
                (proxy, method, arguments) -> ignoring.get()
                                && method.getName().startsWith("move")
                                && arguments[0].toString().contains("/ready")
                        ? null
                        : method.invoke(storage, arguments));
        ForeignOutput second = preparedOverAnOutput(idle, kept);
        ignoring.set(true);
        assertThrows(IOException.class, second::publish);
        ignoring.set(false);
        second.publish();
        assertTrue(whole());
        assertTrue(Files.readString(destination.resolve("_SUCCESS")).contains(SUBMISSION));
    }

    @Test
    void everyStepCanBeRepeated() throws IOException {
        output().reserve();
        output().reserve();
        List<PrivateFile> files = write(output());
        output().prepare(files, COUNTERS);
        output().prepare(files, COUNTERS);
        assertFalse(Files.exists(destination), "nothing is visible before the decision");
        output().publish();
        output().publish();
        assertTrue(whole());
        output().prepare(files, COUNTERS);
        output().clean();
        output().clean();
        assertTrue(whole());
        assertEquals(List.of("out ä"), names(parent), "nothing hidden is left");
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "é"})
    void aNameMayBeAsLongAsTheFileSystemTakes(String letter) throws IOException {
        String name = letter.repeat(255 / letter.getBytes(StandardCharsets.UTF_8).length);
        destination = parent.resolve(name);
        output().reserve();
        output().prepare(write(output()), COUNTERS);
        output().publish();
        output().clean();
        assertTrue(whole());
        assertEquals(List.of(name), names(parent), "nothing hidden is left");
    }

    @Test
    void anAbortLeavesNothing() throws IOException {
        output().reserve();
        output().prepare(write(output()), COUNTERS);
        output().clean();
        assertEquals(List.of(), names(parent));
    }

    /** A step of the protocol on a storage. */
    private interface Step {
        void run(OutputStorage on) throws IOException;
    }

    /**
     * Crashes the step at its first change, then at its second and so on, and repeats it each time until it succeeds.
     */
    private void crashThrough(Step step, Step check) throws IOException {
        for (int changes = 0; ; changes++) {
            try {
                step.run(new CrashingStorage(storage, changes));
                return;
            } catch (CrashingStorage.Crash e) {
                check.run(storage);
            }
            assertTrue(changes < 100, "the step ends");
        }
    }

    private void crashThrough(Step step) throws IOException {
        crashThrough(step, on -> whole()); // an absent output is right too
    }

    private void assertOldExists() throws IOException {
        assertTrue(Files.exists(destination.resolve("part-00000")) || Files.exists(aside().resolve("part-00000")));
    }

    private Path aside() {
        return parent.resolve(".out ä.rondo-replacing-" + SUBMISSION + "/out");
    }

    @Test
    void aCrashAnywhereLeavesTheOutputWholeOrAbsent() throws IOException {
        crashThrough(on -> output(on, SUBMISSION, false).reserve());
        List<PrivateFile> files = write(output());
        crashThrough(on -> output(on, SUBMISSION, false).prepare(files, COUNTERS));
        assertFalse(Files.exists(destination));
        crashThrough(on -> output(on, SUBMISSION, false).publish());
        assertTrue(whole());
        crashThrough(on -> output(on, SUBMISSION, false).clean());
        assertTrue(whole());
        assertEquals(List.of("out ä"), names(parent));
    }

    /** A worker may die right after publishing. Meanwhile the next job of a chain may have taken the output. */
    @Test
    void anOutputThatWasMovedAwayIsNotPublishedAgain() throws IOException {
        for (boolean overwrite : new boolean[] {false, true}) {
            ForeignOutput output = output(storage, SUBMISSION, overwrite);
            output.reserve();
            output.prepare(write(output), COUNTERS);
            output.publish();
            Path taken = parent.resolve("taken-" + overwrite);
            Files.move(destination, taken);
            output.publish();
            output.clean();
            assertEquals(3, names(taken).size());
            assertFalse(Files.exists(destination));
        }
        assertEquals(List.of("taken-false", "taken-true"), names(parent));
    }

    @Test
    void anOldOutputWaitsForItsOwnerIfTheNewOneWasTakenBeforeTheCleaning() throws IOException {
        ForeignOutput second = preparedOverAnOutput(storage, Kept.NONE);
        second.publish();
        Files.move(destination, parent.resolve("taken"));
        String old = second.hiddenPrefix() + "replacing-" + SUBMISSION + "/out";
        String refusal = assertThrows(RondoException.class, second::publish).getMessage();
        assertTrue(refusal.contains("The earlier output is in " + LocalStorage.path(old)), refusal);
        storage.deleteTree(old);
        second.publish();
        second.clean();
        assertEquals(List.of("taken"), names(parent));
    }

    /** A worker may be paused before this step, and go on when the job is over. */
    @Test
    void aPublicationAfterTheCleaningMovesNothing() throws IOException {
        ForeignOutput output = output(storage, SUBMISSION, true);
        output.reserve();
        output.prepare(write(output), COUNTERS);
        output.publish();
        output.clean();
        output.publish();
        assertEquals(3, names(destination).size());
        Files.writeString(destination.resolve("_SUCCESS"), "of a later job");
        assertThrows(IOException.class, output::publish);
        assertEquals(3, names(destination).size());
    }

    @Test
    void aDirectoryOfOtherFilesIsNeverOverwritten() throws IOException {
        Files.createDirectories(destination);
        Files.writeString(destination.resolve("part-of-my-novel.txt"), "chapter 1");
        Files.writeString(destination.resolve("part-00000"), "from a job");
        RondoException refused = assertThrows(
                RondoException.class, () -> output(storage, SUBMISSION, true).reserve());
        assertEquals("output-exists", refused.code());
        assertEquals(List.of("part-00000", "part-of-my-novel.txt"), names(destination));
    }

    @Test
    void aCrashWhileOverwritingLosesNeitherOldNorNew() throws IOException {
        Files.createDirectories(destination);
        Files.writeString(destination.resolve("part-00000"), "kept until the new is there");
        crashThrough(on -> output(on, SUBMISSION, true).reserve(), on -> assertOldExists());
        List<PrivateFile> files = write(output(storage, SUBMISSION, true));
        crashThrough(on -> output(on, SUBMISSION, true).prepare(files, COUNTERS), on -> assertOldExists());
        assertEquals(List.of("part-00000"), names(destination));
        crashThrough(on -> output(on, SUBMISSION, true).publish(), on -> assertOldExists());
        assertTrue(whole());
        assertTrue(Files.exists(aside().resolve("part-00000")), "the old output is removed last");
        crashThrough(on -> output(on, SUBMISSION, true).clean());
        assertTrue(whole());
        assertEquals(List.of("out ä"), names(parent));
    }

    @Test
    void anExistingOutputIsRefusedAndUntouched() throws IOException {
        Files.createDirectories(destination);
        Files.writeString(destination.resolve("mine"), "precious");
        RondoException refused = assertThrows(RondoException.class, () -> output().reserve());
        assertEquals("output-exists", refused.code());
        assertEquals("precious", Files.readString(destination.resolve("mine")));
        assertEquals(List.of("out ä"), names(parent), "and no reservation stays");
    }

    @Test
    void overwritingRefusesADirectoryThatNoJobWrote() throws IOException {
        Files.createDirectories(destination.resolve("letters"));
        Files.writeString(destination.resolve("diary"), "precious");
        RondoException refused = assertThrows(
                RondoException.class, () -> output(storage, SUBMISSION, true).reserve());
        assertEquals("output-exists", refused.code());
        assertEquals("precious", Files.readString(destination.resolve("diary")));
        assertEquals(List.of("out ä"), names(parent), "and no reservation stays");
    }

    @Test
    void onlyOneOfTwoJobsGetsTheOutput() throws IOException {
        output().reserve();
        RondoException refused = assertThrows(
                RondoException.class, () -> output(storage, "other", false).reserve());
        assertEquals("output-reserved", refused.code());
        assertTrue(refused.getMessage().contains(SUBMISSION), refused.getMessage());
        output(storage, "other", false).clean();
        assertThrows(
                RondoException.class,
                () -> output(storage, "third", false).reserve(),
                "what the loser cleaned is still the winner's");
        List<PrivateFile> files = write(output());
        output().prepare(files, COUNTERS);
        output().publish();
        assertTrue(whole(), "the loser's clean-up touched nothing of the winner's");
    }

    @Test
    void exactlyOneOfManyConcurrentJobsGetsTheOutput() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try {
            for (int round = 0; round < 50; round++) {
                CountDownLatch start = new CountDownLatch(1);
                List<Future<Boolean>> tries = new ArrayList<>();
                for (int i = 0; i < 4; i++) {
                    ForeignOutput each = output(storage, "r" + round + "-" + i, false);
                    tries.add(threads.submit(() -> {
                        start.await();
                        return reserves(each);
                    }));
                }
                start.countDown();
                int winners = 0;
                for (Future<Boolean> one : tries) {
                    winners += one.get() ? 1 : 0;
                }
                assertEquals(1, winners);
                for (int i = 0; i < 4; i++) {
                    output(storage, "r" + round + "-" + i, false).clean();
                }
                assertEquals(List.of(), names(parent));
            }
        } finally {
            threads.shutdown();
        }
    }

    private static boolean reserves(ForeignOutput output) throws IOException {
        try {
            output.reserve();
            return true;
        } catch (RondoException e) {
            assertEquals("output-reserved", e.code());
            return false;
        }
    }

    @Test
    void overwritingReplacesTheOutputOfAnotherJobWithTheSameNumber() throws IOException {
        ForeignOutput earlier = output(storage, "earlier", false);
        earlier.reserve();
        earlier.prepare(List.of(), COUNTERS);
        earlier.publish();
        earlier.clean();
        assertEquals(List.of("_SUCCESS"), names(destination));
        ForeignOutput later = output(storage, SUBMISSION, true);
        later.reserve();
        later.prepare(write(later), COUNTERS);
        later.publish();
        assertTrue(whole());
    }

    @Test
    void aDirectoryAtTheDestinationBlocksPublicationUntilItIsRemoved() throws IOException {
        output().reserve();
        output().prepare(write(output()), COUNTERS);
        Files.createDirectories(destination); // by another program
        RondoException blocked = assertThrows(RondoException.class, () -> output().publish());
        assertEquals("destination-in-the-way", blocked.code());
        Files.delete(destination);
        output().publish();
        assertTrue(whole());
    }

    @Test
    void aFileThatDiffersFromItsManifestFailsThePreparation() throws IOException {
        output().reserve();
        List<PrivateFile> files = write(output());
        PrivateFile first = files.get(0);
        Files.writeString(LocalStorage.path(first.uri()), "longer than it was, by far");
        RondoException refused = assertThrows(RondoException.class, () -> output().prepare(files, COUNTERS));
        assertEquals("output-damaged", refused.code());
        assertFalse(Files.exists(destination));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "thesis.tex"})
    void whatAppearsWhileTheJobRunsIsNotOverwritten(String name) throws IOException {
        ForeignOutput output = output(storage, SUBMISSION, true);
        output.reserve();
        output.prepare(write(output), COUNTERS);
        Path precious = destination.resolve(name);
        Files.createDirectories(precious.getParent());
        Files.writeString(precious, "mine");
        assertEquals(
                "destination-in-the-way",
                assertThrows(RondoException.class, output::publish).code());
        assertEquals("mine", Files.readString(precious));
        Files.move(destination, parent.resolve("away"));
        output.publish();
        assertTrue(whole());
    }

    private List<PrivateFile> table(ForeignOutput output) throws IOException {
        PrivateFile file = write(output).get(0);
        return List.of(new PrivateFile("part-r-00000.csv", file.uri(), file.length(), file.crc()));
    }

    private ForeignOutput publishedTable(String submission) throws IOException {
        listing = false;
        ForeignOutput output = output(storage, submission, true);
        output.reserve();
        output.prepare(table(output), COUNTERS);
        output.publish();
        return output;
    }

    @Test
    void theMarkerOfATableEndsEmptyAndIsNeverMissing() throws IOException {
        publishedTable("first").clean();
        ForeignOutput second = publishedTable(SUBMISSION);
        crashThrough(on -> output(on, SUBMISSION, true).clean(), on -> {
            assertEquals(List.of("_SUCCESS", "part-r-00000.csv"), names(destination));
            publishAgain(second);
        });
        assertEquals(0, Files.size(destination.resolve("_SUCCESS")));
        assertThrows(RondoException.class, () -> second.prepare(List.of(), COUNTERS));
        assertEquals(List.of("out ä"), names(parent));
    }

    @ParameterizedTest
    @CsvSource({"part-r-00000, false", "part-r-00000.gz, false", "_position, true"})
    void onlyAPositionKeepsItsListUnasked(String name, boolean kept) throws IOException {
        listing = false;
        output().reserve();
        PrivateFile file = write(output()).get(0);
        output().prepare(List.of(new PrivateFile(name, file.uri(), file.length(), file.crc())), COUNTERS);
        output().publish();
        output().clean();
        assertEquals(kept, Files.size(destination.resolve("_SUCCESS")) > 0);
    }

    /** Its submitter follows the links that it sees. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLinkIsRefusedAtTheReservation(boolean dangling) throws IOException {
        Path target = dangling ? temporary.resolve("none") : Files.createDirectory(temporary.resolve("target"));
        Files.createSymbolicLink(Files.createDirectories(parent).resolve("out ä"), target);
        RondoException refusal = assertThrows(RondoException.class, output(storage, SUBMISSION, true)::reserve);
        assertTrue(refusal.getMessage().contains("Write to its target, " + target), refusal::getMessage);
        assertEquals(List.of("out ä"), names(parent));
    }

    /** A recovery takes a missing preparation for one that was published and cleaned. */
    private static void publishAgain(ForeignOutput output) throws IOException {
        try {
            output.publish();
        } catch (NoSuchFileException e) {
            assertEquals(output.ready(), e.getFile());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    void aLateCleaningLeavesTheMarkerOfTheNextJob(int changes) throws IOException {
        ForeignOutput first = publishedTable("first");
        List<ForeignOutput> next = new ArrayList<>();
        var late = new CrashingStorage(storage, changes, () -> {
            if (next.isEmpty()) {
                first.clean();
                next.add(publishedTable(SUBMISSION));
            }
        });
        try {
            output(late, "first", true).clean();
        } catch (NoSuchFileException overtaken) {
            assertEquals(1, next.size());
        }
        assertTrue(Files.readString(destination.resolve("_SUCCESS")).contains(SUBMISSION));
    }

    private ForeignOutput file(OutputStorage on, boolean overwrite) {
        OutputTarget target =
                new OutputTarget("out", parent.resolve("out ä").toUri().toString(), overwrite, Kept.NONE, true);
        return new ForeignOutput(on, target, new ForeignOutput.Owner(SUBMISSION, JOB));
    }

    private ForeignOutput preparedFile(boolean overwrite) throws IOException {
        if (overwrite) {
            Files.writeString(Files.createDirectories(parent).resolve("out ä"), "content 9\n");
        }
        ForeignOutput output = file(storage, overwrite);
        output.reserve();
        output.prepare(table(output), COUNTERS);
        return output;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSingleFileIsOldOrNewAfterAnyCrash(boolean overwrite) throws IOException {
        ForeignOutput output = preparedFile(overwrite);
        assertEquals(overwrite, Files.exists(destination));
        for (int changes : new int[] {0, 1}) {
            assertThrows(CrashingStorage.Crash.class, file(new CrashingStorage(storage, changes), overwrite)::publish);
            assertEquals(
                    changes == 1 ? "content 0\n" : overwrite ? "content 9\n" : null,
                    Files.exists(destination) ? Files.readString(destination) : null);
        }
        output.publish();
        Files.writeString(destination, "edited");
        output.publish();
        crashThrough(on -> file(on, overwrite).clean(), on -> publishAgain(output));
        assertEquals("edited", Files.readString(destination));
        assertEquals(List.of("out ä"), names(parent));
    }

    @ParameterizedTest
    @ValueSource(strings = {"part-r-00000.csv", "_SUCCESS", ""})
    void aSingleFileThatIsLostDoesNotCountAsPublished(String lost) throws IOException {
        ForeignOutput output = preparedFile(true);
        Disk.deleteTree(LocalStorage.path(output.ready()).resolve(lost));
        assertEquals(
                "output-damaged",
                assertThrows(RondoException.class, output::publish).code());
        assertEquals("content 9\n", Files.readString(destination));
    }

    @Test
    void aSingleFileReplacesNoDirectoryAndNoFileThatHasAppeared() throws IOException {
        ForeignOutput output = preparedFile(false);
        Files.writeString(destination, "mine");
        assertEquals(
                "destination-in-the-way",
                assertThrows(RondoException.class, output::publish).code());
        output.clean();
        Files.delete(destination);
        ForeignOutput overwriting = file(storage, true);
        Files.createDirectory(destination);
        assertEquals(
                "output-exists",
                assertThrows(RondoException.class, overwriting::reserve).code());
    }

    private static String mode(Path path) throws IOException {
        return Integer.toOctalString((int) Files.getAttribute(path, "unix:mode") & 07777);
    }

    /** Only root can count on being allowed a second group. */
    private Map<String, Object> protect(int mode) throws IOException {
        if (Files.getAttribute(destination, "unix:uid").equals(0)) {
            Files.setAttribute(destination, "unix:uid", 4711);
            Files.setAttribute(destination, "unix:gid", 4712);
        }
        Files.setAttribute(destination, "unix:mode", mode);
        return protection();
    }

    private Map<String, Object> protection() throws IOException {
        return Files.readAttributes(destination, "unix:mode,uid,gid");
    }

    @ParameterizedTest
    @EnumSource
    void aDirectoryKeepsItsProtectionThroughCrashesAndIsPreparedInPrivate(Kept kept) throws IOException {
        Files.createDirectories(destination);
        protect(02750);
        OutputTarget target = new OutputTarget("out", destination.toUri().toString(), !kept.any(), kept);
        ForeignOutput.Owner owner = new ForeignOutput.Owner(SUBMISSION, JOB);
        crashThrough(on -> new ForeignOutput(on, target, owner).reserve(), on -> {});
        assertEquals("700", mode(LocalStorage.path(output().attempts()).getParent()));
        List<PrivateFile> files = write(output()).subList(0, 1);
        crashThrough(on -> new ForeignOutput(on, target, owner).prepare(files, COUNTERS), on -> {});
        Map<String, Object> latest = protect(03710);
        crashThrough(
                on -> new ForeignOutput(on, target, owner).publish(),
                on -> assertTrue(!Files.exists(destination) || protection().equals(latest)));
        assertEquals(latest, protection());
        assertEquals(latest.get("gid"), Files.getAttribute(destination.resolve(PARTS.get(0)), "unix:gid"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"old-8d1f", "replacing-8d1f/out"})
    void aRecoveryTakesTheProtectionFromTheOutputThatWasSetAside(String aside) throws IOException {
        ForeignOutput second = preparedOverAnOutput(storage, Kept.NONE);
        Map<String, Object> before = protect(0700);
        Files.move(destination, LocalStorage.path(second.hiddenPrefix() + aside));
        second.publish();
        second.clean();
        assertEquals(List.of("out ä"), names(parent));
        assertEquals(before, protection());
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "OTHER_PARTITIONS"})
    void partitionsKeepTheirModesAndFilesGetTheMostClosed(Kept kept) throws IOException {
        Path day = Files.createDirectories(destination.resolve("day=1"));
        Files.createFile(destination.resolve("_SUCCESS"));
        Files.setAttribute(Files.createFile(day.resolve("part-r-00007")), "unix:mode", 0644);
        Files.setAttribute(Files.createFile(day.resolve("part-r-00008")), "unix:mode", 0640);
        Files.setAttribute(day, "unix:mode", 0710);
        OutputTarget target = new OutputTarget("out", destination.toUri().toString(), !kept.any(), kept);
        ForeignOutput.Owner owner = new ForeignOutput.Owner(SUBMISSION, JOB);
        ForeignOutput output = new ForeignOutput(storage, target, owner);
        output.reserve();
        PrivateFile file = write(output).get(0);
        output.prepare(
                List.of(new PrivateFile("day=1/part-" + SUBMISSION, file.uri(), file.length(), file.crc())), COUNTERS);
        crashThrough(on -> new ForeignOutput(on, target, owner).publish(), on -> {});
        assertEquals(List.of("part-" + SUBMISSION), names(day));
        assertEquals("710", mode(day));
        assertEquals("640", mode(day.resolve("part-" + SUBMISSION)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFirstOutputThatIsDeletedBeforeItsPublicationDoesNotCountAsMovedAway(boolean withAttempts) throws IOException {
        ForeignOutput output = output();
        output.reserve();
        output.prepare(write(output), COUNTERS);
        storage.deleteTree(withAttempts ? output.hidden : output.ready());
        assertEquals(
                "output-damaged",
                assertThrows(RondoException.class, output::publish).code());
    }

    @Test
    void anotherLayoutGetsTheMostClosedModes() throws IOException {
        Path day = Files.createDirectories(destination.resolve("day=1"));
        Files.createFile(destination.resolve("_SUCCESS"));
        Files.setAttribute(Files.createFile(day.resolve("part-r-00007")), "unix:mode", 0640);
        Files.setAttribute(day, "unix:mode", 0710);
        OutputTarget target = new OutputTarget("out", destination.toUri().toString(), true, Kept.NONE);
        ForeignOutput.Owner owner = new ForeignOutput.Owner(SUBMISSION, JOB);
        ForeignOutput output = new ForeignOutput(storage, target, owner);
        output.reserve();
        PrivateFile file = write(output).get(0);
        output.prepare(List.of(new PrivateFile("part-flat", file.uri(), file.length(), file.crc())), COUNTERS);
        crashThrough(on -> new ForeignOutput(on, target, owner).publish(), on -> {});
        assertEquals("710", mode(destination));
        assertEquals("640", mode(destination.resolve("part-flat")));
    }

    @Test
    void aSingleFileKeepsItsProtection() throws IOException {
        ForeignOutput output = preparedFile(true);
        assertEquals("700", mode(LocalStorage.path(output.ready()).getParent()));
        Map<String, Object> before = protect(0640);
        output.publish();
        assertEquals(before, protection());
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    @Tag("full")
    void anOverwriteThatPausesAtAnyCallIsOvertakenAndThenDoesNoHarm(boolean existing, boolean cleaned)
            throws IOException {
        AtomicInteger left = new AtomicInteger(-1);
        for (int calls = 0; left.get() < 0; calls++) {
            destination = parent.resolve(calls + "/out");
            Files.createDirectories(existing ? destination : parent);
            ForeignOutput other = output(storage, SUBMISSION, true);
            other.reserve();
            other.prepare(write(other), COUNTERS);
            left.set(calls);
            OutputStorage pausing = (OutputStorage) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {OutputStorage.class}, (proxy, method, arguments) -> {
                        if (left.getAndDecrement() == 0) {
                            other.publish();
                            if (cleaned) {
                                other.clean();
                            }
                        }
                        try {
                            return method.invoke(storage, arguments);
                        } catch (InvocationTargetException e) {
                            throw e.getCause();
                        }
                    });
            try {
                output(pausing, SUBMISSION, true).publish();
            } catch (IOException | RondoException overtaken) {
                assertTrue(left.get() < 0, overtaken::toString);
            }
            other.clean();
            assertTrue(whole(), "after " + calls);
            assertEquals(List.of("out"), names(destination.getParent()));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLateOverwriteThatDiesAfterItsRenameLosesNothing(boolean cleaned) throws IOException {
        publishedTable("first").clean();
        ForeignOutput other = output(storage, SUBMISSION, true);
        other.reserve();
        other.prepare(table(other), COUNTERS);
        AtomicBoolean woken = new AtomicBoolean();
        OutputStorage late = new CrashingStorage(storage, 0, () -> {
            if (woken.getAndSet(true)) {
                throw new IOException("dead");
            } else if (cleaned) {
                other.publish();
                other.clean();
            } else {
                Disk.deleteTree(destination); // so that the other call sets nothing aside
                other.publish();
            }
        });
        assertThrows(IOException.class, output(late, SUBMISSION, true)::publish);
        assertEquals(cleaned, Files.exists(destination));
        other.clean();
        assertEquals(List.of("_SUCCESS", "part-r-00000.csv"), names(destination));
        assertEquals(List.of("out ä"), names(parent));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGroupThatMayWriteTheOutputMayWorkInTheHiddenDirectory(boolean file) throws IOException {
        Files.createDirectories(file ? parent : destination);
        if (file) {
            Files.createFile(destination);
        }
        Object group = protect(file ? 0664 : 02775).get("gid");
        (file ? file(storage, true) : output(storage, SUBMISSION, true)).reserve();
        Path hidden = LocalStorage.path(output().attempts()).getParent();
        assertEquals("2770", mode(hidden));
        assertEquals(group, Files.getAttribute(hidden, "unix:gid"));
    }
}
