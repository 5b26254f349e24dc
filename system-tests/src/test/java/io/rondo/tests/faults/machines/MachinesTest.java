package io.rondo.tests.faults.machines;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rondo.base.config.Settings;
import io.rondo.coordination.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Masters, storage nodes, workers and three ZooKeeper servers run as processes, each in its own network. They are cut
 * off, cut in one direction, stopped and killed while a job writes to our store and to {@code file:} and a reader
 * checks both outputs. Each fault happens {@code -Drondo.rounds=N} times; {@code -Drondo.seed=N} sets the random
 * choices.
 *
 * <p>Sessions expire by their real timeout here. A leader that is cut off or stopped still lives, and trusts its lease
 * for half of that time, so a forced expiry would make two leaders that answer.
 */
@Tag("full")
class MachinesTest {
    private static final int ROUNDS = Integer.getInteger("rondo.rounds", 1);
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());

    @TempDir
    static Path directory;

    private static final Random RANDOM = new Random(SEED);
    private static MachineRoom room;
    private static int jobs;

    @BeforeAll
    static void start() throws IOException {
        System.out.println("seed " + SEED);
        room = MachineRoom.open(
                directory,
                Settings.of(Map.of(
                        "rondo.session-timeout",
                        "8s",
                        "rondo.worker-timeout",
                        "12s",
                        "rondo.slots",
                        "2",
                        "rondo.task-heap",
                        "128m",
                        "rondo.chunk-size",
                        "64k")));
        WatchedJob.putInput(room.remote.store());
    }

    @AfterAll
    static void stop() {
        if (room != null) {
            room.close();
        }
    }

    @AfterEach
    void mend() throws IOException {
        room.mend();
    }

    /** A fault during a job. All links and processes are restored afterwards. */
    private interface Fault {
        void strike(WatchedJob job) throws Exception;
    }

    private static void aJobOutlives(boolean workersDie, Fault fault) throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            try (WatchedJob job = WatchedJob.submit(room, directory.resolve("files"), "job-" + ++jobs)) {
                fault.strike(job);
                room.mend();
                job.assertSucceeds(workersDie);
            }
        }
    }

    private static <T> List<T> without(List<T> all, List<T> some) {
        List<T> rest = new ArrayList<>(all);
        rest.removeAll(some);
        return rest;
    }

    private static List<String> allDaemons() {
        List<String> all = new ArrayList<>(MachineRoom.zooKeepers());
        all.addAll(MachineRoom.masters());
        all.addAll(MachineRoom.nodes());
        all.addAll(MachineRoom.workers());
        return all;
    }

    private static void assumeNetworks() {
        assumeTrue(room.hasNetworks(), "it needs network namespaces, which root makes with iproute2");
    }

    @Test
    void aMasterThatIsCutOffFromZooKeeperOnlyIsReplaced() throws Exception {
        assumeNetworks();
        aJobOutlives(false, job -> {
            job.untilMapsAreDone(RANDOM.nextInt(5));
            long epoch = room.epoch(Role.JOBMASTER);
            room.separate(List.of(room.leader(Role.JOBMASTER)), MachineRoom.zooKeepers());
            room.untilAnotherLeads(Role.JOBMASTER, epoch);
        });
    }

    @Test
    void aMasterThatGetsNoRepliesFromZooKeeperIsReplaced() throws Exception {
        assumeNetworks();
        aJobOutlives(false, job -> {
            job.untilMapsAreDone(RANDOM.nextInt(5));
            long epoch = room.epoch(Role.JOBMASTER);
            room.deafen(MachineRoom.zooKeepers(), List.of(room.leader(Role.JOBMASTER)));
            room.untilAnotherLeads(Role.JOBMASTER, epoch);
        });
    }

    @Test
    void aMasterThatReachesAMinorityOfZooKeeperServersIsReplaced() throws Exception {
        assumeNetworks();
        aJobOutlives(false, job -> {
            job.untilMapsAreDone(RANDOM.nextInt(5));
            long epoch = room.epoch(Role.JOBMASTER);
            List<String> minority = List.of(
                    room.leader(Role.JOBMASTER), MachineRoom.zooKeepers().get(RANDOM.nextInt(MachineRoom.ZOOKEEPERS)));
            room.separate(minority, without(allDaemons(), minority));
            room.untilAnotherLeads(Role.JOBMASTER, epoch);
        });
    }

    @Test
    void workersThatReachOnlyADeposedMasterFindTheNewOne() throws Exception {
        assumeNetworks();
        aJobOutlives(false, job -> {
            job.untilMapsAreDone(RANDOM.nextInt(5));
            long epoch = room.epoch(Role.JOBMASTER);
            String old = room.leader(Role.JOBMASTER);
            room.separate(List.of(old), MachineRoom.zooKeepers());
            room.separate(MachineRoom.workers(), without(MachineRoom.masters(), List.of(old)));
            room.untilAnotherLeads(Role.JOBMASTER, epoch);
        });
    }

    @Test
    void aWorkerThatIsCutOffFromTheMastersDoesNoHarm() throws Exception {
        assumeNetworks();
        aJobOutlives(true, job -> {
            job.untilMapsAreDone(2);
            String lost = MachineRoom.workers().get(RANDOM.nextInt(MachineRoom.WORKERS));
            room.separate(List.of(lost), MachineRoom.masters());
            job.untilItCommits();
        });
    }

    @Test
    void aNamespaceLeaderWhoseMessagesAreLostIsReplaced() throws Exception {
        assumeNetworks();
        aJobOutlives(false, job -> {
            job.untilMapsAreDone(RANDOM.nextInt(5));
            long epoch = room.epoch(Role.NAMESPACE);
            String namespace = room.leader(Role.NAMESPACE);
            room.deafen(List.of(namespace), without(allDaemons(), List.of(namespace)));
            room.untilAnotherLeads(Role.NAMESPACE, epoch);
        });
    }

    @Test
    void aJobSurvivesTheLossOfAnyLink() throws Exception {
        aJobOutlives(true, job -> {
            job.untilMapsAreDone(RANDOM.nextInt(14));
            String lost = allDaemons().get(RANDOM.nextInt(allDaemons().size()));
            System.out.println(lost + " is cut off");
            room.cutOff(lost);
            job.untilItCommits();
        });
    }

    /** The node also holds chunks that are read, and does not answer requests for them. */
    @Test
    void aJobSurvivesALossOfTheNamespaceLeader() throws Exception {
        aJobOutlives(false, job -> {
            job.untilMapsAreDone(RANDOM.nextInt(14));
            room.cutOff(room.leader(Role.NAMESPACE));
            job.untilItCommits();
        });
    }

    @Test
    void aJobContinuesAfterAllLinksWereCut() throws Exception {
        aJobOutlives(true, job -> {
            job.untilMapsAreDone(RANDOM.nextInt(14));
            long masters = room.epoch(Role.JOBMASTER);
            for (String one : allDaemons()) {
                room.cutOff(one);
            }
            Thread.sleep(SILENCE_MILLIS); // longer than any session
            room.mend();
            room.untilAnotherLeads(Role.JOBMASTER, masters);
        });
    }

    private static final int SILENCE_MILLIS = 16_000;

    @Test
    void aLeaderThatIsStoppedLongerThanItsSessionWritesNothingAfterwards() throws Exception {
        for (Role role : List.of(Role.JOBMASTER, Role.NAMESPACE)) {
            aJobOutlives(false, job -> {
                job.untilItCommits();
                long epoch = room.epoch(role);
                String old = room.leader(role);
                room.stop(old);
                room.untilAnotherLeads(role, epoch);
                assertNotEquals(old, room.leader(role));
                long successors = room.epoch(role);
                room.resume(old);
                job.assertSucceeds(false);
                assertEquals(successors, room.epoch(role), "it did not lead again");
            });
        }
    }

    @Test
    void zooKeeperServersCanBeRestartedOneByOneAndAllAtOnce() throws Exception {
        aJobOutlives(false, job -> {
            job.untilMapsAreDone(1);
            List<String> order = new ArrayList<>(MachineRoom.zooKeepers());
            Collections.shuffle(order, RANDOM);
            for (String one : order) {
                room.kill(one);
                room.start(one);
            }
        });
        aJobOutlives(false, job -> {
            job.untilMapsAreDone(1);
            MachineRoom.zooKeepers().forEach(room::kill);
            MachineRoom.zooKeepers().forEach(room::start);
        });
    }
}
