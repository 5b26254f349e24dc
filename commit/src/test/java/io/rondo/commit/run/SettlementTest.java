package io.rondo.commit.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.commit.output.ClusterClaim;
import io.rondo.commit.output.ForeignOutput;
import io.rondo.commit.output.ForeignOutput.Owner;
import io.rondo.commit.output.LostJobs;
import io.rondo.commit.run.Settlement.Order;
import io.rondo.dfs.model.Kept;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.TaskManifest.PrivateFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster's job with two directories is lost at each change that its commit makes. */
class SettlementTest {
    private static final String ID = new UUID(1, 2).toString();
    private static final List<String> BOTH = List.of("mem:/x/a", "mem:/y/b");

    private World world;
    private MemoryFiles files;
    private boolean decided;

    /** Returns false if the job has ended in fewer changes. */
    private boolean loseAfter(int changes, Kept kept) throws IOException {
        world = new World();
        decided = false;
        files = new MemoryFiles(world.files, Set.of(), Set.of(), () -> {});
        AtomicInteger left = new AtomicInteger(Integer.MAX_VALUE);
        MemoryFiles dying = new MemoryFiles(world.files, Set.of(), Set.of(), () -> {
            if (left.getAndDecrement() <= 0) {
                throw new World.Death();
            }
        });
        List<OutputTarget> targets = BOTH.stream()
                .map(uri -> new OutputTarget("", uri, !kept.any(), kept))
                .toList();
        List<ForeignOutput> outputs = new ArrayList<>();
        for (OutputTarget target : targets) {
            files.makeDirectories(target.uri());
            files.create(target.uri() + "/part-m-00000").close();
            ForeignOutput output = new ForeignOutput(
                    dying,
                    target,
                    new Owner(ID, "j1-1", "", Optional.of(new ClusterClaim("ours", targets, outputs.size()))));
            output.reserve();
            files.create(output.attempts() + "/file").close();
            outputs.add(output);
        }
        left.set(changes);
        try {
            for (ForeignOutput output : outputs) {
                output.prepare(
                        List.of(new PrivateFile("part-m-00001-" + ID, output.attempts() + "/file", 0, 0)), Map.of());
            }
            decided = true;
            for (ForeignOutput output : outputs) {
                output.publish();
            }
            for (ForeignOutput output : outputs) {
                output.clean();
            }
            return false;
        } catch (World.Death e) {
            return true;
        }
    }

    private RunSites sites() {
        return new RunSites(uri -> files, Settings.of(Map.of()), world);
    }

    private boolean accepts(Order order, List<String> paths) throws IOException {
        Map<String, Optional<byte[]>> before = new TreeMap<>(world.files);
        try {
            new Settlement(sites(), paths, List.of()).settle(ID, order);
            return true;
        } catch (RondoException refused) {
            assertEquals(before, world.files, refused::getMessage);
            return false;
        }
    }

    private boolean frees(String uri, String cluster, boolean ended) throws IOException {
        Optional<Owner> holder = sites().output(uri).holder();
        return holder.isPresent() && new LostJobs(() -> cluster, any -> ended).free(files, uri, holder.get());
    }

    @ParameterizedTest
    @CsvSource({"NONE, COMMIT, ABORT", "NONE, ABORT, COMMIT", "ALL, COMMIT, ABORT", "ALL, ABORT, COMMIT"})
    void whateverIsOrderedBothOutputsAreOldOrBothAreNew(Kept kept, Order first, Order second) throws IOException {
        for (int changes = 0; loseAfter(changes, kept); changes++) {
            String when = "after " + changes + " changes";
            for (String uri : BOTH) {
                assertFalse(frees(uri, "ours", true) && decided, when);
            }
            Order taken = accepts(first, BOTH) ? first : second;
            assertTrue(accepts(taken, BOTH), when);
            assertFalse(decided && first == Order.COMMIT && taken != first, when);
            boolean published = world.files.containsKey("mem:/x/a/part-m-00001-" + ID);
            assertTrue(published || taken == Order.ABORT || !decided, when);
            for (String uri : BOTH) {
                assertEquals(published, world.files.containsKey(uri + "/part-m-00001-" + ID), when);
                assertEquals(kept.any() || !published, world.files.containsKey(uri + "/part-m-00000"), when);
                assertEquals(Optional.empty(), sites().output(uri).holder(), when);
            }
        }
    }

    @Test
    void onlyItsOwnClusterFreesAJobAndOnlyOnceItIsLost() throws IOException {
        loseAfter(0, Kept.NONE);
        assertFalse(accepts(Order.ABORT, List.of("mem:/x/a")), "the other output may show a commit");
        for (String uri : BOTH) {
            assertFalse(frees(uri, "theirs", true));
            assertFalse(frees(uri, "ours", false));
            assertTrue(frees(uri, "ours", true));
        }
        assertEquals(List.of(), world.hidden());
    }

    @Test
    void aPublishedOutputThatWasMovedAwayIsNeitherFreedNorUndone() throws IOException {
        loseAfter(0, Kept.NONE);
        for (String uri : BOTH) {
            files.deleteTree(uri);
            ForeignOutput output = new ForeignOutput(files, new OutputTarget("", uri, false), new Owner(ID, "j1-1"));
            output.prepare(List.of(new PrivateFile("part-m-00001", output.attempts() + "/file", 0, 0)), Map.of());
        }
        sites().output("mem:/x/a", new Owner(ID, "j1-1")).publish();
        files.move("mem:/x/a", "mem:/x/taken");
        assertFalse(frees("mem:/x/a", "ours", true));
        assertFalse(accepts(Order.ABORT, BOTH));

        files.move("mem:/x/taken", "mem:/x/a");
        assertTrue(accepts(Order.COMMIT, BOTH));
        assertTrue(world.files.containsKey("mem:/y/b/part-m-00001"));
    }

    @Test
    void aJobThatHasLeftOnlyItsReservationsIsNotCalledUndone() throws IOException {
        loseAfter(0, Kept.NONE);
        for (String uri : BOTH) {
            files.deleteTree(sites().output(uri).hiddenPrefix() + ID);
        }
        assertFalse(accepts(Order.ABORT, BOTH));
        assertTrue(accepts(Order.GIVE_UP, BOTH));
        assertEquals(List.of(), world.hidden());
    }
}
