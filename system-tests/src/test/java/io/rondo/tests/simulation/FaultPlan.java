package io.rondo.tests.simulation;

import io.rondo.tests.simulation.InjectedFault.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;

/**
 * The faults of a history. They are planned so that all guarantees must hold. Permanent loss and damage affect only one
 * storage node, and only in histories where silent nodes do not count as lost: if two of three nodes counted as lost,
 * one replica might be all there is. For the same reason no data is written there before there are two nodes. All other
 * faults may affect all daemons at any time.
 */
record FaultPlan(List<InjectedFault> faults) {
    private static final Kind[] OF_ALL = {
        Kind.KILLED,
        Kind.KILLED,
        Kind.PAUSED,
        Kind.CUT_OFF,
        Kind.UNHEARD,
        Kind.DEAF,
        Kind.LINK_CUT,
        Kind.LINK_CUT_ONE_WAY,
        Kind.SPLIT,
        Kind.SLOW,
        Kind.CLOGGED,
        Kind.UNRELIABLE,
        Kind.CLOCK_JUMPED
    };
    private static final Kind[] OF_LEADERS = {
        Kind.KILLED, Kind.PAUSED, Kind.SESSION_EXPIRED, Kind.CUT_OFF, Kind.LINK_CUT, Kind.QUORUM_LOST
    };
    private static final Kind[] OF_DISKS = {Kind.POWER_LOST, Kind.POWER_LOST_IN_A_WRITE, Kind.BLACKOUT};
    private static final Kind[] LASTING = {
        Kind.DISK_BROKEN, Kind.DISK_FULL, Kind.CHUNK_DAMAGED, Kind.CHUNK_DAMAGED, Kind.NODE_LOST
    };
    private static final int MAX_FAULTS = 14;
    private static final int MAX_MILLIS = 15_000;
    private static final int MAX_CHANGES = 30;

    FaultPlan {
        faults = List.copyOf(faults);
    }

    /**
     * @param allNames names of all processes
     * @param leaders names of candidates for a leader
     * @param nodes names of storage nodes
     * @param losses whether data may be lost for good
     * @param millis the time in which faults start
     */
    static FaultPlan of(
            Random random,
            List<String> allNames,
            List<String> leaders,
            List<String> nodes,
            boolean losses,
            int millis) {
        List<InjectedFault> faults = new ArrayList<>();
        String unlucky = pick(random, nodes);
        for (int i = 2 + random.nextInt(MAX_FAULTS); i > 0; i--) {
            int at = random.nextInt(millis);
            switch (random.nextInt(losses ? 8 : 7)) {
                case 0, 1, 2 ->
                    faults.add(fault(random, at, pick(random, OF_LEADERS), pick(random, leaders), allNames));
                case 3 -> faults.add(fault(random, at, pick(random, OF_DISKS), pick(random, nodes), allNames));
                case 4, 5, 6 -> faults.add(fault(random, at, pick(random, OF_ALL), pick(random, allNames), allNames));
                default -> faults.add(fault(random, at, pick(random, LASTING), unlucky, allNames));
            }
        }
        faults.sort(Comparator.comparingInt(InjectedFault::at));
        return new FaultPlan(faults);
    }

    private static InjectedFault fault(Random random, int at, Kind kind, String victim, List<String> allNames) {
        boolean link = kind == Kind.LINK_CUT || kind == Kind.LINK_CUT_ONE_WAY || kind == Kind.SLOW;
        // Most faults are short, so that sessions survive them.
        int millis = 50 + random.nextInt(random.nextInt(3) == 0 ? MAX_MILLIS : MAX_MILLIS / 5);
        int degree = switch (kind) {
            case POWER_LOST_IN_A_WRITE -> 1 + random.nextInt(MAX_CHANGES);
            case UNRELIABLE -> 3 + random.nextInt(20);
            case SLOW -> 20 + random.nextInt(2_000);
            case CLOCK_JUMPED -> random.nextInt(7_200_000) - 3_600_000;
            case SPLIT, CLOGGED -> 1 + random.nextInt(Integer.MAX_VALUE - 1);
            default -> 0;
        };
        return new InjectedFault(at, kind, victim, link ? other(random, victim, allNames) : "", millis, degree);
    }

    private static String other(Random random, String victim, List<String> allNames) {
        int chosen = random.nextInt(allNames.size() + 2);
        String other = chosen < allNames.size() ? allNames.get(chosen) : SimulatedEnsemble.NAME;
        return other.equals(victim) ? SimulatedEnsemble.NAME : other;
    }

    private static <T> T pick(Random random, List<T> from) {
        return from.get(random.nextInt(from.size()));
    }

    private static Kind pick(Random random, Kind[] from) {
        return from[random.nextInt(from.length)];
    }

    /** A copy without {@code count} faults from {@code from} on. */
    FaultPlan without(int from, int count) {
        List<InjectedFault> fewer = new ArrayList<>(faults);
        fewer.subList(from, Math.min(faults.size(), from + count)).clear();
        return new FaultPlan(fewer);
    }
}
