package io.rondo.tests.simulation;

import static io.rondo.tests.simulation.SimulatedFailures.watched;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.RequestStamp;
import io.rondo.base.wire.Wire;
import io.rondo.coordination.Role;
import io.rondo.coordination.Term;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Work;
import io.rondo.jobmaster.server.core.JobCommand;
import io.rondo.jobmaster.server.core.JobCore;
import io.rondo.jobmaster.server.core.JobEffect;
import io.rondo.jobmaster.server.core.JobRecord;
import io.rondo.jobmaster.server.core.StoreJob;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * A candidate for jobmaster with the product's core in its loop. It models the threads of {@code JobMaster}: long
 * polls, a timer, and work on the store, one piece at a time for each job.
 */
final class MasterDaemon extends SimulatedDaemon {
    static final int WORKER_TIMEOUT = 10_000;
    private static final int MAX_ATTEMPTS = 4;
    private static final int KEEP_JOBS = 100;
    private static final int TICK_MILLIS = 500;
    /** After a longer pause the timeouts of all workers start again; the same limit as in the core. */
    private static final int PAUSE_THRESHOLD_MILLIS = 2_000;

    private static final int RETRY_MILLIS = 500;
    /** Longest time until a record is durable. */
    private static final int SETTLING_MILLIS = 20_000;

    private Leadership<JobCommand, JobRecord, JobEffect> leadership;
    private StoreSteps steps;
    private SimulatedLongPolls longPolls;
    private final Map<String, Queue<Runnable>> waiting = new HashMap<>();
    private final Set<Asked> underWay = new HashSet<>();
    /** When each worker last polled in this term, and since when it has been listening without a pause. */
    private final Map<String, Long> lastPolls = new HashMap<>();

    /** Until when each worker counted as missed, noted when it polled again. */
    private final Map<String, Long> missedUntil = new HashMap<>();

    private long listeningSince;
    private long lastTick;

    private record Asked(long epoch, JobEffect.OnStore effect) {}

    MasterDaemon(SimulatedCluster world, String name) {
        super(world, name);
    }

    @Override
    void begin() {
        waiting.clear();
        underWay.clear();
        lastPolls.clear();
        missedUntil.clear();
        lastTick = 0;
        longPolls = new SimulatedLongPolls(this);
        SimulatedSession session = new SimulatedSession(this);
        steps = new StoreSteps(new StoreClient(this), session, world);
        leadership =
                new Leadership<>(this, session, Role.JOBMASTER, this::newCore, Wire.of(JobRecord.class), this::run);
        after(TICK_MILLIS, this::tick);
    }

    private JobCore newCore(Term term) {
        lastPolls.clear();
        lastTick = 0;
        return new JobCore(term.epoch(), MAX_ATTEMPTS, WORKER_TIMEOUT, KEEP_JOBS);
    }

    @Override
    void ended() {
        // it has no data on disk
    }

    boolean leads() {
        return running() && leadership.leads();
    }

    /** Whether a worker is, or recently was, silent for so long that it may count as lost. */
    boolean missed(String worker) {
        return missedNow(worker)
                || simulation.now() - missedUntil.getOrDefault(worker, Long.MIN_VALUE / 2) < SETTLING_MILLIS;
    }

    private boolean missedNow(String worker) {
        long last = Math.max(lastPolls.getOrDefault(worker, 0L), listeningSince);
        return simulation.now() - last > WORKER_TIMEOUT;
    }

    private void tick() {
        long now = simulation.now();
        if (now - lastTick > PAUSE_THRESHOLD_MILLIS) {
            listeningSince = now;
        }
        lastTick = now;
        tell(new JobCommand.Tick());
        after(TICK_MILLIS, this::tick);
    }

    CompletableFuture<Object> ask(JobCommand command) {
        if (command instanceof JobCommand.Poll poll) {
            return longPolls.ask(poll.poll().worker(), () -> hear(poll), reply -> ((Work) reply).worthwhile());
        }
        return leadership.submit(command);
    }

    CompletableFuture<Object> change(JobCommand command, RequestStamp stamp) {
        return leadership.submit(command, stamp);
    }

    private CompletableFuture<Object> hear(JobCommand.Poll poll) {
        CompletableFuture<Object> reply = leadership.submit(poll);
        if (!reply.isCompletedExceptionally()) { // a master that may not decide ignores its callers
            String worker = poll.poll().worker();
            if (missedNow(worker)) {
                missedUntil.put(worker, simulation.now());
            }
            lastPolls.put(worker, simulation.now());
        }
        return reply;
    }

    CompletableFuture<Object> watch(String job, long known) {
        return longPolls.ask(
                job,
                () -> leadership.submit(new JobCommand.Watch(job)),
                reply -> ((JobStatus) reply).version() > known);
    }

    private void tell(JobCommand command) {
        leadership.submit(command).whenComplete(watched((reply, failure) -> {
            RondoException refused = failure == null ? null : SimulatedFailures.of(failure);
            if (refused != null && refused.is(ErrorCode.DECIDED_OTHERWISE)) {
                String job = ((JobCommand.Advance) command).job();
                leadership.term().ifPresent(term -> runOutside(term, new JobEffect.ReadDecision(job)));
            } else if (refused != null && refused.is(ErrorCode.SUSPENDED)) {
                after(RETRY_MILLIS, () -> tell(command));
            }
        }));
    }

    private void run(Term term, JobEffect effect) {
        if (effect instanceof JobEffect.Wake wake) {
            longPolls.wake(wake.jobs());
            longPolls.wake(wake.workers());
        } else if (effect instanceof JobEffect.Advance advance) {
            tell(new JobCommand.Advance(advance.job()));
            // not modelled: few jobs end here, so the core keeps all of them
        } else if (!(effect instanceof JobEffect.WriteHistory)) {
            runOutside(term, (JobEffect.OnStore) effect);
        }
    }

    private void runOutside(Term term, JobEffect.OnStore effect) {
        Asked asked = new Asked(term.epoch(), effect);
        if (underWay.add(asked)) {
            enqueue(effect.job(), () -> execute(term, asked));
        }
    }

    private void enqueue(String job, Runnable piece) {
        Queue<Runnable> queue = waiting.computeIfAbsent(job, id -> new ArrayDeque<>());
        queue.add(piece);
        if (queue.size() == 1) {
            piece.run();
        }
    }

    private void next(String job) {
        Queue<Runnable> queue = waiting.get(job);
        queue.remove();
        if (!queue.isEmpty()) {
            queue.peek().run();
        }
    }

    private void execute(Term term, Asked asked) {
        JobEffect.OnStore effect = asked.effect();
        CompletableFuture<JobCommand> result = effect instanceof JobEffect.ForgetDecision
                ? steps.forget(effect.job())
                : leadership
                        .submit(new JobCommand.AskStoreJob(effect))
                        .thenCompose(job -> steps.run(effect, (StoreJob) job, term));
        result.whenComplete(watched((command, failure) -> {
            if (failure != null && SimulatedFailures.passing(failure) && !term.isOver()) {
                after(RETRY_MILLIS, () -> enqueue(effect.job(), () -> execute(term, asked)));
            } else {
                underWay.remove(asked);
                if (failure == null && command != null) {
                    tell(command);
                }
            }
            next(effect.job());
        }));
    }
}
