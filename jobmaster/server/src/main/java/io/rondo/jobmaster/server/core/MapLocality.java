package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.jobmaster.server.core.StageTasks.Condition;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Knows which maps of a stage have their data on which host. It is read from the job file, neither journaled nor
 * recovered.
 *
 * <p>Maps are mostly done in the order in which they are listed here, so each host's search begins at its first map
 * that may be idle. An earlier map that must run again is found by the search for maps without local data.
 */
final class MapLocality {
    static final MapLocality NONE = new MapLocality(List.of());

    private final Map<String, Maps> byHost = new HashMap<>();

    /** The maps of a host. No map before {@code begin} was idle when last checked. */
    private static final class Maps {
        private int[] maps = new int[8];
        private int count;
        private int begin;

        void add(int map) {
            if (count == maps.length) {
                maps = Arrays.copyOf(maps, 2 * count);
            }
            maps[count++] = map;
        }
    }

    /** @param hosts those near each map */
    MapLocality(List<List<String>> hosts) {
        for (int map = 0; map < hosts.size(); map++) {
            for (String host : hosts.get(map)) {
                byHost.computeIfAbsent(host, name -> new Maps()).add(map);
            }
        }
    }

    /**
     * @param hosts those near the splits of all map stages, in the order of the stages; the last ones may be missing
     */
    static Map<Integer, MapLocality> byStage(List<StageSpec> stages, List<List<String>> hosts) {
        Map<Integer, MapLocality> all = new HashMap<>();
        int first = 0;
        for (StageSpec stage : stages) {
            if (stage.kind() == StageKind.MAP) {
                int end = Math.min(hosts.size(), first + stage.tasks());
                all.put(stage.number(), new MapLocality(hosts.subList(first, end)));
                first = end;
            }
        }
        return all;
    }

    /** The first idle maps with data on a host that fulfil {@code eligible}, up to {@code most}. */
    int[] idle(String host, StageTasks tasks, java.util.function.IntPredicate eligible, int most) {
        Maps near = byHost.get(host);
        if (near == null) {
            return new int[0];
        }
        while (near.begin < near.count && !idle(tasks, near.maps[near.begin])) {
            near.begin++;
        }
        return Arrays.stream(near.maps, near.begin, near.count)
                .filter(map -> idle(tasks, map) && eligible.test(map))
                .limit(most)
                .toArray();
    }

    private static boolean idle(StageTasks tasks, int map) {
        Task task = tasks.find(map);
        return task != null && Condition.IDLE.holds(task);
    }
}
