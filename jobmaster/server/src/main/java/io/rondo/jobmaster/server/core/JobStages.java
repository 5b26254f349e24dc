package io.rondo.jobmaster.server.core;

import io.rondo.dfs.model.ChunkRef;
import io.rondo.jobmaster.client.protocol.Choice;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Manifests;
import io.rondo.jobmaster.server.core.JobGraph.Stage;
import io.rondo.jobmaster.server.core.StageSchedule.Completion;
import io.rondo.jobmaster.server.core.StageTasks.Condition;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The tasks of all stages in a job's graph, with the choices and counters that they have left. Immutable. */
final class JobStages {
    private static final StageTasks NO_TASKS = StageTasks.of(0);

    private final JobGraph graph;

    /** By the positions of the stages; null for one that is skipped. */
    private final StageTasks[] tasks;

    private final Map<Integer, Choice> choices;
    private final CompactCounters counters;
    private final StageSchedule schedule;

    /** The positions of the stages with running attempts; never changed. */
    private final BitSet running;

    private JobStages(
            JobGraph graph,
            StageTasks[] tasks,
            Map<Integer, Choice> choices,
            CompactCounters counters,
            StageSchedule schedule,
            BitSet running) {
        this.graph = graph;
        this.tasks = tasks;
        this.choices = choices;
        this.counters = counters;
        this.schedule = schedule;
        this.running = running;
    }

    static JobStages of(List<StageSpec> specs) {
        JobGraph graph = new JobGraph(specs);
        StageTasks[] tasks =
                specs.stream().map(spec -> StageTasks.of(spec.tasks())).toArray(StageTasks[]::new);
        return new JobStages(graph, tasks, Map.of(), CompactCounters.NONE, scheduleOf(graph, tasks), new BitSet());
    }

    private static StageSchedule scheduleOf(JobGraph graph, StageTasks[] tasks) {
        return new StageSchedule(graph, stage -> completion(tasks[stage.position()]));
    }

    private static Completion completion(StageTasks tasks) {
        if (tasks == null || tasks.allDone()) {
            return Completion.COMPLETE;
        }
        return tasks.count(Condition.FINISHED) == tasks.size() ? Completion.OUTPUTS_LOST : Completion.UNFINISHED;
    }

    JobGraph graph() {
        return graph;
    }

    StageSchedule schedule() {
        return schedule;
    }

    /** The stages with running attempts, found without a look at all others. */
    List<Stage> running() {
        List<Stage> found = new ArrayList<>(running.cardinality());
        for (int position = running.nextSetBit(0); position >= 0; position = running.nextSetBit(position + 1)) {
            found.add(graph.all().get(position));
        }
        return found;
    }

    /** The sums of the counters of finished tasks. */
    CompactCounters counters() {
        return counters;
    }

    /** A stage that is skipped or does not exist has no tasks. */
    StageTasks tasks(int number) {
        Stage stage = graph.find(number);
        return stage == null ? NO_TASKS : tasks(stage);
    }

    StageTasks tasks(Stage stage) {
        return skipped(stage) ? NO_TASKS : tasks[stage.position()];
    }

    boolean skipped(Stage stage) {
        return tasks[stage.position()] == null;
    }

    /** Null unless this is a planning stage that is done. */
    Choice choice(int number) {
        return choices.get(number);
    }

    JobStages with(int number, StageTasks next) {
        int position = graph.find(number).position();
        StageTasks[] changed = tasks.clone();
        changed[position] = next;
        BitSet runs = new BitSet();
        runs.or(running);
        runs.set(position, next.count(Condition.RUNNING) > 0);
        boolean same = completion(tasks[position]) == completion(next);
        return new JobStages(graph, changed, choices, counters, same ? schedule : scheduleOf(graph, changed), runs);
    }

    /** Records the choice of a planning stage, and takes the tasks from the stages that it skips. */
    JobStages withChoice(int planning, Choice choice) {
        StageTasks[] changed = tasks.clone();
        choice.skipped().forEach(number -> changed[graph.find(number).position()] = null);
        Map<Integer, Choice> more = new HashMap<>(choices);
        more.put(planning, choice);
        return new JobStages(graph, changed, Map.copyOf(more), counters, scheduleOf(graph, changed), running);
    }

    /** Replaces a part of the sums of counters. */
    JobStages withCounters(Map<String, Long> before, Map<String, Long> after) {
        return new JobStages(graph, tasks, choices, counters.plus(before, -1).plus(after, 1), schedule, running);
    }

    /**
     * A page of the manifests of finished tasks.
     *
     * @param from counts the tasks of all stages that write, in the order of the stages
     */
    Manifests manifests(int from, int most) {
        List<ChunkRef> found = new ArrayList<>();
        int first = 0;
        for (Stage stage : graph.all()) {
            StageTasks writers = stage.spec().writes() ? tasks(stage) : NO_TASKS;
            int task = writers.next(Condition.FINISHED, Math.max(from, first) - first);
            for (; task >= 0; task = writers.next(Condition.FINISHED, task + 1)) {
                if (found.size() == most) {
                    return new Manifests(found, first + task, counters);
                }
                found.add(writers.at(task).manifest());
            }
            first += writers.size();
        }
        return new Manifests(found, -1, counters);
    }

    /** An estimate of the memory that tasks and choices take. */
    long bytes() {
        return graph.all().stream().mapToLong(stage -> tasks(stage).bytes()).sum()
                + choices.values().stream()
                        .mapToLong(choice -> choice.content().length)
                        .sum();
    }
}
