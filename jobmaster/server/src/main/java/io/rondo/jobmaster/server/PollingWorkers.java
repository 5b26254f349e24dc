package io.rondo.jobmaster.server;

import io.rondo.base.text.Excerpt;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** The workers that have polled this master lately, whether it has led or sent them on. Thread-safe. */
final class PollingWorkers {
    /** Longer than a worker's call to a master that does not answer. */
    private static final long MEMORY_MILLIS = 30_000;

    /** A running worker polls more often, even if it is refused. */
    private static final long RUNNING_MILLIS = 12_000;

    /** A poll is noted before the core has checked it. */
    private static final int MAX_WORKERS = 10_000;

    private static final int MAX_CHARS = 300;

    private final LongSupplier millis;
    private final Map<String, LastPoll> oldestFirst = new LinkedHashMap<>();

    /** @param first the time of the worker's first poll */
    private record LastPoll(String bulk, long time, long first) {}

    /** @param millis a clock that is never set */
    PollingWorkers(LongSupplier millis) {
        this.millis = millis;
    }

    synchronized void polled(String worker, String bulk) {
        String id = Excerpt.shortened(String.valueOf(worker), MAX_CHARS);
        LastPoll before = oldestFirst.remove(id);
        long now = millis.getAsLong();
        oldestFirst.put(
                id,
                new LastPoll(
                        Excerpt.shortened(String.valueOf(bulk), MAX_CHARS),
                        now,
                        before == null ? now : before.first()));
        dropOld();
    }

    /** The time since each worker's last poll. */
    synchronized Map<String, Long> millisAgo() {
        dropOld();
        long now = millis.getAsLong();
        Map<String, Long> ages = new HashMap<>();
        oldestFirst.forEach((worker, poll) -> ages.put(worker, now - poll.time()));
        return ages;
    }

    /**
     * The addresses at which the workers serve their map outputs. One is listed twice if two workers poll with it at the
     * same time, and not if one has replaced the other.
     */
    synchronized List<String> addresses() {
        dropOld();
        Map<String, Long> lastBegun = new HashMap<>();
        oldestFirst.values().forEach(poll -> lastBegun.merge(poll.bulk(), poll.first(), Math::max));
        long since = millis.getAsLong() - RUNNING_MILLIS;
        return oldestFirst.values().stream()
                .filter(poll -> poll.time() >= Math.max(since, lastBegun.get(poll.bulk())))
                .map(LastPoll::bulk)
                .toList();
    }

    private void dropOld() {
        long since = millis.getAsLong() - MEMORY_MILLIS;
        Iterator<LastPoll> polls = oldestFirst.values().iterator();
        while (polls.hasNext() && (polls.next().time() < since || oldestFirst.size() > MAX_WORKERS)) {
            polls.remove();
        }
    }
}
