package io.rondo.jobmaster.client.profile;

import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.AttemptQuery;
import io.rondo.jobmaster.client.protocol.AttemptRun;
import io.rondo.jobmaster.client.protocol.AttemptRun.Outcome;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobProfile;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.StageKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/** A job of maps and reduces whose attempts a test lays out. Times count from its submission. */
final class PlayedJob {
    static final int MAP = StageKind.MAP.stage();
    static final int REDUCE = StageKind.REDUCE.stage();
    private static final long SUBMITTED = 1_000_000;

    private final int maps;
    private final int reduces;
    private final Map<AttemptId, List<AttemptRun>> tasks = new TreeMap<>();
    private final Map<String, String> settings = new HashMap<>();
    private long end;

    /** What a task takes on a worker. */
    record Cost(long millis, long bytes, Map<String, Long> counters) {
        Cost(long millis, long bytes) {
            this(millis, bytes, Map.of("rondo.map-user-code-ms", millis));
        }
    }

    PlayedJob(int maps, int reduces) {
        this.maps = maps;
        this.reduces = reduces;
    }

    PlayedJob setting(String key, String value) {
        settings.put(key, value);
        return this;
    }

    PlayedJob pause(long millis) {
        end += millis;
        return this;
    }

    /** Runs a stage after all before, each task on the first free worker. The cost is by task and worker. */
    PlayedJob run(int stage, int workers, BiFunction<Integer, Integer, Cost> costs) {
        long[] free = new long[workers];
        Arrays.fill(free, end);
        for (int task = 0; task < (stage == MAP ? maps : reduces); task++) {
            int worker = IntStream.range(0, workers)
                    .reduce((a, b) -> free[b] < free[a] ? b : a)
                    .orElseThrow();
            Cost cost = costs.apply(task, worker);
            attempt(stage, task, worker, Outcome.SUCCEEDED, free[worker], cost);
            free[worker] += cost.millis() + 10;
        }
        return this;
    }

    PlayedJob attempt(int stage, int task, int worker, Outcome outcome, long start, Cost cost) {
        return attempt(stage, task, worker, outcome, start, cost, "");
    }

    PlayedJob attempt(int stage, int task, int worker, Outcome outcome, long start, Cost cost, String message) {
        List<AttemptRun> attempts =
                tasks.computeIfAbsent(new AttemptId("j1-1", stage, task, 0), any -> new ArrayList<>());
        Map<String, Long> counters = new HashMap<>(cost.counters());
        counters.put("rondo." + StageKind.nameOf(stage) + "-input-bytes", cost.bytes());
        counters.put("rondo." + StageKind.nameOf(stage) + "-input-records", cost.bytes() / 100);
        attempts.add(new AttemptRun(
                new AttemptId("j1-1", stage, task, attempts.size()),
                "worker-" + worker,
                outcome,
                false,
                SUBMITTED + start,
                SUBMITTED + start + cost.millis(),
                message,
                counters));
        end = Math.max(end, start + cost.millis());
        return this;
    }

    JobProfile profile(JobState state) {
        JobProfiler profiler = new JobProfiler(
                new JobStatus(
                        "j1-1",
                        1,
                        "job",
                        "ann",
                        state,
                        SUBMITTED,
                        state.isFinal() ? SUBMITTED + end : 0,
                        null,
                        null,
                        null,
                        "",
                        Map.of()),
                new JobSubmission("id", "job", "ann", null, "", "", maps, reduces, List.of(), settings),
                SUBMITTED + end);
        tasks.values().forEach(profiler::add);
        return profiler.profile();
    }

    AttemptQuery.Page search(AttemptQuery query) {
        AttemptSearch search = new AttemptSearch(query);
        tasks.values().forEach(search::add);
        return search.page();
    }
}
