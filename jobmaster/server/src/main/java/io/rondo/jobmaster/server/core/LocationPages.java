package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.LocationLog;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Writes the {@link LocationLog} of one stage. Each change of a map is encoded once, and all callers get the same pages. So
 * the core's work grows with the maps, whatever the number of their readers.
 */
final class LocationPages {
    private static final int MAX_ENTRIES = 10_000;
    private static final int MAX_REPLY_BYTES = 512 << 10;

    /** An upper estimate of what a page takes in a message besides its entries and holders. */
    private static final int PAGE_BYTES = 16;

    private final long id;
    private final Workers workers;
    private final List<LocationLog.Page> pages = new ArrayList<>();

    /** The numbers of the holders, by worker. */
    private final Map<String, Integer> holders = new HashMap<>();

    /** The maps of workers that have not registered with this leader yet, so that their addresses are unknown. */
    private final Map<String, List<Integer>> unregistered = new HashMap<>();

    /** The tasks that the pages describe, and their version. */
    private StageTasks described = StageTasks.of(0);

    private long version = -1;

    LocationPages(long id, Workers workers) {
        this.id = id;
        this.workers = workers;
    }

    long id() {
        return id;
    }

    int size() {
        return pages.size();
    }

    /** Appends what has changed. Maps that end under one version wait for the next, which keeps the pages few. */
    void update(StageTasks tasks, long mapsVersion) {
        BitSet changed = new BitSet();
        if (mapsVersion != version) {
            tasks.forEachChangedSince(described, map -> {
                Task before = described.find(map);
                changed.set(
                        map,
                        !Objects.equals(
                                before == null ? null : before.result(),
                                tasks.at(map).result()));
            });
            described = tasks;
            version = mapsVersion;
        }
        for (String worker : List.copyOf(unregistered.keySet())) {
            if (workers.find(worker) != null) {
                unregistered.remove(worker).forEach(changed::set);
            }
        }
        int map = changed.nextSetBit(0);
        while (map >= 0) {
            LocationLog.PageWriter page = new LocationLog.PageWriter();
            for (int entries = 0; map >= 0 && entries < MAX_ENTRIES; entries++) {
                describe(map, page);
                map = changed.nextSetBit(map + 1);
            }
            pages.add(page.page());
        }
    }

    private void describe(int map, LocationLog.PageWriter page) {
        Attempt result = described.at(map).result();
        Workers.Worker worker = result == null ? null : workers.find(result.worker());
        if (worker == null) {
            if (result != null) {
                unregistered
                        .computeIfAbsent(result.worker(), name -> new ArrayList<>())
                        .add(map);
            }
            page.add(map, 0, LocationLog.NO_HOLDER);
            return;
        }
        if (holders.putIfAbsent(worker.id(), holders.size() + 1) == null) {
            page.name(new LocationLog.Holder(worker.id(), worker.host(), worker.bulk()));
        }
        page.add(map, result.id().attempt(), holders.get(worker.id()));
    }

    /** As many pages as fit into a message. */
    List<LocationLog.Page> from(int first) {
        List<LocationLog.Page> found = new ArrayList<>();
        long bytes = 0;
        for (int i = first; i < pages.size() && bytes < MAX_REPLY_BYTES; i++) {
            found.add(pages.get(i));
            bytes += PAGE_BYTES + pages.get(i).entries().length;
        }
        return found;
    }
}
