package io.rondo.jobmaster.server;

import io.rondo.engine.recorded.InputSplit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Collects the hosts of a job's splits. A user wrote them and they are only hints, so what is too much is left out. */
final class SplitHosts {
    private static final int MAX_OF_A_SPLIT = 10;
    private static final int MAX_NAME = 255;
    private static final int MAX_NAMES = 10_000;
    private static final int MAX_LISTS = 100_000;

    private final int maps;
    private final List<List<String>> all = new ArrayList<>();
    private final Map<String, String> names = new HashMap<>();
    private final Map<List<String>, List<String>> lists = new HashMap<>();

    SplitHosts(int maps) {
        this.maps = maps;
    }

    /** Adds the next splits, and returns whether more are expected. */
    boolean add(List<InputSplit> splits) {
        for (InputSplit split : splits.subList(0, Math.min(splits.size(), maps - all.size()))) {
            all.add(shared(split.hosts()));
        }
        return !splits.isEmpty() && all.size() < maps;
    }

    private List<String> shared(List<String> hosts) {
        List<String> kept = new ArrayList<>();
        for (String host : hosts.subList(0, Math.min(hosts.size(), MAX_OF_A_SPLIT))) {
            if (host.length() <= MAX_NAME && (names.size() < MAX_NAMES || names.containsKey(host))) {
                kept.add(names.computeIfAbsent(host, same -> same));
            }
        }
        return lists.size() < MAX_LISTS
                ? lists.computeIfAbsent(List.copyOf(kept), same -> same)
                : lists.getOrDefault(kept, List.of());
    }

    List<List<String>> all() {
        return all;
    }
}
