package io.rondo.jobmaster.server.core;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.CommandResult;
import io.rondo.base.wire.Wire;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobList;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocations;
import io.rondo.testing.Rounds;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random commands never lead to a state that cannot be undone, journaled, or recovered by the next leader. */
class RandomCommandTest {
    private static final Wire<JobRecord> RECORDS = Wire.of(JobRecord.class);
    private static final int MAX_TERMS = 10;
    private static final int TERMS = Rounds.of(4, MAX_TERMS);
    private static final int COMMANDS_PER_TERM = 300;
    private static final int ENTRY_BYTES = 48 << 10;

    private final SimJournal journal = new SimJournal();
    private final CommandGenerator generator = new CommandGenerator();
    private JobCore core;
    private List<byte[]> snapshot = List.of();
    private final List<JobRecord> since = new ArrayList<>();
    private long now = 1_000_000;

    private static JobCore core(long epoch) {
        return new JobCore(epoch, 4, 10_000, 5);
    }

    private static List<byte[]> pages(JobCore core) {
        List<byte[]> pages = new ArrayList<>();
        core.capture().writeTo(pages::add);
        return pages;
    }

    private static void assertSame(List<byte[]> expected, List<byte[]> actual, Object cause) {
        assertEquals(expected.size(), actual.size(), () -> "after " + cause);
        for (int i = 0; i < expected.size(); i++) {
            assertArrayEquals(expected.get(i), actual.get(i), () -> "after " + cause);
        }
    }

    @Test
    @Tag("full")
    void randomCommandsAreRefusedOrCanBeUndone() {
        long seed = Long.getLong("rondo.seed", System.nanoTime());
        System.out.println("-Drondo.seed=" + seed);
        Random random = new Random(seed);
        int ended = 0;
        for (int term = 1; term <= (ended == 0 ? MAX_TERMS : TERMS); term++) {
            newLeader(term, random);
            for (int i = 0; i < COMMANDS_PER_TERM; i++) {
                now += random.nextInt(1_000);
                JobCommand command = generator.next(random);
                generator.answered(command, tell(command));
            }
            JobList list =
                    (JobList) core.decide(new JobCommand.ListJobs(9), now).reply();
            ended += (int)
                    list.jobs().stream().filter(job -> job.state().isFinal()).count();
            assertEquals(List.of(), list.setAside());
        }
        assertTrue(ended > 0, "no job has finished");
    }

    /** Checks that leaders which recover in different ways have the same state and reply alike. */
    private void newLeader(int epoch, Random random) {
        journal.epoch = epoch;
        JobCore fromSnapshot = core(epoch);
        fromSnapshot.restore(snapshot.iterator());
        since.forEach(fromSnapshot::apply);
        fromSnapshot.commit();
        JobCore other = core(epoch);
        if (core != null) {
            other.restore(pages(core).iterator());
            assertSame(pages(core), pages(fromSnapshot), "recovery");
        }
        core = fromSnapshot;
        CommandGenerator ahead = new CommandGenerator();
        List<byte[]> before = pages(core);
        JobCore another = core(epoch);
        another.restore(before.iterator());
        for (int i = 0; i < 100; i++) {
            JobCommand command = ahead.next(random);
            Object answer = decide(another, command);
            assertEquals(shown(decide(other, command)), shown(answer), command::toString);
            if (answer instanceof CommandResult<?, ?> decision) {
                decision.records().forEach(record -> {
                    another.apply((JobRecord) record);
                    other.apply((JobRecord) record);
                });
                another.commit();
                other.commit();
                ahead.answered(command, decision.reply());
            }
        }
        snapshot = before;
        since.clear();
    }

    private static String shown(Object answer) {
        return answer instanceof CommandResult<?, ?> decision
                ? decision.records() + "\n" + decision.effects() + "\n" + comparable(decision.reply())
                : answer.toString();
    }

    /** A choice contains an array, whose text says nothing of its content. */
    private static Object comparable(Object reply) {
        return reply instanceof MapLocations locations
                ? Arrays.toString(Wire.of(MapLocations.class).encode(locations))
                : reply;
    }

    private Object decide(JobCore asked, JobCommand command) {
        try {
            return asked.decide(command, now);
        } catch (RondoException e) {
            return e.toString();
        }
    }

    /** Decides a command and all that follow from it, as the real loop does. */
    private Object tell(JobCommand first) {
        ArrayDeque<JobCommand> commands = new ArrayDeque<>(List.of(first));
        Object reply = null;
        for (int steps = 0; !commands.isEmpty(); steps++) {
            assertTrue(steps < 1_000, () -> "the command leads to endless further commands: " + first);
            JobCommand command = commands.remove();
            CommandResult<JobRecord, JobEffect> decision;
            try {
                decision = core.decide(command, now);
            } catch (RondoException e) {
                boolean passing =
                        List.of("workers-registering", "too-many-jobs").contains(e.code());
                assertEquals(passing ? ErrorKind.RETRYABLE : ErrorKind.USER, e.kind(), e::toString);
                continue;
            }
            reply = steps == 0 ? decision.reply() : reply;
            if (decision.guard().isPresent() && !journal.win(decision.guard().get())) {
                continue;
            }
            take(decision, command);
            decision.effects().stream()
                    .flatMap(effect -> core.followUp(effect).stream())
                    .forEach(commands::add);
        }
        return reply;
    }

    private void take(CommandResult<JobRecord, JobEffect> decision, JobCommand command) {
        if (decision.records().isEmpty()) {
            return;
        }
        List<byte[]> before = pages(core);
        decision.records().forEach(core::apply);
        List<byte[]> after = pages(core);
        core.rollback();
        assertSame(before, pages(core), command);
        for (JobRecord record : decision.records()) {
            byte[] encoded = RECORDS.encode(record);
            assertTrue(encoded.length + Integer.BYTES <= ENTRY_BYTES, () -> encoded.length + " bytes: " + command);
            JobRecord read = RECORDS.decode(encoded);
            core.apply(read);
            since.add(read);
        }
        core.commit();
        assertSame(after, pages(core), command);
    }
}
