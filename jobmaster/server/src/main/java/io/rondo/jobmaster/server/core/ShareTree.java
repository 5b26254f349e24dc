package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * Knows whose turn it is. Queues share the cluster, the people in a queue share it equally, and each person's slots go
 * in equal parts to two lanes. One serves the oldest job that waits, so that no job starves. The other serves the later
 * jobs, the one with the least {@link RemainingWork} first. So more jobs bring a person no more slots, and a thousand
 * jobs end one after the other instead of all at the end.
 *
 * <p>The tree follows from the state, and is neither journaled nor recovered: a new leader only lacks the leads. Call
 * {@link #refresh} in each decision before anything is read.
 */
final class ShareTree {
    private static final String OLDEST = "oldest";
    private static final String SHORTEST = "shortest";

    /** A longer time between two ticks is a pause of this process or a jump of its clock. */
    private static final long MAX_TICK_MILLIS = 2_000;

    private final JobMasterState state;
    private final Workers workers;
    private final Account cluster = new Account("", null);
    private final Map<String, QueuedJob> running = new HashMap<>();

    /** The other unfinished jobs. */
    private final Map<String, Job> committing = new LinkedHashMap<>();

    private final List<String> changed = new ArrayList<>();
    private boolean allChanged = true;

    /** People with a new job. */
    private final Set<Account> unsorted = new LinkedHashSet<>();

    private long lastTick;

    ShareTree(JobMasterState state, Workers workers) {
        this.state = state;
        this.workers = workers;
    }

    /** Called for each record that is applied. */
    void applied(JobRecord record) {
        allChanged |= record instanceof JobRecord.QueuesChanged;
        mark(record.job());
    }

    private void mark(String job) {
        if (!allChanged && job != null && (changed.isEmpty() || !job.equals(changed.get(changed.size() - 1)))) {
            changed.add(job);
        }
    }

    /** Called when the state changes other than by a record. */
    void invalidate() {
        allChanged = true;
    }

    /** Brings the tree up to date with the jobs that have changed. */
    void refresh(long now) {
        if (allChanged) {
            changed.addAll(running.keySet());
            committing.clear();
            state.active().forEach(job -> changed.add(job.id()));
            queues().forEach(queue -> queue.follow(state.queues().inForce(queue.name())));
            allChanged = false;
        }
        changed.forEach(this::update);
        changed.clear();
        if (!unsorted.isEmpty()) {
            unsorted.forEach(person -> sort(person, now));
            unsorted.clear();
        }
    }

    private void update(String id) {
        Job job = state.job(id);
        QueuedJob known = running.get(id);
        if (job != null && job.state() == JobState.RUNNING) {
            (known != null ? known : add(job)).update(job, Demand.of(job));
            return;
        }
        if (known != null) {
            running.remove(id).leave();
        }
        if (job == null || job.isOver()) {
            committing.remove(id);
        } else {
            committing.put(id, job);
        }
    }

    private QueuedJob add(Job job) {
        Account queue = cluster.child(job.submission().queue());
        queue.follow(state.queues().inForce(queue.name()));
        Account person = queue.child(String.valueOf(job.submission().user()));
        QueuedJob added = new QueuedJob(job, queue, person.child(OLDEST));
        unsorted.add(person);
        committing.remove(job.id());
        running.put(job.id(), added);
        return added;
    }

    /** Jobs that are older than the oldest waiting one stay in its lane, since they got their slots there. */
    private static void sort(Account person, long now) {
        List<QueuedJob> jobs = new ArrayList<>();
        for (Account lane : person.children()) {
            jobs.addAll(lane.jobs());
            lane.jobs().clear();
        }
        jobs.sort(Comparator.comparingLong(one -> one.job().number()));
        List<Estimate> later = new ArrayList<>();
        boolean olderWaits = false;
        for (QueuedJob one : jobs) {
            if (olderWaits) {
                later.add(new Estimate(one, RemainingWork.millis(one.job(), now)));
            } else {
                one.lineUp(person.child(OLDEST));
                olderWaits = one.demand().waiting() > 0;
            }
        }
        later.sort(Comparator.comparingDouble(Estimate::millis));
        for (Estimate estimate : later) {
            estimate.job().lineUp(person.child(SHORTEST));
        }
    }

    private record Estimate(QueuedJob job, double millis) {}

    /** Charges the time since the last tick, and sorts the jobs by what is known of them now. */
    void tick(long now) {
        refresh(now);
        long millis = now - lastTick;
        lastTick = now;
        cluster.charge(millis < 0 || millis > MAX_TICK_MILLIS ? 0 : millis);
        for (Account queue : queues()) {
            queue.children().forEach(person -> sort(person, now));
        }
    }

    /** See {@link Account#offer}. */
    boolean offer(Predicate<QueuedJob> takes) {
        return cluster.offer(takes);
    }

    /** Counts tasks whose records are not applied yet, until the next refresh. */
    void started(QueuedJob job, int tasks) {
        job.update(job.job(), job.demand().started(tasks));
        mark(job.job().id());
    }

    /** Null unless the job is running. */
    QueuedJob find(Job job) {
        return running.get(job.id());
    }

    /** The jobs that may have commit work: those that reserve, prepare, commit or abort. */
    Collection<Job> committing() {
        return committing.values();
    }

    /** The queues that have running jobs, or had some lately. */
    List<Account> queues() {
        return cluster.children();
    }

    Demand total() {
        return cluster.demand();
    }

    /** Whether a sum over the queues that could use a slot is above a bound. */
    boolean wantingExceed(ToIntFunction<Demand> part, int bound) {
        int sum = 0;
        for (Account queue : queues()) {
            sum += queue.wanted() > 0 ? part.applyAsInt(queue.demand()) : 0;
            if (sum > bound) {
                return true;
            }
        }
        return false;
    }

    /** The slots of the workers that are given work. */
    int slots(long now) {
        long slots = workers.slots() - workers.slots(state.draining());
        if (state.suspicions().any(now)) {
            Set<String> others = new HashSet<>(workers.ids());
            others.removeAll(state.draining());
            slots -= workers.slots(state.suspicions().avoided(others, now));
        }
        return (int) Math.min(slots, Integer.MAX_VALUE);
    }

    /** How many tasks of queues with a limit could start now. */
    int wantedUnderLimits() {
        return queues().stream()
                .filter(Account::isLimited)
                .mapToInt(Account::wanted)
                .sum();
    }

    /** How many tasks could start now and find no free slot. */
    int shortage(long now) {
        int wanted = 0;
        for (Account queue : queues()) {
            wanted += queue.wanted();
        }
        return Math.max(0, wanted - Math.max(0, slots(now) - total().working() - total().early()));
    }
}
