package io.rondo.jobmaster.server.core;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.CommandResult;
import io.rondo.base.leader.Guard;
import io.rondo.base.leader.Guard.Condition;
import io.rondo.jobmaster.server.core.JobRecord.OutputStep;
import io.rondo.testing.simulation.Simulation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * One term of a jobmaster in virtual time: the core with a model of the loop around it. Records are applied at once;
 * replies and effects leave when the records are durable. A crash loses records that are not, and all replies on their
 * way.
 */
final class SimMaster {
    static final int TIMEOUT = 10_000;
    private static final int LONG_POLL = 5_000;
    private static final int RETRY = 500;
    /** After a shorter pause of the master, workers' silence during the pause still counts. */
    private static final int SHORT_PAUSE = 2_000;

    final JobCore core;
    final long epoch;
    final Map<String, Long> lastPolls = new HashMap<>();
    long lastPause;

    private final SimWorld world;
    private final Simulation simulation;
    private final ArrayDeque<Decided> undurable = new ArrayDeque<>();
    private final ArrayDeque<Mail> heldBack = new ArrayDeque<>();
    private final List<WaitingRequest> waiting = new ArrayList<>();
    private int inFlight;
    private Decided guarded;
    private boolean over;
    private boolean paused;

    private record Mail(JobCommand command, Consumer<Object> reply) {}

    private record Decided(CommandResult<JobRecord, JobEffect> decision, Consumer<Object> reply) {}

    private final class WaitingRequest {
        final JobCommand command;
        final Predicate<Object> worthwhile;
        final Consumer<Object> reply;
        boolean asking;
        boolean again;
        boolean late;

        WaitingRequest(JobCommand command, Predicate<Object> worthwhile, Consumer<Object> reply) {
            this.command = command;
            this.worthwhile = worthwhile;
            this.reply = reply;
        }

        boolean waitsFor(JobEffect.Wake wake) {
            return command instanceof JobCommand.Poll poll
                    ? wake.workers().contains(poll.poll().worker())
                    : !(command instanceof JobCommand.Watch watch)
                            || wake.jobs().contains(watch.job());
        }

        void ask() {
            if (asking) {
                again = true;
                return;
            }
            asking = true;
            again = false;
            submit(command, answer -> {
                asking = false;
                if (late || answer instanceof RondoException || worthwhile.test(answer)) {
                    waiting.remove(this);
                    reply.accept(answer);
                } else if (again) {
                    ask();
                }
            });
        }
    }

    SimMaster(SimWorld world, long epoch) {
        this.world = world;
        this.simulation = world.simulation;
        this.epoch = epoch;
        this.lastPause = simulation.now();
        this.core = new JobCore(epoch, world.clusterLevel, 4, TIMEOUT, 100);
        world.journal.records.forEach(core::apply);
        core.commit();
        core.resume(simulation.now()).forEach(this::run);
        simulation.after(0, this::tick); // after the state was compared with the journal
    }

    private void tick() {
        if (!over) {
            simulation.after(RETRY, this::tick);
            if (!paused) {
                tell(new JobCommand.Tick());
            }
        }
    }

    boolean isPaused() {
        return over || paused;
    }

    /** Suspends the master: it refuses everything for a while, and then continues to lead. */
    void pause(int millis) {
        if (paused) {
            return;
        }
        paused = true;
        simulation.after(millis, () -> {
            paused = false;
            if (millis > SHORT_PAUSE) {
                lastPause = simulation.now();
            }
        });
    }

    /** Ends the term. Records that were being appended become durable or not, at random. */
    void crash() {
        over = true;
        if (simulation.onceIn(2)) {
            for (int i = 0; i < inFlight; i++) {
                world.journal.records.addAll(undurable.remove().decision.records());
            }
            if (guarded != null && world.journal.win(guarded.decision.guard().orElseThrow())) {
                world.journal.records.addAll(guarded.decision.records());
            }
        }
    }

    void ask(JobCommand command, Predicate<Object> worthwhile, Consumer<Object> reply) {
        WaitingRequest request = new WaitingRequest(command, worthwhile, reply);
        waiting.add(request);
        simulation.after(LONG_POLL, () -> {
            request.late = true;
            if (waiting.contains(request)) {
                request.ask();
            }
        });
        request.ask();
    }

    void submit(JobCommand command, Consumer<Object> reply) {
        if (over) {
            return; // the caller notices by its own timeout
        }
        if (command instanceof JobCommand.Poll poll) {
            lastPolls.put(poll.poll().worker(), simulation.now());
        }
        if (guarded != null) {
            heldBack.add(new Mail(command, reply));
            return;
        }
        CommandResult<JobRecord, JobEffect> decision;
        try {
            decision = core.decide(command, simulation.now());
        } catch (RondoException e) {
            reply.accept(e.is(ErrorCode.NO_SUCH_JOB) ? inHistory(command, e) : e);
            return;
        }
        Decided decided = new Decided(decision, reply);
        if (decision.guard().isPresent()) {
            if (!undurable.isEmpty()) {
                heldBack.add(new Mail(command, reply));
                return;
            }
            guarded = decided;
            simulation.between(1, 30, this::settleGuarded);
            return;
        }
        world.invariants.decided(this, decision.records());
        decision.records().forEach(core::apply);
        core.commit();
        undurable.add(decided);
        decision.effects().stream()
                .flatMap(effect -> core.followUp(effect).stream())
                .forEach(this::tell);
        append();
    }

    private Object inHistory(JobCommand command, RondoException otherwise) {
        String job = command instanceof JobCommand.Watch watch
                ? watch.job()
                : command instanceof JobCommand.Kill kill ? kill.job() : "";
        List<byte[]> pages = world.stores.history.get(job);
        return pages == null ? otherwise : FinishedJob.status(pages.get(0));
    }

    private void append() {
        if (inFlight == 0 && !undurable.isEmpty()) {
            inFlight = undurable.size();
            simulation.between(1, 30, this::durable);
        }
    }

    private void durable() {
        if (over) {
            return;
        }
        List<Decided> batch = new ArrayList<>();
        for (; inFlight > 0; inFlight--) {
            batch.add(undurable.remove());
        }
        batch.forEach(decided -> world.journal.records.addAll(decided.decision.records()));
        batch.forEach(decided -> release(
                decided,
                decided.decision.effects().stream()
                        .filter(effect -> core.followUp(effect).isEmpty())
                        .toList()));
        if (undurable.isEmpty()) {
            submitHeldBack();
        }
        append();
    }

    private void settleGuarded() {
        if (over) {
            return;
        }
        Decided decided = guarded;
        guarded = null;
        if (world.journal.win(decided.decision.guard().orElseThrow())) {
            world.invariants.decided(this, decided.decision.records());
            decided.decision.records().forEach(core::apply);
            core.commit();
            world.journal.records.addAll(decided.decision.records());
            release(decided, decided.decision.effects());
        } else {
            decided.reply.accept(decided.decision.replyIfRefused());
        }
        submitHeldBack();
    }

    private void submitHeldBack() {
        List<Mail> mails = new ArrayList<>(heldBack);
        heldBack.clear();
        mails.forEach(mail -> submit(mail.command, mail.reply));
    }

    private void release(Decided decided, List<JobEffect> outside) {
        outside.forEach(this::run);
        decided.reply.accept(decided.decision.reply());
    }

    boolean quiet() {
        return undurable.isEmpty() && guarded == null;
    }

    private void tell(JobCommand command) {
        submit(command, answer -> {
            if (answer instanceof RondoException refused && refused.is(ErrorCode.DECIDED_OTHERWISE)) {
                run(new JobEffect.ReadDecision(((JobCommand.Advance) command).job()));
            }
        });
    }

    private void run(JobEffect effect) {
        if (effect instanceof JobEffect.Wake wake) {
            simulation.after(
                    0,
                    () -> List.copyOf(waiting).stream()
                            .filter(request -> request.waitsFor(wake))
                            .forEach(WaitingRequest::ask));
        } else if (effect instanceof JobEffect.Advance advance) {
            simulation.between(0, 5, () -> tell(new JobCommand.Advance(advance.job())));
        } else if (effect instanceof JobEffect.OnStore outside) {
            int copies = simulation.onceIn(world.faults ? 20 : 0) ? 2 : 1;
            for (int i = 0; i < copies; i++) {
                simulation.between(1, 200, () -> onStore(outside));
            }
        }
    }

    /** A call that was sent before the master died may still arrive. */
    private void onStore(JobEffect.OnStore effect) {
        if (over && simulation.onceIn(2)) {
            return;
        }
        try {
            if (world.faults && simulation.onceIn(10)) {
                throw RondoException.retryable(ErrorCode.STORE_UNREACHABLE, "before");
            }
            if (!over && !(effect instanceof JobEffect.WriteHistory)) {
                StoreJob job = (StoreJob) core.decide(new JobCommand.AskStoreJob(effect), simulation.now())
                        .reply();
                if (effect instanceof JobEffect.PrepareInStore) {
                    world.invariants.stagesOf(job.id()).prepared(job.manifests());
                }
            }
            JobCommand result = execute(effect);
            if (world.faults && simulation.onceIn(10)) {
                throw RondoException.retryable(ErrorCode.STORE_UNREACHABLE, "after: the reply is lost");
            }
            simulation.between(1, 20, () -> tell(result));
        } catch (RondoException e) {
            if (!over && e.kind() == ErrorKind.RETRYABLE) {
                simulation.after(RETRY, () -> {
                    if (!over) {
                        onStore(effect);
                    }
                });
            }
        }
    }

    private JobCommand execute(JobEffect.OnStore effect) {
        if (effect instanceof JobEffect.ReadSplits read) {
            return new JobCommand.SplitsKnown(read.job(), List.of());
        }
        if (effect instanceof JobEffect.ReserveInStore reserve) {
            return step(
                    reserve.job(),
                    OutputStep.RESERVED,
                    () -> world.stores.reserve(reserve.job(), world.exists(reserve.job())));
        }
        if (effect instanceof JobEffect.PrepareInStore prepare) {
            return step(prepare.job(), OutputStep.PREPARED, () -> world.stores.prepare(prepare.job()));
        }
        if (effect instanceof JobEffect.PublishInStore publish) {
            Guard guard = new Guard(List.of(
                    new Condition.EpochIs("jobmaster", epoch),
                    new Condition.WriteOnce(JobCore.cell(publish.job()), JobCore.cellValue(true))));
            return world.stores.publish(publish.job(), guard)
                    ? new JobCommand.DecisionKnown(publish.job(), true)
                    : readDecision(publish.job());
        }
        if (effect instanceof JobEffect.FinishInStore finish) {
            return step(finish.job(), OutputStep.CLEANED, () -> world.stores.finish(finish.job()));
        }
        if (effect instanceof JobEffect.WriteHistory) {
            // the cells stay, since replies to clients are compared with them
            JobCommand ask = new JobCommand.AskFinished(effect.job());
            FinishedJob job = (FinishedJob) core.decide(ask, simulation.now()).reply();
            List<byte[]> pages = new ArrayList<>();
            job.writeTo(pages::add);
            world.stores.history.put(job.id(), pages);
            return new JobCommand.HistoryWritten(job.id());
        }
        return readDecision(effect.job());
    }

    private JobCommand readDecision(String job) {
        return new JobCommand.DecisionKnown(
                job, world.journal.decision(job).orElseThrow(() -> RondoException.retryable("undecided", "not yet")));
    }

    private static JobCommand step(String job, OutputStep step, Runnable work) {
        try {
            work.run();
            return new JobCommand.StoreDone(job, step);
        } catch (RondoException e) {
            return new JobCommand.StoreFailed(job, e.kind(), e.code(), e.getMessage());
        }
    }
}
