package io.rondo.tests.faults.growth;

import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Submitted;
import io.rondo.jobmaster.client.protocol.HeldOutputs;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.JobSubmission.ProgramCode;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Work;
import io.rondo.jobmaster.server.core.JobCommand;
import io.rondo.jobmaster.server.core.JobCore;
import io.rondo.jobmaster.server.core.JobEffect;
import io.rondo.jobmaster.server.core.JobRecord;
import io.rondo.jobmaster.server.core.JobRecord.OutputStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;

/** A jobmaster's core with one simulated worker whose tasks end at once. */
final class JobsAlone {
    private static final String WORKER = "w";
    private static final int KEPT_JOBS = 1_000;

    private final CoreHarness<JobCommand, JobRecord, JobEffect> master =
            new CoreHarness<>(() -> new JobCore(1, 4, 3_600_000, KEPT_JOBS));
    private final int slots;
    /** The finished maps of the last job; a worker that did not name them to a new leader would have lost them. */
    private final BitSet held = new BitSet();

    private String lastJob;
    private long polls;
    private int submissions;
    private boolean registering = true;

    JobsAlone(int slots) {
        this.slots = slots;
    }

    /** Submits a job and reserves its output. */
    String submit(int maps, int reduces) {
        String id = "submission-" + ++submissions;
        JobSubmission submission = new JobSubmission(
                id,
                "nightly",
                "me",
                new ProgramCode("org.example.Nightly", List.of("rondo:/in", "rondo:/out"), List.of()),
                JobLevel.stamp("f"),
                JobSubmission.fileOf(id),
                maps,
                reduces,
                List.of(new OutputTarget("out", "file:/out-" + submissions, false)),
                Map.of());
        String job = ((Submitted) master.ask(new JobCommand.Submit(submission))).job();
        master.ask(new JobCommand.StoreDone(job, OutputStep.RESERVED));
        lastJob = job;
        return job;
    }

    /** Runs tasks until this many have ended or none is left. Returns the number of ended tasks. */
    int work(int most) {
        int ended = 0;
        for (int idle = 0; idle < 2 && ended < most; ) {
            List<Report> reports = poll().start().stream().map(JobsAlone::end).toList();
            if (!reports.isEmpty()) {
                master.ask(new JobCommand.Report(new WorkerProtocol.Reports(WORKER, reports)));
            }
            reports.stream()
                    .filter(Report.MapDone.class::isInstance)
                    .forEach(done -> held.set(done.attempt().task()));
            ended += reports.size();
            idle = reports.isEmpty() ? idle + 1 : 0;
        }
        return ended;
    }

    private Work poll() {
        List<HeldOutputs> outputs = !registering
                ? List.of()
                : HeldOutputs.of(held.stream()
                        .mapToObj(map -> new AttemptId(lastJob, StageKind.MAP.stage(), map, 0))
                        .toList());
        Work work = (Work) master.ask(new JobCommand.Poll(new WorkerProtocol.Poll(
                WORKER, WORKER, "b", ++polls, registering, slots, List.of(), List.of(), outputs, false, false)));
        registering = work.register();
        return work;
    }

    private static Report end(Assignment assignment) {
        AttemptId attempt = assignment.attempt();
        if (attempt.kind() == StageKind.OUTPUT) {
            return new Report.OutputDone(attempt, "");
        }
        if (attempt.kind() == StageKind.MAP) {
            return new Report.MapDone(attempt, attempt.task(), Map.of("records", 1L));
        }
        ChunkRef manifest = new ChunkRef(new ChunkId("t" + attempt.job(), attempt.task(), attempt.attempt(), 0), 1, 1);
        return new Report.Prepared(attempt, manifest, Map.of("records", 1L));
    }

    void clean(String job) {
        held.clear();
        master.ask(new JobCommand.StoreDone(job, OutputStep.CLEANED));
    }

    /** Moves the clock; finished jobs are written to the history. */
    void pass(Duration time) {
        master.pass(time);
        master.ask(new JobCommand.Tick());
        List<String> due = new ArrayList<>();
        for (JobEffect effect : master.effects()) {
            if (effect instanceof JobEffect.WriteHistory write) {
                due.add(write.job());
            }
        }
        due.forEach(job -> master.ask(new JobCommand.HistoryWritten(job)));
    }

    /** The worker registers again with the next leader. */
    LeaderSize size(String after) {
        registering = true;
        return master.size(after);
    }
}
