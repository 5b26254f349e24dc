package io.rondo.coordination.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.base.leader.Guard;
import io.rondo.base.leader.Guard.Condition;
import io.rondo.base.leader.Journal;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.RecordingCandidate;
import io.rondo.coordination.Role;
import io.rondo.coordination.Term;
import io.rondo.coordination.memory.MemoryService;
import io.rondo.coordination.memory.MemorySnapshots;
import io.rondo.testing.Conditions;
import io.rondo.testing.leader.SmallSnapshots;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the same random operations on ZooKeeper and in memory, and compares the results. The test runs the steps of
 * the service in memory itself, so it knows which candidate an operation elects. It then waits until ZooKeeper has
 * elected the same one. {@code -Drondo.seed} repeats a run.
 */
class MemoryEquivalenceTest {
    private static final int OPERATIONS = 1_000;
    private static final int SESSIONS = 3;

    @TempDir
    Path directory;

    private final long seed = Long.getLong("rondo.seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final Queue<Runnable> steps = new ArrayDeque<>();
    private final MemoryService service = new MemoryService(steps::add);
    private final Candidate[][] candidates = new Candidate[SESSIONS][Role.values().length];
    private final MemorySnapshots realSnapshots = new MemorySnapshots();
    private final MemorySnapshots memorySnapshots = new MemorySnapshots();
    private final List<String> history = new ArrayList<>();
    private List<ZooKeeperCoordination> real;

    /** A candidate in ZooKeeper and in memory, with its last term in each. */
    private final class Candidate {
        final Role role;
        final RecordingCandidate real;
        final RecordingCandidate inMemory;
        Term realTerm;
        Term memoryTerm;

        Candidate(ZooKeeperCoordination realSession, Coordination memorySession, Role role, String advertised) {
            this.role = role;
            this.inMemory = RecordingCandidate.campaign(memorySession, role, advertised, memorySnapshots);
            this.real = RecordingCandidate.campaign(realSession, role, advertised, realSnapshots);
        }

        /** If the candidate in memory was elected, waits until the one in ZooKeeper is too. */
        void awaitSameElection() throws InterruptedException {
            Term granted = inMemory.pollGranted();
            if (granted != null) {
                memoryTerm = granted;
                realTerm = real.awaitGranted();
                assertEquals(memoryTerm.epoch(), realTerm.epoch());
                assertSameResult("recover", recover(realTerm), recover(memoryTerm));
            }
        }
    }

    @Test
    @Tag("full")
    void memoryBehavesLikeZooKeeper() throws Exception {
        System.out.println("rondo.seed=" + seed);
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(directory, 0);
                ZooKeeperCoordination first = connect(server);
                ZooKeeperCoordination second = connect(server);
                ZooKeeperCoordination third = connect(server)) {
            real = List.of(first, second, third);
            List<Coordination> memorySessions = List.of(service.connect(), service.connect(), service.connect());
            for (int i = 0; i < OPERATIONS; i++) {
                int session = random.nextInt(SESSIONS);
                Role role = Role.values()[random.nextInt(Role.values().length)];
                operate(session, role, memorySessions);
                settle(role);
            }
        }
        // A new leader deletes old snapshots in the background.
        Conditions.until("as many snapshots", () -> realSnapshots.count() == memorySnapshots.count());
        assertTrue(history.stream().anyMatch(line -> line.contains("DURABLE")), "no append succeeded");
    }

    private static ZooKeeperCoordination connect(EmbeddedZooKeeper server) {
        return ZooKeeperCoordination.connect(ZooKeeperSettings.open(server.connectString(), Duration.ofSeconds(30)));
    }

    private void operate(int session, Role role, List<Coordination> memorySessions) throws Exception {
        Candidate candidate = candidates[session][role.ordinal()];
        int choice = random.nextInt(100);
        if (candidate == null) {
            candidates[session][role.ordinal()] =
                    new Candidate(real.get(session), memorySessions.get(session), role, "s" + session + ":1");
            history.add("campaign " + session + " " + role);
        } else if (choice < 3) {
            history.add("withdraw " + session + " " + role);
            candidates[session][role.ordinal()] = null;
            candidate.inMemory.withdraw();
            candidate.real.withdraw();
        } else if (choice < 6) {
            history.add("resign " + session + " " + role);
            if (candidate.memoryTerm != null) {
                candidate.memoryTerm.resign("by chance");
                candidate.realTerm.resign("by chance");
            }
        } else if (choice < 16) {
            String cell = cell();
            assertSameResult("read " + cell, read(real.get(session), cell), read(memorySessions.get(session), cell));
        } else if (choice < 18) {
            String cell = cell();
            history.add("forget " + cell);
            real.get(session).forgetOnce(cell);
            memorySessions.get(session).forgetOnce(cell);
        } else if (choice < 22) {
            assertSameResult(
                    "leader",
                    real.get(session).leader(role),
                    memorySessions.get(session).leader(role));
        } else if (candidate.memoryTerm != null) {
            onTerm(choice, candidate);
        }
    }

    private void onTerm(int choice, Candidate candidate) throws Exception {
        Journal realJournal = candidate.realTerm.journal();
        Journal memoryJournal = candidate.memoryTerm.journal();
        String name = candidate.role + " " + candidate.memoryTerm.epoch();
        if (choice < 30) {
            byte[] snapshot = new byte[random.nextBoolean() ? 100 : 40_000];
            random.nextBytes(snapshot);
            long end = memoryJournal.end() - random.nextInt(4);
            assertSameResult(
                    "compact " + name, compact(realJournal, snapshot, end), compact(memoryJournal, snapshot, end));
        } else {
            byte[] batch = new byte[1 + random.nextInt(50)];
            random.nextBytes(batch);
            Guard guard = guard();
            assertSameResult(
                    "append " + name + " " + guard,
                    append(realJournal, batch, guard),
                    append(memoryJournal, batch, guard));
        }
        assertSameResult("over " + name, candidate.realTerm.isOver(), candidate.memoryTerm.isOver());
        if (!candidate.memoryTerm.isOver()) {
            assertSameResult("tail " + name, realJournal.tailLength(), memoryJournal.tailLength());
            assertSameResult("end " + name, realJournal.end(), memoryJournal.end());
        }
    }

    private String cell() {
        return "cell-" + random.nextInt(12);
    }

    private Guard guard() {
        List<Condition> conditions = new ArrayList<>();
        for (int i = random.nextInt(4) - 1; i > 0; i--) {
            if (random.nextInt(3) == 0) {
                Role role = Role.values()[random.nextInt(Role.values().length)];
                long now = service.connect()
                        .leader(role)
                        .map(Coordination.LeaderHint::epoch)
                        .orElse(1L);
                conditions.add(new Condition.EpochIs(role.label(), random.nextInt(4) == 0 ? now - 1 : now));
            } else {
                // A transaction has each cell at most once, as in production.
                conditions.add(new Condition.WriteOnce(
                        "cell-" + (i * 4 + random.nextInt(4)), new byte[] {(byte) random.nextInt(2)}));
            }
        }
        return new Guard(conditions);
    }

    /** Completes the elections in memory, and waits until ZooKeeper has the same leaders. */
    private void settle(Role role) throws Exception {
        while (!steps.isEmpty()) {
            steps.remove().run();
        }
        int count = 0;
        for (Candidate[] session : candidates) {
            Candidate candidate = session[role.ordinal()];
            if (candidate != null) {
                candidate.awaitSameElection();
                count++;
            }
        }
        int expected = count;
        Conditions.until(() -> "all candidates wait; " + lastOperations(), () -> waiting(role) == expected);
    }

    private int waiting(Role role) throws Exception {
        var client = real.get(0).session().client();
        return client.checkExists().forPath(ZooKeeperPaths.latch(role)) == null
                ? 0
                : client.getChildren().forPath(ZooKeeperPaths.latch(role)).size();
    }

    private void assertSameResult(String operation, Object inZooKeeper, Object inMemory) {
        history.add(operation + " = " + inMemory);
        assertEquals(inMemory, inZooKeeper, this::lastOperations);
    }

    private String lastOperations() {
        List<String> last = history.subList(Math.max(0, history.size() - 30), history.size());
        return "seed " + seed + ", after " + String.join("; ", last);
    }

    private static String recover(Term term) {
        Journal.Recovered recovered = term.journal().recover();
        return Arrays.hashCode(SmallSnapshots.of(recovered)) + " "
                + recovered.batches().stream().map(Arrays::hashCode).toList();
    }

    private static String read(Coordination session, String cell) {
        return session.readOnce(cell).map(Arrays::toString).orElse("nothing");
    }

    private static String compact(Journal journal, byte[] snapshot, long end) {
        try {
            journal.compact(SmallSnapshots.of(snapshot), end);
            return "done";
        } catch (RondoException e) {
            return e.code();
        } catch (IllegalArgumentException e) {
            return "no such end";
        }
    }

    private static String append(Journal journal, byte[] batch, Guard guard) throws Exception {
        CompletableFuture<Journal.Outcome> append = journal.append(batch, guard);
        try {
            return append.get().toString();
        } catch (ExecutionException e) {
            return ((RondoException) e.getCause()).code();
        }
    }
}
