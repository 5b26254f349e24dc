package io.rondo.jobmaster.server.core;

import io.rondo.base.leader.CommandResult;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Submitted;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Work;
import io.rondo.jobmaster.server.core.JobRecord.OutputStep;
import io.rondo.testing.simulation.Simulation;
import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The real core with simulated workers and no faults. A poll is held until the core wakes it or its time is up, maps
 * beyond the slots wait at their worker, and early reduces wait for the last map. Slot time is counted at the workers.
 */
final class BusyCluster {
    private static final int LONG_POLL_MILLIS = 3_333;

    final Simulation simulation;
    private final JobCore core = core();
    private final Map<String, Machine> machines = new HashMap<>();
    private final Map<String, Run> runs = new HashMap<>();
    private final List<Timed> commands = new ArrayList<>();
    private final Map<String, Use> uses = new HashMap<>();
    private long tasks;

    private record Timed(JobCommand command, long time) {}

    /** A job as its workers see it. */
    final class Run {
        private final long submitted = simulation.now();
        private final List<Runnable> earlyReduces = new ArrayList<>();
        private final Use use;
        private final int taskMillis;
        private int mapsLeft;

        /** Milliseconds from the submission to the start of the first task, and to the end. */
        long waited = Long.MAX_VALUE;

        long took = Long.MAX_VALUE;

        private Run(Use use, int maps, int taskMillis) {
            this.use = use;
            this.mapsLeft = maps;
            this.taskMillis = taskMillis;
        }
    }

    /** The slots in which one person's tasks work. */
    final class Use {
        private int slots;
        private long since = simulation.now();
        private long millis;
        int most;

        private void add(int more) {
            millis = millis();
            since = simulation.now();
            slots += more;
            most = Math.max(most, slots);
        }

        long millis() {
            return millis + slots * (simulation.now() - since);
        }
    }

    BusyCluster(long seed, int workers, int slots) {
        simulation = new Simulation(seed, 1_000_000);
        addWorkers(workers, slots);
        tick();
        pass(1_000);
    }

    void addWorkers(int workers, int slots) {
        for (int i = 0; i < workers; i++) {
            Machine machine = new Machine("w" + machines.size(), slots);
            machines.put(machine.id, machine);
            simulation.between(0, 500, machine::poll);
        }
    }

    private static JobCore core() {
        return new JobCore(1, JobLevel.CURRENT, 4, 10_000, 100, 8L << 30);
    }

    private void tick() {
        send(new JobCommand.Tick());
        simulation.after(500, this::tick);
    }

    void pass(long millis) {
        simulation.after(millis, () -> {});
        simulation.run(() -> false, simulation.now() + millis, () -> {});
    }

    Use use(String person) {
        return uses.computeIfAbsent(person, name -> new Use());
    }

    /** Tasks take {@code taskMillis}, give or take a fifth. An empty {@code queue} is the person's own. */
    Run submit(String person, String queue, int maps, int reduces, int taskMillis) {
        Run run = new Run(use(person), maps, taskMillis);
        JobSubmission job = CoreDriver.submission(maps, reduces, "rondo:/" + runs.size());
        runs.put(((Submitted) send(new JobCommand.Submit(Graphs.of(person, queue, job)))).job(), run);
        return run;
    }

    Object send(JobCommand command) {
        commands.add(new Timed(command, simulation.now()));
        CommandResult<JobRecord, JobEffect> decision = decide(core, command, simulation.now());
        for (JobRecord record : decision.records()) {
            if (record instanceof JobRecord.StateChanged changed && changed.state() == JobState.SUCCEEDED) {
                Run run = runs.get(record.job());
                run.took = simulation.now() - run.submitted;
            }
        }
        decision.effects().forEach(this::run);
        return decision.reply();
    }

    private static CommandResult<JobRecord, JobEffect> decide(JobCore core, JobCommand command, long now) {
        CommandResult<JobRecord, JobEffect> decision = core.decide(command, now);
        decision.records().forEach(core::apply);
        core.commit();
        return decision;
    }

    private void run(JobEffect effect) {
        if (effect instanceof JobEffect.Wake wake) {
            List<String> woken = wake.workers().stream().sorted().toList();
            simulation.after(
                    2, () -> woken.forEach(worker -> machines.get(worker).ask(false)));
        } else if (effect instanceof JobEffect.Advance advance) {
            send(new JobCommand.Advance(advance.job()));
        } else if (effect instanceof JobEffect.ReserveInStore step) {
            soon(new JobCommand.StoreDone(step.job(), OutputStep.RESERVED));
        } else if (effect instanceof JobEffect.PrepareInStore step) {
            soon(new JobCommand.StoreDone(step.job(), OutputStep.PREPARED));
        } else if (effect instanceof JobEffect.PublishInStore step) {
            soon(new JobCommand.DecisionKnown(step.job(), true));
        } else if (effect instanceof JobEffect.FinishInStore step) {
            soon(new JobCommand.StoreDone(step.job(), OutputStep.CLEANED));
        } else if (effect instanceof JobEffect.WriteHistory step) {
            soon(new JobCommand.HistoryWritten(step.job()));
        }
    }

    private void soon(JobCommand command) {
        simulation.between(2, 5, () -> send(command));
    }

    /** The tasks that have finished. */
    long tasks() {
        return tasks;
    }

    /** Gives all commands so far to a new core, and returns the processor time that it takes. */
    long replayNanos() {
        JobCore other = core();
        long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        commands.forEach(timed -> decide(other, timed.command(), timed.time()));
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before;
    }

    private final class Machine {
        private final String id;
        private final int slots;
        private final Set<AttemptId> here = new LinkedHashSet<>();
        private final Set<AttemptId> working = new HashSet<>();
        private final ArrayDeque<AttemptId> waiting = new ArrayDeque<>();
        private final List<Report> reports = new ArrayList<>();
        private long sequence;

        /** Null while a reply is on its way. */
        private JobCommand held;

        Machine(String id, int slots) {
            this.id = id;
            this.slots = slots;
        }

        void poll() {
            long number = ++sequence;
            held = new JobCommand.Poll(new WorkerProtocol.Poll(
                    id, id, "b", number, number == 1, slots, List.copyOf(here), List.of(), List.of(), false, false));
            simulation.after(LONG_POLL_MILLIS, () -> {
                if (sequence == number) {
                    ask(true);
                }
            });
            ask(false);
        }

        void ask(boolean late) {
            if (held != null && send(held) instanceof Work work && (late || work.worthwhile())) {
                held = null;
                simulation.between(2, 5, () -> {
                    work.cancel().forEach(this::cancel);
                    work.start().forEach(assignment -> accept(assignment.attempt()));
                    begin();
                    poll();
                });
            }
        }

        private void cancel(AttemptId attempt) {
            here.remove(attempt);
            waiting.remove(attempt);
            stop(attempt);
        }

        private boolean stop(AttemptId attempt) {
            boolean worked = working.remove(attempt);
            runs.get(attempt.job()).use.add(worked ? -1 : 0);
            return worked;
        }

        private void accept(AttemptId attempt) {
            here.add(attempt);
            Run run = runs.get(attempt.job());
            if (attempt.kind() == StageKind.MAP) {
                waiting.add(attempt);
            } else if (run.mapsLeft > 0) {
                run.earlyReduces.add(() -> work(attempt));
            } else {
                work(attempt);
            }
        }

        private void begin() {
            while (working.size() < slots && !waiting.isEmpty()) {
                work(waiting.remove());
            }
        }

        private void work(AttemptId attempt) {
            if (here.contains(attempt)) {
                Run run = runs.get(attempt.job());
                working.add(attempt);
                run.use.add(1);
                run.waited = Math.min(run.waited, simulation.now() - run.submitted);
                simulation.between(run.taskMillis * 4 / 5, run.taskMillis * 6 / 5, () -> finish(attempt));
            }
        }

        private void finish(AttemptId attempt) {
            if (stop(attempt)) {
                tasks++;
                if (reports.isEmpty()) {
                    simulation.between(2, 5, this::report);
                }
                reports.add(Graphs.success(core.job(attempt.job()).submission().stages(), attempt));
                begin();
            }
        }

        private void report() {
            send(new JobCommand.Report(new WorkerProtocol.Reports(id, List.copyOf(reports))));
            for (Report report : reports) {
                here.remove(report.attempt());
                Run run = runs.get(report.attempt().job());
                run.mapsLeft = maps(report).size() - maps(report).count(StageTasks.Condition.DONE);
                if (run.mapsLeft == 0) {
                    run.earlyReduces.forEach(Runnable::run);
                    run.earlyReduces.clear();
                }
            }
            reports.clear();
        }

        private StageTasks maps(Report report) {
            return core.job(report.attempt().job()).tasks(StageKind.MAP.stage());
        }
    }
}
