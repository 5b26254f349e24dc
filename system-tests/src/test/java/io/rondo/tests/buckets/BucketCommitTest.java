package io.rondo.tests.buckets;

import static io.rondo.tests.buckets.BucketJobs.S3;
import static io.rondo.tests.buckets.BucketJobs.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.SaveMode;
import io.rondo.api.Text;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.client.JobFailed;
import io.rondo.client.Jobs;
import io.rondo.client.PortableProgram;
import io.rondo.client.Rondo;
import io.rondo.commit.output.DirectoryOutput;
import io.rondo.commit.output.ForeignOutput.Owner;
import io.rondo.commit.run.Recovered;
import io.rondo.dfs.model.Kept;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.planned.io.PendingCommit;
import io.rondo.engine.planned.listing.WholeFiles;
import io.rondo.formats.Csv;
import io.rondo.formats.Parquet;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.TaskManifest.PrivateFile;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.testing.s3.Endpoint;
import io.rondo.testing.s3.FaultyProxy;
import io.rondo.testing.s3.ObjectServer;
import io.rondo.testing.s3.Reply;
import io.rondo.testing.s3.Request;
import io.rondo.tests.buckets.BucketJobs.Action;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commits to a real server: MinIO, which is the more awkward, or another by {@code -Drondo.object-server=KIND}. */
@Tag("full")
class BucketCommitTest {
    private static final List<String> OLD = List.of("old", "old");
    private static final List<String> NEW = List.of("new", "new");
    private static final long AN_HOUR = 3_600_000;

    private static ObjectServer server;
    private static Endpoint.Restore settings;

    private String bucket;
    private String output;
    private boolean singleFile;
    /** MinIO lists those of all buckets. */
    private List<String> otherUploads;

    @BeforeAll
    static void startServer() throws IOException {
        server = new ObjectServer(ObjectServer.Kind.valueOf(System.getProperty("rondo.object-server", "MINIO")));
        settings = server.useInThisJvm();
    }

    @AfterAll
    static void stopServer() {
        if (server != null) {
            settings.close();
            server.close();
        }
    }

    @BeforeEach
    void makeBucket() {
        bucket = server.newBucket();
        output = "s3://" + bucket + "/x/out";
        otherUploads = server.pendingUploads(bucket);
    }

    /** One job's steps, as a worker takes them. */
    private final class Commit {
        private final Owner owner = new Owner(UUID.randomUUID().toString(), "j1-1");
        private final String output = BucketCommitTest.this.output;
        private final String version;
        private final Kept kept;
        private boolean overwrite;
        private List<PrivateFile> files;
        private String receipt;

        Commit(String version) {
            this(version, Kept.NONE);
        }

        Commit(String version, Kept kept) {
            this.kept = kept;
            this.overwrite = !kept.any();
            this.version = version;
        }

        Commit withoutOverwrite() {
            overwrite = false;
            return this;
        }

        DirectoryOutput on(BucketStorage storage) {
            return DirectoryOutput.of(storage, new OutputTarget("", output, overwrite, kept, singleFile), owner);
        }

        private List<PrivateFile> attempts() throws IOException {
            return singleFile
                    ? BucketJobs.attemptsAtFile(S3, output, version)
                    : BucketJobs.attempts(S3, output, owner.submission(), version);
        }

        /** Takes the steps from one up to another: 0 reserves, 1 prepares, 2 publishes and 3 cleans. */
        Commit take(int from, int to) throws IOException {
            for (int step = from; step < to; step++) {
                String prepared = step(step, S3);
                receipt = step == 1 ? prepared : receipt;
                files = step == 0 ? attempts() : files;
            }
            return this;
        }

        String step(int step, BucketStorage storage) throws IOException {
            switch (step) {
                case 0 -> on(storage).reserve();
                case 1 -> {
                    return on(storage).prepare(files, Map.of());
                }
                case 2 -> on(storage).publish(receipt);
                default -> on(storage).clean();
            }
            return "";
        }
    }

    private void assertOnly(List<String> version, String when) throws IOException {
        assertEquals(version, read(output), when);
        assertEquals(
                version.size() + (singleFile ? 0 : 1), server.keys(bucket).size(), when + ": " + server.keys(bucket));
        assertEquals(otherUploads, server.pendingUploads(bucket), when);
    }

    /** The content of the output's files. */
    private List<String> of(String version) {
        return singleFile ? List.of(version) : List.of(version, version);
    }

    private static void assertRefused(String code, Executable action) {
        RondoException refusal = assertThrows(RondoException.class, action);
        assertEquals(code, refusal.code(), refusal.getMessage());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theOldOutputStaysWhileCompletionsAreAnsweredWithNothing(boolean asFile) throws Exception {
        singleFile = asFile;
        new Commit("old").take(0, 4);
        Commit commit = new Commit("new").take(0, 2);
        List<String> before = server.keys(bucket);
        try (FaultyProxy proxy = new FaultyProxy(server)) {
            Endpoint.Restore proxied = proxy.useInThisJvm();
            try (proxied) {
                proxy.on("CompleteMultipartUpload").empty200();
                proxy.on("CompleteMultipartUpload").from(5).answer(Reply.error(403, "AccessDenied"));
                assertRefused("access-denied", () -> commit.take(2, 3));
            }
        }
        assertEquals(before, server.keys(bucket));
        assertEquals(of("old"), read(output));
        commit.take(2, 4);
        assertOnly(of("new"), "once the server completes");
    }

    /** Only requests that change something count: a death after one is a death before the next. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRunThatDiesBeforeAnyRequestIsFinishedOrUndone(boolean asFile) throws IOException {
        singleFile = asFile;
        new Commit("v").take(0, 4);
        List<String> before = of("v");
        AtomicInteger left = new AtomicInteger(-1);
        for (int changes = 0; left.get() < 0; changes++) {
            String version = "v" + changes;
            List<String> after = of(version);
            left.set(changes);
            try {
                BucketStorage dying = BucketJobs.beforeEachChange(() -> {
                    if (left.decrementAndGet() < 0) {
                        throw new IllegalStateException("dead");
                    }
                });
                BucketJobs.run(
                        dying,
                        asFile ? BucketJobs.FileJob.class : BucketJobs.Job.class,
                        List.of(output),
                        version,
                        () -> {});
            } catch (IllegalStateException e) {
                assertEquals("dead", e.getMessage());
            }
            boolean decided = server.keys(bucket).stream().anyMatch(key -> key.endsWith("/decision"));
            List<String> seen = read(output);
            assertTrue(seen.equals(before) || seen.equals(after), version + ": " + seen);

            BucketJobs.recover(output, AN_HOUR);
            before = decided || left.get() >= 0 ? after : seen;
            assertOnly(before, version);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStepThatStallsBeforeAnyRequestIsRepeatedAndThenDoesNoHarm(boolean asFile) throws IOException {
        singleFile = asFile;
        new Commit("old").take(0, 4);
        for (int number = 0; number < 4; number++) {
            int step = number;
            AtomicInteger left = new AtomicInteger(-1);
            for (int changes = 0; left.get() < 0; changes++) {
                String version = step + "." + changes;
                Commit commit = new Commit(version).take(0, step);
                Action rest = () -> {
                    assertEquals(of(version).size(), read(output).size(), version);
                    commit.take(step, 4);
                };
                left.set(changes);
                try {
                    commit.step(step, BucketJobs.beforeEachChange(() -> {
                        if (left.getAndDecrement() == 0) {
                            rest.run();
                        }
                    }));
                } catch (RondoException | IOException e) {
                    assertTrue(left.get() < 0, e.toString()); // nobody waits for a late step's report
                }
                if (left.get() >= 0) {
                    rest.run();
                } else if (asFile && step == 0) {
                    commit.take(3, 4); // as the next job does: no _SUCCESS tells this reservation that it is late
                }
                assertOnly(of(version), version);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"ALL", "OTHER_PARTITIONS"})
    void anAdditionThatStallsBeforeAnyRequestIsSeenWholeAndLeavesTheNextOne(Kept kept) throws IOException {
        AtomicBoolean stalled = new AtomicBoolean(true);
        for (int changes = 0; stalled.getAndSet(false); changes++) {
            output = "s3://" + bucket + "/out" + changes;
            new Commit("old").take(0, 4);
            Commit commit = new Commit("new", kept).take(0, 2);
            List<String> added = kept == Kept.ALL ? List.of("new", "new", "old", "old") : NEW;
            AtomicInteger left = new AtomicInteger(changes);
            try {
                commit.step(2, BucketJobs.beforeEachChange(() -> {
                    if (left.getAndDecrement() == 0) {
                        stalled.set(true);
                        assertTrue(List.of(OLD, added).contains(sorted()));
                        commit.take(2, 4);
                        new Commit("x", Kept.ALL).take(0, 4);
                    }
                }));
            } catch (RondoException e) {
                assertTrue(stalled.get(), e.toString());
            }
            assertEquals(added, sorted().subList(0, added.size()));
            assertEquals(added.size() + (stalled.get() ? 2 : 0), sorted().size());
        }
    }

    private List<String> sorted() throws IOException {
        return read(output).stream().sorted().toList();
    }

    @Test
    @Tag("smoke")
    void anAdditionKeepsWhatOthersHaveWrittenEvenAfterItsPreparation() throws IOException {
        server.put(bucket, "x/out/b=1/data_0.txt", "other");
        server.put(bucket, "x/out/b=1/removed.txt", "removed");
        Commit commit = new Commit("new", Kept.OTHER_PARTITIONS).take(0, 2);
        server.put(bucket, "x/out/b=2/late.txt", "late");
        server.delete(bucket, "x/out/b=1/removed.txt");
        commit.take(2, 4);
        assertEquals(List.of("late", "new", "new", "other"), sorted());
        new Commit("x", Kept.OTHER_PARTITIONS).take(0, 4);
        assertOnly(read(output), "replaced");
        assertEquals(List.of("late", "other", "x", "x"), sorted());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPublicationThatComesAfterTheNextJobLeavesItsOutput(boolean asFile) throws IOException {
        singleFile = asFile;
        for (String request : asFile
                ? List.of("complete", "putIfMatch")
                : List.of("putIfAbsent", "complete", "putIfMatch", "delete")) {
            Commit first = new Commit("old").take(0, 2);
            AtomicBoolean stalled = new AtomicBoolean();
            try {
                first.step(2, BucketJobs.before(Set.of(request), () -> {
                    if (!stalled.getAndSet(true)) {
                        first.take(2, 4);
                        new Commit("new").take(0, 4);
                    }
                }));
            } catch (RondoException e) {
                assertTrue(e.code().matches("output-damaged|destination-in-the-way"), e.toString());
            }
            assertOnly(of("new"), request);
        }
    }

    @Test
    void aLivingRunIsLeftAloneAndOneThatIsTakenForDeadCannotCommit() throws IOException {
        BucketJobs.run(S3, output, "old", () -> {
            assertEquals(
                    Recovered.Outcome.RUNNING,
                    BucketJobs.recover(output.replace("s3:", "s3a:"), 0).get(0).outcome());
            assertRefused("output-reserved", () -> BucketJobs.run(S3, output, "rival", () -> {}));
        });
        assertOnly(OLD, "left alone");
        assertRefused(
                "run-taken-over", () -> BucketJobs.run(S3, output, "new", () -> BucketJobs.recover(output, AN_HOUR)));
        assertOnly(OLD, "taken over");
    }

    @Test
    void aJobThatHasLostItsReservationKeepsOthersOutOrFails() throws IOException {
        Commit prepared = new Commit("old").take(0, 2);
        server.delete(bucket, "x/out/_rondo/reserved");
        assertRefused("output-reserved", () -> new Commit("rival").take(0, 1));
        prepared.take(2, 4);

        Commit running = new Commit("new").take(0, 1);
        server.keys(bucket).stream().filter(key -> key.contains("/_rondo/")).forEach(key -> server.delete(bucket, key));
        assertRefused("output-reserved", () -> running.take(1, 2));
        running.take(3, 4);
        assertOnly(OLD, "at the end");
    }

    @Test
    void aLateDeletionOfTheReservationDoesNoHarm() throws IOException {
        new Commit("old").take(0, 4);
        AtomicInteger left = new AtomicInteger(-1);
        for (int changes = 0; left.get() < 0; changes++) {
            String version = "v" + changes;
            left.set(changes);
            BucketStorage robbed = BucketJobs.beforeEachChange(() -> {
                if (left.getAndDecrement() == 0) {
                    server.delete(bucket, "x/out/_rondo/reserved");
                }
            });
            Commit commit = new Commit(version);
            commit.step(0, robbed);
            assertRefused("output-reserved", () -> new Commit("rival").take(0, 1));
            commit.files = BucketJobs.attempts(S3, output, commit.owner.submission(), version);
            commit.receipt = commit.step(1, robbed);
            commit.take(2, 4);
            assertOnly(List.of(version, version), version);
        }
    }

    /** Sends the requests by which the last job has reserved its output again, one at a time and then both. */
    private void afterLateReservations(FaultyProxy proxy, Executable nextJob) throws Throwable {
        List<Request> late = proxy.requests("PutObject").stream()
                .filter(request -> request.key().matches("x/out/_rondo/(reserved|.*/holder)"))
                .toList();
        assertEquals(2, late.size());
        for (List<Request> requests : List.of(late.subList(0, 1), late.subList(1, 2), late)) {
            requests.forEach(request -> assertEquals(200, proxy.replay(request).status()));
            nextJob.execute();
            assertOnly(read(output), requests.toString());
        }
    }

    @Test
    void theNextRunClearsALateReservation() throws Throwable {
        try (FaultyProxy proxy = new FaultyProxy(server)) {
            Endpoint.Restore direct = proxy.useInThisJvm();
            try (direct) {
                BucketJobs.run(S3, output, "old", () -> {});
            }
            afterLateReservations(proxy, () -> BucketJobs.run(S3, output, "new", () -> {}));
        }
    }

    @Test
    void theNextJobOfAClusterClearsALateReservationButNotThatOfAnotherCluster() throws Throwable {
        try (FaultyProxy proxy = new FaultyProxy(server);
                MiniCluster cluster = MiniCluster.start(MiniClusterSettings.small())) {
            Endpoint.Restore direct = proxy.useInThisJvm();
            try (direct) {
                cluster.run(Numbers.class, 1, output, "-1");
            }
            afterLateReservations(proxy, () -> cluster.run(Numbers.class, 1, true, output, "-2"));

            Commit foreign = new Commit("new").take(0, 1); // with the id of this cluster's first job
            assertThrows(Throwable.class, () -> cluster.run(Numbers.class, 1, true, output, "-2"));
            foreign.take(1, 4);
            assertOnly(NEW, "of another cluster");
        }
    }

    @Test
    void aDirectoryIsRefusedWhileAFileOfItsNameIsUnderWay() throws IOException {
        singleFile = true;
        Commit file = new Commit("file").take(0, 2);
        singleFile = false;
        assertRefused("output-reserved", () -> new Commit("directory").take(0, 1));
        singleFile = true;
        file.take(2, 4);
        assertOnly(of("file"), "after the refusal");
    }

    @Test
    void aLateCleaningLeavesTheUploadOfTheNextJobsFile() throws IOException {
        singleFile = true;
        Commit first = new Commit("old").take(0, 2);
        assertRefused("output-reserved", () -> new Commit("rival").take(0, 1));
        new Commit("rival").take(3, 4);
        first.take(2, 3);
        Commit next = new Commit("new");
        first.step(3, BucketJobs.before(Set.of("uploadsIn"), () -> {
            first.take(3, 4);
            next.take(0, 2);
            server.delete(bucket, "x/.out.rondo-file/_rondo/reserved");
            assertRefused("output-reserved", () -> first.take(0, 1));
            server.put(bucket, "x/.out.rondo-file/_rondo/reserved", first.owner.submission() + " j1-1");
        }));
        next.take(2, 4);
        assertOnly(of("new"), "after a late reservation and cleaning");
    }

    @Test
    void aFileCountsAsPublishedOnlyOnEvidenceAndMayThenBeTakenAway() throws IOException {
        singleFile = true;
        new Commit("old").take(0, 4);
        Commit lost = new Commit("new").take(0, 2);
        S3.abort(new BucketStorage.Upload(output, lost.files.get(0).upload()));
        assertRefused("output-damaged", () -> lost.take(1, 2));
        assertRefused("output-damaged", () -> lost.take(2, 3));
        lost.take(3, 4);
        assertOnly(of("old"), "of the same length");

        Commit fetched = new Commit("new").take(0, 3);
        server.delete(bucket, "x/out");
        fetched.take(2, 4);
        assertEquals(List.of(), server.keys(bucket));
    }

    @Test
    void aFileReplacesNoDirectoryAndWithoutOverwriteNoFile() throws IOException {
        singleFile = true;
        Commit early = new Commit("new").withoutOverwrite().take(0, 1);
        server.put(bucket, "x/out", "mine");
        assertRefused("output-exists", () -> early.take(1, 2));
        early.take(3, 4);
        assertRefused(
                "output-exists", () -> new Commit("new").withoutOverwrite().take(0, 1));
        assertOnly(of("mine"), "before the decision");

        server.delete(bucket, "x/out");
        Commit decided = new Commit("new").withoutOverwrite().take(0, 2);
        server.put(bucket, "x/out", "mine");
        assertRefused("destination-in-the-way", () -> decided.take(2, 3));
        server.delete(bucket, "x/out");
        decided.take(2, 4);
        assertOnly(of("new"), "after the decision");

        output = "s3://" + bucket + "/x";
        assertRefused("output-exists", () -> new Commit("new").take(0, 1));
    }

    @Test
    void aFileReplacesNoObjectThatAppearsInTheLastMoment() throws IOException {
        singleFile = true;
        Commit decided = new Commit("new").withoutOverwrite().take(0, 2);
        assertRefused(
                "destination-in-the-way",
                () -> decided.step(
                        2, BucketJobs.before(Set.of("completeIfAbsent"), () -> server.put(bucket, "x/out", "mine"))));
        assertEquals(of("mine"), read(output));
    }

    @Test
    void wholeJobsWriteReadAndReplaceOneFile() throws Exception {
        singleFile = true;
        output = "s3://" + bucket + "/all sales ü.csv";
        String path = output;
        try (Rondo rondo = Rondo.embedded(Map.of())) {
            PortableProgram sales = plan -> plan.read(Range.of(3, 3))
                    .mapWithKey((day, nothing) -> new Sale(day, "a"))
                    .write(Csv.rows(path).asFile());
            rondo.run(sales);
            assertOnly(of("day,run\n0,a\n1,a\n2,a\n"), "written");
            assertEquals(
                    "output-exists",
                    assertThrows(JobFailed.class, () -> rondo.run(sales)).code());
            rondo.overwrite()
                    .run(plan -> plan.read(Csv.rows(path, Sale.class))
                            .filter(sale -> sale.day() > 1)
                            .write(Csv.rows(path).asFile()));
            assertOnly(of("day,run\n2,a\n"), "after replacing what was read");
        }
    }

    @Test
    void anAbortedUploadIsNoticedBeforeAndAfterTheDecision() throws IOException {
        Commit commit = new Commit("new").take(0, 2);
        S3.abort(new BucketStorage.Upload(
                commit.files.get(1).uri(), commit.files.get(1).upload()));
        assertRefused("output-damaged", () -> commit.take(1, 2));
        assertRefused("output-damaged", () -> commit.take(2, 3));
    }

    @Test
    void anOutputIsNotReadBeforeItsSuccessFile() throws IOException {
        Commit commit = new Commit("new").take(0, 2);
        assertRefused("input-unfinished", () -> read(output));
        assertRefused("input-unfinished", () -> read(output + "/*.txt"));
        assertEquals(List.of(), read("s3://" + bucket + "/x"));
        commit.step(2, BucketJobs.before(Set.of("putIfAbsent"), () -> {
            for (String path : List.of("", "/*.txt", "/a=*", "/a=\"ü %2F")) {
                assertRefused("input-unfinished", () -> read(output + path));
            }
            assertRefused("input-unfinished", () -> read("s3://" + bucket));
        }));
        assertEquals(NEW, read(output));
    }

    @Test
    void exactlyTheFilesOfTheSuccessFileAreRead() throws IOException {
        Commit commit = new Commit("new").take(0, 4);
        server.put(bucket, "x/out/stray.txt", "stray");
        assertRefused("files-not-read", () -> read(output));
        Warnings.Watch accepting = Warnings.watch(Map.of("rondo.accept", "files-not-read"));
        try (accepting) {
            assertEquals(NEW, read(output));
            assertEquals(List.of("new"), read("s3://" + bucket + "/*/o?t/*.txt"));
        }
        assertEquals(List.of("stray"), read(output + "/stray.txt"));

        AtomicInteger listings = new AtomicInteger();
        BucketJobs.plan(BucketJobs.before(Set.of("list", "listTree"), listings::incrementAndGet), output + "/*/*");
        assertEquals(1, listings.get());

        S3.delete(List.of(commit.files.get(0).uri()));
        assertRefused("input-unreadable", () -> read(output));
    }

    @Test
    void anOutputThatIsReplacedAfterItsListingIsListedAgain() throws IOException {
        new Commit("old").take(0, 4);
        AtomicBoolean replaced = new AtomicBoolean();
        BucketStorage overtaken = BucketJobs.before(Set.of("get"), () -> {
            if (!replaced.getAndSet(true)) {
                new Commit("new").take(0, 4);
            }
        });
        assertEquals(BucketJobs.plan(overtaken, output), BucketJobs.plan(S3, output));
    }

    private static BucketStorage refusing(String uri, String code) {
        return BucketJobs.before(Set.of("get"), uri, () -> {
            throw RondoException.user(code, "Refused.");
        });
    }

    @Test
    void aPartitionIsNotReadWithoutTheSuccessFileAboveIt() throws IOException {
        new Commit("new").take(0, 4);
        server.put(bucket, "x/out/a=\"ü %2F/stray", "stray");
        String partition = output + "/a=\"ü %2F";
        assertRefused("files-not-read", () -> BucketJobs.plan(refusing("/reserved$", "access-denied"), partition));
        assertRefused("access-denied", () -> BucketJobs.plan(refusing("/_SUCCESS$", "access-denied"), partition));
        assertRefused("bucket-refused", () -> BucketJobs.plan(refusing("/reserved$", "bucket-refused"), partition));
    }

    @Test
    void anOutputWithinAnotherIsReadAndNotOverwrittenWhileItIsWritten() throws IOException {
        String outer = output;
        new Commit("old").take(0, 4);
        Commit early = new Commit("early").take(0, 1);
        Commit late = new Commit("late");
        Commit last = new Commit("last");
        output = outer + "/day=2";
        Commit inner = new Commit("new").take(0, 2);
        assertRefused("output-reserved", () -> early.take(1, 2));
        early.take(3, 4);
        assertRefused("output-reserved", () -> late.take(0, 1));
        inner.take(2, 4);
        assertEquals(List.of("old", "new", "new", "old"), read(outer));
        assertEquals(NEW, read(output));
        assertEquals(List.of("new"), read(output + "/a=\"ü %2F"));

        last.take(0, 2)
                .step(
                        2,
                        BucketJobs.before(
                                Set.of("delete"), () -> assertRefused("input-unfinished", () -> read(outer))));
        assertEquals(List.of("last", "last"), read(outer));
    }

    @Test
    void aJobDoesNotReadTwoVersionsOfAnOutput() throws IOException {
        String first = output;
        new Commit("old").take(0, 4);
        Commit ofFirst = new Commit("new");
        output = "s3://" + bucket + "/y/out";
        new Commit("old").take(0, 4);
        AtomicBoolean replaced = new AtomicBoolean();
        BucketStorage overtaken = BucketJobs.before(Set.of("get"), "/y/out/", () -> {
            if (!replaced.getAndSet(true)) {
                ofFirst.take(0, 4);
                new Commit("new").take(0, 4);
            }
        });
        assertRefused(
                "input-unreadable",
                () -> WholeFiles.of(
                        Text.lines(first, output, first + "/*.txt"), Map.of(), uri -> overtaken, uri -> uri));
    }

    @Test
    void aLatePublicationDoesNotReviveARemovedOutput() throws IOException {
        new Commit("old").take(0, 4);
        Commit commit = new Commit("new").take(0, 2);
        BucketStorage late = BucketJobs.before(Set.of("putIfMatch"), () -> {
            commit.take(2, 4);
            server.keys(bucket).forEach(key -> server.delete(bucket, key));
        });
        assertRefused("output-damaged", () -> commit.step(2, late));
        assertEquals(List.of(), server.keys(bucket));
    }

    @Test
    void aRecordThatLeadsOutOfItsBucketIsFollowedOnlyIfItIsNamed() throws IOException {
        BucketJobs.dieReserving(output, "s3://" + server.newBucket() + "/out");
        assertRefused("output-reserved", () -> BucketJobs.run(S3, output, "new", () -> {}));
        assertRefused("output-reserved", () -> BucketJobs.recover(output, AN_HOUR));
        String entry = server.keys(bucket).stream()
                .filter(key -> key.contains(".rondo-run-"))
                .findFirst()
                .orElseThrow();
        BucketJobs.recover("s3://" + bucket + "/" + entry.substring(0, entry.lastIndexOf('/')), AN_HOUR);
        assertEquals(List.of(), server.keys(bucket));
    }

    @Test
    void onlyWhatAJobWroteIsOverwritten() throws IOException {
        server.put(bucket, "x/out/thesis.txt", "mine");
        assertRefused("output-exists", () -> new Commit("new").take(0, 1));
        assertEquals(List.of("x/out/thesis.txt"), server.keys(bucket));

        server.put(bucket, "x/out/_SUCCESS", "");
        Commit commit = new Commit("new").take(0, 2);
        assertEquals(List.of("mine"), read(output));
        commit.step(
                2,
                BucketJobs.before(Set.of("putIfMatch"), () -> assertRefused("input-unfinished", () -> read(output))));
        commit.take(3, 4);
        assertOnly(NEW, "over another program's output");
    }

    @Test
    void aServerThatIgnoresConditionsIsRefused() throws IOException {
        try (FaultyProxy proxy = new FaultyProxy(server)) {
            proxy.on("PutObject").dropConditions();
            Endpoint.Restore direct = proxy.useInThisJvm();
            try (direct) {
                assertRefused("output-unusable", () -> BucketJobs.run(S3, output, "new", () -> {}));
            }
        }
        assertEquals(List.of(), server.keys(bucket));
    }

    static final class Numbers implements Program {
        @Override
        public void define(Plan plan, Args args) {
            long pole = Long.parseLong(args.get(1));
            plan.read(Range.of(100, 3))
                    .mapWithKey((id, nothing) -> 100 / (id - pole))
                    .write(Text.table(args.get(0)));
        }
    }

    static final class Copy implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0))).write(Text.table(args.get(1)));
        }
    }

    @Test
    void wholeJobsWriteReplaceAndRead() throws Exception {
        try (Rondo rondo = Rondo.embedded(Map.of())) {
            rondo.run(Numbers.class, output, "-1");
            List<String> first = read(output);
            assertEquals(100, String.join("", first).lines().count());
            assertEquals(
                    "output-exists",
                    assertThrows(JobFailed.class, () -> rondo.run(Numbers.class, output, "-2"))
                            .code());
            assertThrows(JobFailed.class, () -> rondo.overwrite().run(Numbers.class, output, "99"));
            assertOnly(first, "after a division by zero");

            rondo.overwrite().run(Numbers.class, output, "-2");
            assertFalse(first.equals(read(output)));
            assertOnly(read(output), "after replacing");

            String alias = output.replace("s3:", "s3a:");
            assertEquals(
                    "output-is-input",
                    assertThrows(JobFailed.class, () -> rondo.overwrite().run(Copy.class, output + "*", alias))
                            .code());
            rondo.overwrite().run(Copy.class, output, alias);
            assertOnly(read(output), "after replacing what was read");
            rondo.run(Copy.class, output, alias + "2");
            assertEquals(100, String.join("", read(output + "2")).lines().count());
        }
    }

    record Sale(long day, String run) {}

    private PortableProgram sales(String column, int days, String run) {
        String path = output;
        return plan -> plan.read(Range.of(days, 1))
                .mapWithKey((day, nothing) -> new Sale(day, run))
                .write(Parquet.rows(path), column, Sale::day);
    }

    @Test
    void wholeJobsAddToPartitionsAndReplaceThem() throws Exception {
        String path = output;
        try (Rondo rondo = Rondo.embedded(Map.of())) {
            Jobs appending = rondo.mode(SaveMode.APPEND);
            appending.run(sales("day", 2, "a"));
            appending.run(sales("day", 2, "b"));
            rondo.mode(SaveMode.OVERWRITE_PARTITIONS).run(sales("day", 1, "c"));
            assertEquals(
                    "output-differs",
                    assertThrows(JobFailed.class, () -> appending.run(sales("month", 1, "d")))
                            .code());
            assertEquals(
                    List.of("0c", "1a", "1b"),
                    rondo.collect(plan -> plan.read(Parquet.rows(path, Sale.class))
                            .map(sale -> sale.day() + sale.run())
                            .sortedBy(text -> text)));
            assertEquals(4, server.keys(bucket).size());
        }
    }

    static final class ByColumn implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Dataset<Long, Long> numbers = plan.read(Range.of(120, 2)).mapWithKey((id, nothing) -> id);
            numbers.write(Text.table(args.get(0)), "rest", id -> id % 20 + " é/");
            numbers.filter(id -> id < 0).write(Text.table(args.get(0) + "-empty"));
        }
    }

    @Test
    void aClusterWritesDirectoriesByColumnAndEmptyFiles() throws Exception {
        try (MiniCluster cluster = MiniCluster.start(MiniClusterSettings.small())) {
            cluster.run(ByColumn.class, 1, output);
            cluster.run(ByColumn.class, 1, true, output);
        }
        assertEquals(120, String.join("", read(output)).lines().distinct().count());
        assertEquals(List.of("", ""), read(output + "-empty"));
        assertEquals(40 + 1 + 2 + 1, server.keys(bucket).size());
        assertEquals(otherUploads, server.pendingUploads(bucket));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLostJobIsFreedIfOnlyReservedAndElsePublishedWithoutItsReceipt(boolean oneFile) throws IOException {
        singleFile = oneFile;
        assertTrue(new Commit("old").take(0, 1).on(S3).freeIfOnlyReserved());
        DirectoryOutput lost = new Commit("new").take(0, 2).on(S3);
        assertFalse(lost.freeIfOnlyReserved());
        assertEquals(PendingCommit.Progress.PREPARED, lost.progress());
        lost.publish();
        assertEquals(PendingCommit.Progress.COMMITTED, lost.progress());
        lost.abandon();
        assertOnly(of("new"), "settled");

        Commit expired = new Commit("expired").take(0, 2);
        S3.abort(new BucketStorage.Upload(
                expired.files.get(0).uri(), expired.files.get(0).upload()));
        assertEquals(PendingCommit.Progress.UNCLEAR, expired.on(S3).progress());
        expired.on(S3).abandon();
    }
}
