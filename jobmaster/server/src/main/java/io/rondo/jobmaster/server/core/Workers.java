package io.rondo.jobmaster.server.core;

import io.rondo.base.wire.FeatureLevels;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.ClientProtocol.LostWorker;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.TaskMemory;
import io.rondo.jobmaster.client.protocol.WorkerHealth;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/**
 * The workers that are known in this term, neither journaled nor recovered. After a change of leader it is empty, and
 * workers are told to register again.
 */
final class Workers {
    /** How long to wait for user code to stop after it was cancelled. */
    private static final long CANCEL_TIMEOUT_MILLIS = 10_000;

    /** A reduce's second report about the same output counts only after this time, when it has tried again. */
    private static final long FETCH_FAILURE_INTERVAL_MILLIS = 1_000;

    static final int MAX_LOST = 100;
    static final long LOST_MILLIS = 86_400_000;

    /** The workers that were given up, the latest last. They are only shown to people. */
    private final List<LostWorker> lost = new ArrayList<>();

    /** Registered workers. */
    private final Map<String, Worker> known = new HashMap<>();

    /** When each worker last polled, registered or not. */
    private final Map<String, Long> lastPolls = new HashMap<>();

    private final Map<String, Long> sequences = new HashMap<>();

    private final Map<AttemptId, FetchFailures> fetchFailures = new HashMap<>();

    private final MapPrefetch prefetch = new MapPrefetch();

    /** By worker, the job that waited for its memory at its last poll. */
    private final Map<String, String> reservations = new TreeMap<>();

    /** By job and worker, the poll since which the job has lacked memory there. It outlasts polls without a free slot. */
    private final Map<String, Map<String, Long>> memoryWaits = new HashMap<>();

    private int hosts;
    private long slots;

    /** A worker as it last polled. */
    record Worker(
            String id,
            String host,
            String bulk,
            int slots,
            Set<AttemptId> running,
            boolean isolating,
            WorkerHealth health,
            String version,
            FeatureLevels levels,
            TaskMemory memory) {
        /** The oldest level that a poll states is what the poll needs, and says nothing of the worker. */
        int level() {
            return levels.newest();
        }
    }

    /** How often an output could not be fetched, and which reduce reported that last, and when. */
    private record FetchFailures(int count, AttemptId last, long at) {}

    Worker find(String id) {
        return known.get(id);
    }

    /** The number of registered workers. */
    int count() {
        return known.size();
    }

    /** The number of hosts on which they run. */
    int hosts() {
        return hosts;
    }

    /** The slots of all registered workers. */
    long slots() {
        return slots;
    }

    /** The slots of those of these workers that are registered. */
    long slots(Set<String> ids) {
        long sum = 0;
        for (String id : ids) {
            sum += known.containsKey(id) ? known.get(id).slots() : 0;
        }
        return sum;
    }

    private void recount() {
        slots = slots(known.keySet());
        hosts = (int) known.values().stream().map(Worker::host).distinct().count();
    }

    /** Returns false if a later poll was already received: the worker no longer waits for an answer to this one. */
    boolean polled(String id, long sequence, long now) {
        lastPolls.put(id, now);
        return sequences.merge(id, sequence, Math::max) == sequence;
    }

    void registered(Worker worker) {
        Worker before = known.put(worker.id(), worker);
        if (before == null || before.slots() != worker.slots() || !before.host().equals(worker.host())) {
            recount();
            lost.removeIf(gone -> succeeds(worker, gone));
        }
    }

    /** A worker that is started again has a new id. */
    private static boolean succeeds(Worker worker, LostWorker gone) {
        return worker.id().equals(gone.worker())
                || (worker.host().equals(gone.host()) && worker.bulk().equals(gone.bulk()));
    }

    List<LostWorker> lost() {
        return List.copyOf(lost);
    }

    /** Whether the worker has not polled in this term, or not for too long. */
    boolean gone(String id) {
        return !lastPolls.containsKey(id);
    }

    /**
     * Called after the clock was set back. Otherwise a worker that dies would not be missed until the clock has caught
     * up.
     */
    void capLastPolls(long now) {
        lastPolls.replaceAll((worker, at) -> Math.min(at, now));
    }

    /**
     * Removes the workers that have not polled since {@code time}.
     *
     * @param draining those that are meant to stop once they run nothing
     */
    void expire(long time, Set<String> draining) {
        List<LostWorker> silent = known.values().stream()
                .filter(worker -> lastPolls.get(worker.id()) < time)
                .filter(worker ->
                        !draining.contains(worker.id()) || !worker.running().isEmpty())
                .map(worker -> new LostWorker(
                        worker.id(),
                        worker.host(),
                        worker.bulk(),
                        worker.slots(),
                        worker.version(),
                        worker.level(),
                        lastPolls.get(worker.id())))
                .sorted(Comparator.comparingLong(LostWorker::lastHeard).thenComparing(LostWorker::worker))
                .toList();
        lastPolls.values().removeIf(last -> last < time);
        if (known.keySet().retainAll(lastPolls.keySet())) {
            recount();
        }
        silent.stream()
                .filter(gone -> known.values().stream().noneMatch(worker -> succeeds(worker, gone)))
                .forEach(lost::add);
        lost.subList(0, Math.max(0, lost.size() - MAX_LOST)).clear();
        lost.removeIf(gone -> Math.abs(time - gone.lastHeard()) > LOST_MILLIS);
        sequences.keySet().retainAll(lastPolls.keySet());
        reservations.keySet().retainAll(lastPolls.keySet());
        prefetch.retain(lastPolls.keySet());
    }

    void mapsFinished(String worker, int maps, long now) {
        prefetch.finished(worker, maps, now);
    }

    /** How many of the idle maps a worker should have beyond its slots. */
    int prefetch(Worker worker, int idle, long now) {
        return prefetch.prefetch(worker.id(), idle, known.size(), now);
    }

    /**
     * Counts a failed fetch of a map's output and returns the number so far. A report that is only repeated counts
     * once.
     */
    int fetchFailures(AttemptId map, AttemptId reduce, long now) {
        FetchFailures before = fetchFailures.getOrDefault(map, new FetchFailures(0, map, Long.MIN_VALUE));
        boolean soon = now >= before.at() && now - before.at() < FETCH_FAILURE_INTERVAL_MILLIS;
        boolean repeated = before.last().equals(reduce) && soon;
        FetchFailures after = repeated ? before : new FetchFailures(before.count() + 1, reduce, now);
        fetchFailures.put(map, after);
        return after.count();
    }

    /**
     * Only workers of a job's own level run its tasks and hold its map outputs. They also make its reservations, because a
     * worker keeps the submission that it has seen, and a restart changes that. Later workers can commit or abort it too.
     */
    boolean canRun(Worker worker, Job job) {
        int level = job.submission().level();
        return job.runsTasks() ? worker.level() == level : worker.level() >= level;
    }

    boolean canRunTasks(Worker worker, Job job) {
        return canRun(worker, job) && hasMemoryFor(worker, job);
    }

    private static boolean hasMemoryFor(Worker worker, Job job) {
        return worker.memory().suffices(job.submission().requests());
    }

    /** The memory of the largest worker, if even that is too small for a task of the job. */
    OptionalLong tooSmallFor(Job job) {
        return known.values().stream().anyMatch(worker -> hasMemoryFor(worker, job))
                ? OptionalLong.empty()
                : known.values().stream()
                        .mapToLong(worker -> worker.memory().total())
                        .max();
    }

    /** Notes that a job lacks memory on a worker, and returns the poll at which it first did. */
    long awaitsMemory(String job, String worker) {
        return memoryWaits.computeIfAbsent(job, any -> new HashMap<>()).computeIfAbsent(worker, sequences::get);
    }

    void gotMemory(String job, String worker) {
        Optional.ofNullable(memoryWaits.get(job)).ifPresent(waits -> waits.remove(worker));
    }

    void reserve(String worker, Optional<String> job) {
        reservations.compute(worker, (id, earlier) -> job.orElse(null));
    }

    /** By worker, the job that waits for its memory. */
    Map<String, String> reservations() {
        return Collections.unmodifiableMap(reservations);
    }

    void forgetJob(String job) {
        memoryWaits.remove(job);
        fetchFailures.keySet().removeIf(map -> map.job().equals(job));
    }

    /** Whether no worker runs user code of the job any more, as last reported, or there was enough time to stop it. */
    boolean userCodeStopped(Job job, long now) {
        return Math.abs(now - job.current().since()) > CANCEL_TIMEOUT_MILLIS // the clock may have been set back
                || known.values().stream()
                        .flatMap(worker -> worker.running().stream())
                        .noneMatch(id ->
                                id.job().equals(job.id()) && id.kind() != StageKind.OUTPUT && !hasSucceeded(job, id));
    }

    /** A poll that is being held still lists the attempts that have ended since it was sent. */
    private static boolean hasSucceeded(Job job, AttemptId id) {
        Attempt attempt = job.attempt(id);
        return attempt != null && attempt.succeeded();
    }

    /** Registered workers, in no particular order. */
    Collection<Worker> all() {
        return known.values();
    }

    Set<String> ids() {
        return known.keySet();
    }
}
