package io.rondo.coordination.zookeeper;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.base.leader.Guard;
import io.rondo.base.leader.Journal;
import io.rondo.base.leader.SnapshotStore;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.CoordinationContract;
import io.rondo.coordination.Membership;
import io.rondo.coordination.Membership.Member;
import io.rondo.coordination.RecordingCandidate;
import io.rondo.coordination.Role;
import io.rondo.coordination.StoredSnapshot;
import io.rondo.coordination.Term;
import io.rondo.coordination.memory.MemorySnapshots;
import io.rondo.testing.Conditions;
import io.rondo.testing.leader.SmallSnapshots;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.curator.framework.CuratorFramework;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Runs the contract tests on ZooKeeper, and tests recovery from faults of leaders and connections. */
@SuppressWarnings("try") // close may throw InterruptedException
@Execution(ExecutionMode.CONCURRENT) // the tests mostly wait for timers of ZooKeeper
class ZooKeeperCoordinationTest extends CoordinationContract {
    private static final Guard NONE = new Guard(List.of());
    private static final Duration SESSION = Duration.ofSeconds(20);
    private static final AtomicInteger ROOTS = new AtomicInteger();

    @TempDir
    private static Path directory;

    private static EmbeddedZooKeeper server;

    private final String root = "/test-" + ROOTS.incrementAndGet();

    @BeforeAll
    static void start() {
        server = EmbeddedZooKeeper.start(directory, 0);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Override
    protected Coordination connect() {
        return connect(server.connectString());
    }

    private Coordination connect(String address) {
        return connect(address, SESSION);
    }

    private Coordination connect(String address, Duration session) {
        return ZooKeeperCoordination.connect(ZooKeeperSettings.open(address + root, session));
    }

    @Override
    protected void expire(Coordination session) throws Exception {
        SessionFaults.killSession(session, server.connectString());
    }

    @Override
    protected void depose(Coordination session, Role role) throws Exception {
        SessionFaults.removeFromLatch(session, role);
    }

    @Override
    protected Lossy connectLossy() throws Exception {
        FaultyProxy proxy =
                new FaultyProxy(Integer.parseInt(server.connectString().split(":")[1]));
        Coordination session = connect("127.0.0.1:" + proxy.port());
        return new Lossy() {
            @Override
            public Coordination session() {
                return session;
            }

            @Override
            public void loseReplies() {
                proxy.dropReplies();
            }

            @Override
            public void comeBack() throws Exception {
                proxy.cut();
            }

            @Override
            public void close() throws Exception {
                session.close();
                proxy.close();
            }
        };
    }

    private ZooKeeperCoordination member(String name, FeatureLevels levels) {
        ZooKeeperCoordination session =
                ZooKeeperCoordination.connect(ZooKeeperSettings.open(server.connectString() + root, SESSION), levels);
        session.membership()
                .announce(new Membership.Member(name, "storage", name + ":1", "", name, "", 1, levels.announced()));
        return session;
    }

    @Test
    void aNewVersionUsesTheOldLevelUntilTheNewOneIsFinalised() throws Exception {
        MemorySnapshots snapshots = new MemorySnapshots();
        try (ZooKeeperCoordination upgraded = member("new", new FeatureLevels(1, 2))) {
            RecordingCandidate candidate;
            try (ZooKeeperCoordination old = member("old", new FeatureLevels(1, 1))) {
                Conditions.until(
                        "both are here", () -> upgraded.membership().members().size() == 2);
                candidate = RecordingCandidate.campaign(upgraded, Role.NAMESPACE, "new:1", snapshots);
                Term term = candidate.awaitGranted();
                assertEquals(1, term.journal().level());
                RondoException refused = assertThrows(RondoException.class, () -> upgraded.finalise(2));
                assertTrue(refused.getMessage().contains("old:1"), refused.getMessage());
                assertEquals(1, old.level());
            }
            Conditions.until(
                    "the old one is gone", () -> upgraded.membership().members().size() == 1);
            upgraded.finalise(2);
            Term next = candidate.awaitGranted();
            assertEquals(2, next.journal().level());
            next.journal().recover();
        }
        try (ZooKeeperCoordination old = member("old", new FeatureLevels(1, 1));
                ZooKeeperCoordination upgraded = member("new", new FeatureLevels(1, 2))) {
            RecordingCandidate behind = RecordingCandidate.campaign(old, Role.NAMESPACE, "old:1", snapshots);
            RecordingCandidate.campaign(upgraded, Role.NAMESPACE, "new:1", snapshots)
                    .awaitGranted();
            assertNull(behind.pollGranted());
        }
    }

    /** A store that refuses to delete snapshots until the test allows it. */
    private static class UndeletableSnapshots implements SnapshotStore {
        final MemorySnapshots inner = new MemorySnapshots();
        boolean failing = true;

        @Override
        public Output create(String role, long epoch) {
            return inner.create(role, epoch);
        }

        @Override
        public InputStream open(byte[] reference) throws IOException {
            return inner.open(reference);
        }

        @Override
        public void discard(byte[] reference) {
            if (failing) {
                throw new IllegalStateException("the store is unreachable");
            }
            inner.discard(reference);
        }
    }

    @Test
    void theNextLeaderCleansUpAfterAnInterruptedCompaction() throws Exception {
        UndeletableSnapshots snapshots = new UndeletableSnapshots();
        try (ZooKeeperCoordination session = (ZooKeeperCoordination) connect()) {
            RecordingCandidate candidate = RecordingCandidate.campaign(session, Role.NAMESPACE, "a:1", snapshots);
            Term term = candidate.awaitGranted();
            term.journal().recover();
            term.journal().append(new byte[] {1}, NONE).join();
            term.journal().append(new byte[] {2}, NONE).join();
            term.journal().compact(SmallSnapshots.of(new byte[50_000]), 1);
            term.journal().compact(SmallSnapshots.of(new byte[60_000]), 1); // the old snapshot cannot be deleted
            CuratorFramework client = session.session().client();
            String leaked = ZooKeeperPaths.entry(Role.NAMESPACE, 0);
            Conditions.until("the entry is deleted", () -> isMissing(client, leaked));
            // As if the leader had died before it deleted the entry.
            client.create().forPath(leaked, new byte[] {1});
            assertEquals(2, snapshots.inner.count());

            snapshots.failing = false;
            term.resign("as if it had died");
            Term successor = candidate.awaitGranted();
            assertEquals(1, successor.journal().recover().batches().size());
            Conditions.until("the old snapshot is gone", () -> snapshots.inner.count() == 1);
            assertEquals(
                    1,
                    client.getChildren()
                            .forPath(ZooKeeperPaths.head(Role.NAMESPACE))
                            .size());
        }
    }

    private static List<CompletableFuture<Journal.Outcome>> appendThree(Term term) {
        return IntStream.range(0, 3)
                .mapToObj(i -> term.journal().append(new byte[] {(byte) i}, NONE))
                .toList();
    }

    @Test
    void anAppendIsRecognisedByALaterOneInTheHead() throws Exception {
        try (Lossy lossy = connectLossy();
                ZooKeeperCoordination other = (ZooKeeperCoordination) connect()) {
            Term term = RecordingCandidate.campaign(lossy.session(), Role.NAMESPACE, "a:1", new MemorySnapshots())
                    .awaitGranted();
            term.journal().recover();
            lossy.loseReplies();
            List<CompletableFuture<Journal.Outcome>> appends = appendThree(term);
            Conditions.until(
                    "all are written without a reply",
                    () -> !isMissing(other.session().client(), ZooKeeperPaths.entry(Role.NAMESPACE, 2)));
            lossy.comeBack();
            appends.forEach(append -> assertEquals(Journal.Outcome.DURABLE, append.join()));
            term.journal().append(new byte[] {3}, NONE).join();
            assertEquals(4, term.journal().end());
        }
    }

    @Test
    void nothingIsWrittenBehindAnAppendThatFails() throws Exception {
        try (ZooKeeperCoordination session = (ZooKeeperCoordination) connect()) {
            RecordingCandidate candidate =
                    RecordingCandidate.campaign(session, Role.NAMESPACE, "a:1", new MemorySnapshots());
            Term term = candidate.awaitGranted();
            term.journal().recover();
            CuratorFramework client = session.session().client();
            client.create().forPath(ZooKeeperPaths.entry(Role.NAMESPACE, 1), new byte[0]); // in the second one's way
            List<CompletableFuture<Journal.Outcome>> appends = appendThree(term);
            assertEquals(Journal.Outcome.DURABLE, appends.get(0).join());
            assertThrows(CompletionException.class, appends.get(1)::join);
            assertThrows(CompletionException.class, appends.get(2)::join);
            assertTrue(term.isOver());
            assertTrue(isMissing(client, ZooKeeperPaths.entry(Role.NAMESPACE, 2)));
            assertEquals(
                    1, candidate.awaitGranted().journal().recover().batches().size());
        }
    }

    private static boolean isMissing(CuratorFramework client, String path) {
        try {
            return client.checkExists().forPath(path) == null;
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    /** The namespace leader must write to delete snapshots, so a new leader must not wait for that. */
    @Test
    void aNewLeaderRecoversBeforeOldSnapshotsAreDeleted() throws Exception {
        CompletableFuture<Void> leads = new CompletableFuture<>();
        CompletableFuture<Void> discarded = new CompletableFuture<>();
        UndeletableSnapshots snapshots = new UndeletableSnapshots() {
            @Override
            public void discard(byte[] reference) {
                leads.orTimeout(3, TimeUnit.MINUTES) // no timeout interrupts this thread
                        .join();
                super.discard(reference);
                discarded.complete(null);
            }
        };
        snapshots.failing = false;
        try (ZooKeeperCoordination session = (ZooKeeperCoordination) connect()) {
            RecordingCandidate candidate = RecordingCandidate.campaign(session, Role.NAMESPACE, "a:1", snapshots);
            Term term = candidate.awaitGranted();
            term.journal().recover();
            term.journal().append(new byte[] {1}, NONE).join();
            CompletableFuture<Void> compacted = CompletableFuture.runAsync(() -> {
                term.journal().compact(SmallSnapshots.of(new byte[50_000]), 1);
                term.journal().compact(SmallSnapshots.of(new byte[60_000]), 1);
            });
            Conditions.until("both are stored", () -> snapshots.inner.count() == 2);
            Conditions.until(
                    "the journal refers to both",
                    () -> session.referredSnapshots(Role.NAMESPACE)
                            .filter(referred -> referred.references().size() == 2)
                            .isPresent());
            term.resign("as if it had died before it discarded the first");
            candidate.awaitGranted().journal().recover();
            leads.complete(null);
            discarded.get();
            compacted.handle((nothing, failure) -> null).get();
            Conditions.until("the old snapshot is gone", () -> snapshots.inner.count() == 1);
        }
    }

    @Test
    void aReplacementWithALostReplyIsNotRepeated() throws Exception {
        MemorySnapshots snapshots = new MemorySnapshots();
        String imported = "the imported namespace";
        try (FaultyProxy proxy =
                        new FaultyProxy(Integer.parseInt(server.connectString().split(":")[1]));
                Coordination importer = connect("127.0.0.1:" + proxy.port());
                ZooKeeperCoordination session = (ZooKeeperCoordination) connect()) {
            RecordingCandidate candidate = RecordingCandidate.campaign(session, Role.NAMESPACE, "a:1", snapshots);
            candidate.awaitGranted().journal().recover();
            proxy.dropRepliesFrom(imported);
            CompletableFuture<Void> replaced = CompletableFuture.runAsync(() -> importer.replaceJournal(
                    Role.NAMESPACE, new StoredSnapshot(imported.getBytes(StandardCharsets.US_ASCII), null)));
            Term next = candidate.awaitGranted();
            next.journal().recover();
            next.journal().append(new byte[] {1}, NONE).join();
            proxy.cut();
            replaced.get();

            next.journal().append(new byte[] {2}, NONE).join();
            assertEquals(2, next.journal().recover().batches().size());
            assertEquals(List.of(), session.session().client().getChildren().forPath(ZooKeeperPaths.REPLACEMENTS));
        }
    }

    @Test
    void aNewLeaderReadsTheWholeJournalThoughItsConnectionBreaks() throws Exception {
        int entries = 500;
        try (FaultyProxy proxy =
                        new FaultyProxy(Integer.parseInt(server.connectString().split(":")[1]));
                Coordination session = connect("127.0.0.1:" + proxy.port())) {
            RecordingCandidate candidate =
                    RecordingCandidate.campaign(session, Role.NAMESPACE, "a:1", new MemorySnapshots());
            Term term = candidate.awaitGranted();
            term.journal().recover();
            for (int i = 0; i < entries; i++) {
                term.journal().append(batch(i), NONE).join();
            }
            term.resign("as if it had died");
            Term successor = candidate.awaitGranted();
            proxy.breakAfter(entries * batch(0).length / 2);
            List<byte[]> read = successor.journal().recover().batches();
            assertTrue(proxy.hasBroken());
            assertEquals(entries, read.size());
            for (int i = 0; i < entries; i++) {
                assertArrayEquals(batch(i), read.get(i));
            }
        }
    }

    private static byte[] batch(int number) {
        return String.format("%01000d", number).getBytes(StandardCharsets.US_ASCII);
    }

    @Test
    void aLeaderWithoutRepliesStopsDecidingBeforeItsSessionExpires() throws Exception {
        try (FaultyProxy proxy =
                        new FaultyProxy(Integer.parseInt(server.connectString().split(":")[1]));
                Coordination session = connect("127.0.0.1:" + proxy.port(), Duration.ofSeconds(10))) {
            Term term = RecordingCandidate.campaign(session, Role.NAMESPACE, "a:1", new MemorySnapshots())
                    .awaitGranted();
            Conditions.until("it may decide", term::mayDecide);
            proxy.dropReplies();
            Conditions.until("it decides no more", () -> !term.mayDecide());
            assertFalse(term.isOver());
        }
    }

    @Test
    void anUnreadableRecordDoesNotHideOtherMembers() throws Exception {
        Member member = new Member("n1", "storage", "a:1", "a:2", "a", "default", 1.0, "1");
        List<List<Member>> seen = new CopyOnWriteArrayList<>();
        try (ZooKeeperCoordination session = (ZooKeeperCoordination) connect()) {
            for (byte[] bad :
                    List.of(new byte[0], new byte[] {-1}, new byte[] {10, 2, 'n'}, new byte[] {10, 2, 'n', '2'})) {
                session.session().ensure(ZooKeeperPaths.members() + "/bad-" + bad.length, bad);
            }
            session.membership().watch(seen::add);
            session.membership().announce(member);
            Conditions.until("it is seen", () -> seen.contains(List.of(member)));
            assertEquals(List.of(member), session.membership().members());
        }
    }

    @Test
    void aNodeThatIsTooLargeIsRefusedBeforeItIsSent() {
        try (ZooKeeperCoordination session = (ZooKeeperCoordination) connect()) {
            RondoException refusal = assertThrows(
                    RondoException.class,
                    () -> session.session()
                            .write(List.of(session.session()
                                    .client()
                                    .transactionOp()
                                    .create()
                                    .forPath("/large", new byte[(64 << 10) + 1]))));
            assertTrue(refusal.code().equals("limit-exceeded"));
        }
    }

    @Test
    void aDirectoryOfCellsHasALimitAndRoomAgainAfterADeletion() throws Exception {
        try (ZooKeeperCoordination session = (ZooKeeperCoordination) connect()) {
            CellDirectories directories = new CellDirectories(session.session(), 2);
            List<String> oneDirectory = List.of("AaAa", "BBBB", "AaBB"); // names with the same hash
            for (String cell : oneDirectory.subList(0, 2)) {
                directories.admit(cell);
                session.session().client().create().forPath(ZooKeeperPaths.once(cell), new byte[1]);
            }
            RondoException refusal = assertThrows(RondoException.class, () -> directories.admit(oneDirectory.get(2)));
            assertTrue(refusal.code().equals("limit-exceeded"));
            session.forgetOnce(oneDirectory.get(0));
            directories.admit(oneDirectory.get(2));
        }
    }
}
