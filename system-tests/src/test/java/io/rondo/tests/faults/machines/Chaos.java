package io.rondo.tests.faults.machines;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Injects random faults one after the other. Two faults at a time could stop two of three storage nodes or ZooKeeper
 * servers, and then no guarantee holds. The first daemon of each kind is stopped and cut off but never killed, to
 * observe a long run.
 */
final class Chaos {
    private static final int MAX_MILLIS = 9_000;
    private static final int MAX_REST_MILLIS = 8_000;

    private final MachineRoom room;
    private final Random random;
    private final Map<String, Integer> faultCounts = new TreeMap<>();

    /** The faults that are left until each has come once more. */
    private final List<Integer> round = new ArrayList<>();

    Chaos(MachineRoom room, Random random) {
        this.room = room;
        this.random = random;
    }

    /** The number of faults of each kind. */
    Map<String, Integer> faultCounts() {
        return faultCounts;
    }

    static List<String> spared() {
        return List.of("zookeeper-0", "master-0", "storage-0", "worker-0");
    }

    private static List<String> allDaemons() {
        List<String> all = new ArrayList<>(MachineRoom.zooKeepers());
        all.addAll(MachineRoom.masters());
        all.addAll(MachineRoom.nodes());
        all.addAll(MachineRoom.workers());
        return all;
    }

    private String any(List<String> names) {
        return names.get(random.nextInt(names.size()));
    }

    /** The victims of one kind of fault are of each kind of daemon in turn, so that a short run hits all kinds. */
    private String victim(String fault, boolean mortal) {
        List<List<String>> kinds =
                List.of(MachineRoom.zooKeepers(), MachineRoom.masters(), MachineRoom.nodes(), MachineRoom.workers());
        List<String> names = new ArrayList<>(kinds.get(faultCounts.getOrDefault(fault, 0) % kinds.size()));
        if (mortal) {
            names.removeAll(spared());
        }
        return log(fault, any(names));
    }

    private void rest(int most) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(most)));
    }

    /** Injects a fault, ends it, and waits a while for the recovery. */
    void injectFault() throws IOException {
        if (round.isEmpty()) {
            IntStream.range(0, room.hasNetworks() ? 9 : 6).forEach(round::add);
            Collections.shuffle(round, random);
        }
        switch (round.removeLast()) {
            case 0, 1 -> {
                String victim = victim("kill -9", true);
                room.kill(victim);
                rest(MAX_MILLIS);
                room.start(victim);
            }
            case 2 -> {
                String victim = victim("stopped by SIGTERM and started again", true);
                room.cluster().stop(victim);
                room.start(victim);
            }
            case 3, 4 -> {
                String victim = victim("SIGSTOP and SIGCONT", false);
                room.stop(victim);
                rest(MAX_MILLIS);
                room.resume(victim);
            }
            case 5 -> {
                String victim = log("cut off from everybody", any(allDaemons()));
                room.cutOff(victim);
                rest(MAX_MILLIS);
            }
            case 6 -> {
                List<String> two = two();
                log("one direction between two cut", two.toString());
                room.deafen(two.subList(0, 1), two.subList(1, 2));
                rest(MAX_MILLIS);
            }
            case 7 -> {
                List<String> some = some();
                List<String> others = allDaemons();
                others.removeAll(some);
                log("split in two", some.toString());
                room.separate(some, others);
                rest(MAX_MILLIS);
            }
            default -> {
                String victim = log("what it says is lost, what it hears is not", any(allDaemons()));
                List<String> others = allDaemons();
                others.remove(victim);
                room.deafen(List.of(victim), others);
                rest(MAX_MILLIS);
            }
        }
        room.mend();
        rest(MAX_REST_MILLIS);
    }

    private List<String> two() {
        String one = any(allDaemons());
        List<String> others = allDaemons();
        others.remove(one);
        return List.of(one, any(others));
    }

    /** A minority of each kind of daemon, and at most one worker. */
    private List<String> some() {
        List<String> some = new ArrayList<>(new TreeSet<>(
                List.of(any(MachineRoom.zooKeepers()), any(MachineRoom.masters()), any(MachineRoom.nodes()))));
        if (random.nextBoolean()) {
            some.add(any(MachineRoom.workers()));
        }
        return some;
    }

    private String log(String what, String who) {
        faultCounts.merge(what, 1, Integer::sum);
        System.out.println(
                java.time.LocalTime.now().truncatedTo(java.time.temporal.ChronoUnit.SECONDS) + " " + what + ": " + who);
        return who;
    }
}
