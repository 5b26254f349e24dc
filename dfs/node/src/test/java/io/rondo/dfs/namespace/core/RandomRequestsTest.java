package io.rondo.dfs.namespace.core;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.CommandResult;
import io.rondo.base.leader.SnapshotPages;
import io.rondo.base.wire.Wire;
import io.rondo.base.wire.WireException;
import io.rondo.dfs.protocol.ChangingRequests;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.testing.jqwik.UsualTries;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

/**
 * Random requests never break the namespace leader. Each decided record can be applied, a rollback restores the same
 * pages, and a successor that recovers from pages and later records has the same state and replies alike.
 */
class RandomRequestsTest {
    private static final NamespaceSettings SETTINGS = new NamespaceSettings(2, 60_000);
    private static final Wire<NamespaceRequest> REQUESTS = Wire.of(NamespaceRequest.class);
    private static final Wire<NamespaceReply> REPLIES = Wire.of(NamespaceReply.class);
    private static final Wire<NamespaceRecord> RECORDS = Wire.of(NamespaceRecord.class);
    private static final int STEPS = 400;
    /** Steps until the next successor takes over. */
    private static final int TERM = 40;

    private Random random;
    private NamespaceCore core;
    private NamespaceCore successor;
    private long now;
    private final Deque<NamespaceCommand> commands = new ArrayDeque<>();
    private final Map<String, Integer> outcomes = new TreeMap<>();

    @Property(tries = 30)
    @UsualTries(8)
    @Tag("full")
    void randomRequestsLeaveAStateThatASuccessorRecovers(@ForAll long seed) {
        random = new Random(seed);
        core = new NamespaceCore(1, SETTINGS);
        successor = new NamespaceCore(1, SETTINGS);
        commands.clear();
        RandomRequests requests = new RandomRequests();
        for (int step = 0; step < STEPS; step++) {
            if (step % TERM == 0) {
                successor = new NamespaceCore(1, SETTINGS);
                NamespaceCores.restore(successor, core);
                assertArrayEquals(NamespaceCores.snapshot(core), NamespaceCores.snapshot(successor));
            }
            now += random.nextInt(3);
            if (commands.isEmpty() && !draw(requests)) {
                continue;
            }
            requests.learn(run(commands.remove()));
            if (step % TERM == TERM - 1) {
                assertArrayEquals(
                        NamespaceCores.snapshot(core),
                        NamespaceCores.snapshot(successor),
                        "the successor got the records only");
            }
        }
        assertTrue(outcomes.getOrDefault("done", 0) > STEPS / 20, outcomes::toString);
    }

    /** A read that counts as unchanged is compared with the reply of a core that has none of the later changes. */
    @Property(tries = 200)
    @UsualTries(4)
    @Tag("full")
    void anUnchangedReadHasTheReplyOfTheEarlierState(@ForAll long seed) {
        random = new Random(seed);
        core = new NamespaceCore(1, SETTINGS);
        successor = new NamespaceCore(1, SETTINGS);
        commands.clear();
        RandomRequests requests = new RandomRequests();
        List<NamespaceCommand> asked = new ArrayList<>();
        while (asked.size() < STEPS) {
            NamespaceCore earlier = new NamespaceCore(1, SETTINGS);
            NamespaceCores.restore(earlier, core);
            Predicate<NamespaceCommand> unchanged = core.unchangedReads();
            for (int step = 0; step < 20; step++) {
                if (!commands.isEmpty() || draw(requests)) {
                    asked.add(commands.element());
                    requests.learn(run(commands.remove()));
                }
            }
            for (NamespaceCommand command : asked) {
                if (command instanceof NamespaceCommand.ClientRequest client
                        && dependsOnTheViewAlone(command)
                        && RandomRequests.innermost(client.request()) != null
                        && !ChangingRequests.contains(client.request())) {
                    CommandResult<NamespaceRecord, NamespaceEffect> read = decide(core, command);
                    if (!(read.reply() instanceof RondoException) && unchanged.test(command)) {
                        assertEquals(encoded(decide(earlier, command)), encoded(read), command::toString);
                    }
                }
            }
        }
    }

    /** Adds a command. Returns false if the request that was drawn cannot be sent. */
    private boolean draw(RandomRequests requests) {
        try {
            return commands.add(
                    new NamespaceCommand.ClientRequest(REQUESTS.decode(REQUESTS.encode(requests.next(random)))));
        } catch (WireException e) {
            return false;
        }
    }

    private Object run(NamespaceCommand command) {
        CommandResult<NamespaceRecord, NamespaceEffect> decision = decide(core, command);
        CommandResult<NamespaceRecord, NamespaceEffect> alike = decide(successor, command);
        if (dependsOnTheViewAlone(command) && !toldByNodes(decision) && !toldByNodes(alike)) {
            assertEquals(encoded(decision), encoded(alike), command::toString);
        }
        boolean takenBack = random.nextInt(4) == 0;
        byte[] before = takenBack ? NamespaceCores.snapshot(core) : null;
        apply(core, decision.records());
        if (takenBack) {
            core.rollback();
            assertArrayEquals(before, NamespaceCores.snapshot(core), command::toString);
            apply(core, decision.records());
        }
        core.commit();
        decision.records().forEach(record -> successor.apply(RECORDS.decode(RECORDS.encode(record))));
        successor.commit();
        decision.effects().forEach(effect -> commands.addAll(RandomRequests.answers(effect)));
        Object reply = decision.reply();
        if (reply instanceof NamespaceSearch search) {
            reply = search.run();
        }
        if (reply instanceof NamespaceCommand next) {
            commands.addFirst(next);
        }
        outcomes.merge(reply instanceof RondoException refused ? refused.code() : "done", 1, Integer::sum);
        return reply;
    }

    /** The core may refuse a request, but no other exception is allowed. */
    private CommandResult<NamespaceRecord, NamespaceEffect> decide(NamespaceCore by, NamespaceCommand command) {
        try {
            return by.decide(command, now);
        } catch (RondoException e) {
            return CommandResult.reply(e);
        } catch (RuntimeException | StackOverflowError e) {
            throw new AssertionError("the namespace leader fails at " + command, e);
        }
    }

    private static void apply(NamespaceCore to, List<NamespaceRecord> records) {
        for (NamespaceRecord record : records) {
            try {
                to.apply(record);
            } catch (RuntimeException | StackOverflowError e) {
                throw new AssertionError("a decided record cannot be applied: " + record, e);
            }
        }
    }

    /**
     * Whether the leader refused because nodes have shown that its journal is an older copy. A successor does not know
     * that.
     */
    private static boolean toldByNodes(CommandResult<NamespaceRecord, NamespaceEffect> decision) {
        return decision.reply() instanceof RondoException refused && refused.is(ErrorCode.JOURNAL_LOST);
    }

    /** False for requests whose replies depend on when nodes reported. */
    private static boolean dependsOnTheViewAlone(NamespaceCommand command) {
        if (!(command instanceof NamespaceCommand.ClientRequest asked)) {
            return true;
        }
        NamespaceRequest request = RandomRequests.innermost(asked.request());
        return !(request instanceof NamespaceRequest.NodeReport || request instanceof NamespaceRequest.DescribeRing);
    }

    private static List<Object> encoded(CommandResult<NamespaceRecord, NamespaceEffect> decision) {
        List<Object> all = new ArrayList<>();
        decision.records().forEach(record -> all.add(new String(RECORDS.encode(record), StandardCharsets.ISO_8859_1)));
        Object reply = decision.reply() instanceof NamespaceSearch search ? search.run() : decision.reply();
        if (reply instanceof RondoException refused) {
            all.add(refused.code() + refused.getMessage());
        } else if (reply instanceof NamespaceReply told) {
            all.add(new String(REPLIES.encode(told), StandardCharsets.ISO_8859_1));
        } else if (reply instanceof SnapshotPages exported) {
            exported.writeTo(page -> all.add(new String(page, StandardCharsets.ISO_8859_1)));
        } else {
            all.add(reply);
        }
        return all;
    }
}
