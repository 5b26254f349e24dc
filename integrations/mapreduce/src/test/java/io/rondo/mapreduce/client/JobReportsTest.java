package io.rondo.mapreduce.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.api.local.TestJob;
import io.rondo.mapreduce.job.JobNames;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.hadoop.mapred.TIPStatus;
import org.apache.hadoop.mapreduce.JobID;
import org.apache.hadoop.mapreduce.JobStatus;
import org.apache.hadoop.mapreduce.TaskCompletionEvent;
import org.apache.hadoop.mapreduce.TaskReport;
import org.apache.hadoop.mapreduce.TaskType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each {@link JobReports} here stands for another process, which was not told of the submission. */
@MiniClusterTest(shared = true)
@Tag("slow")
class JobReportsTest {
    /** Takes a name, a number of maps and an output. The first attempt of the fourth map fails. */
    public static final class Maps implements Program {
        @Override
        public void define(Plan plan, Args args) {
            int maps = Integer.parseInt(args.get(1));
            plan.name(args.get(0))
                    .read(Range.of(maps, maps))
                    .map(Stumbling.class)
                    .write(Text.values(args.get(2)));
        }
    }

    public static final class Stumbling implements Mapper<Long, Void, Long, Long> {
        private TaskContext task;

        @Override
        public void setup(TaskContext context) {
            task = context;
        }

        @Override
        public void map(Long number, Void none, Emitter<Long, Long> out) {
            if (task.attempt().equals("map-00003-0")) {
                throw new IllegalStateException("it stumbles");
            }
            task.counter("own", "number").add(number);
        }
    }

    private static String run(MiniCluster cluster, String name, int maps) {
        return cluster.run(TestJob.of(Maps.class, name, maps, "rondo:/" + UUID.randomUUID()))
                .job();
    }

    private static JobReports reports(MiniCluster cluster) {
        return new JobReports(cluster.protocols().jobs());
    }

    @Test
    void moreAttemptsThanAPageHoldsAreReportedOnceEach(MiniCluster cluster) throws IOException {
        JobID id = new JobID("11", 1);
        run(cluster, JobNames.of(id, "many"), 60);
        TaskReports tasks = reports(cluster).tasks(id);

        List<TaskCompletionEvent> events = new ArrayList<>();
        for (int known = -1; known < events.size(); ) {
            known = events.size();
            events.addAll(List.of(tasks.events(known, 7)));
        }
        assertEquals(events, List.of(reports(cluster).tasks(id).events(0, Integer.MAX_VALUE)));
        assertEquals(
                IntStream.range(0, 60).boxed().toList(),
                with(TaskCompletionEvent.Status.SUCCEEDED, events)
                        .map(TaskCompletionEvent::idWithinJob)
                        .sorted()
                        .toList());
        TaskCompletionEvent failed =
                with(TaskCompletionEvent.Status.FAILED, events).findFirst().orElseThrow();
        assertEquals("attempt_11_0001_m_000003_0", failed.getTaskAttemptId().toString());
        assertTrue(tasks.diagnostics(failed.getTaskAttemptId())[0].contains("it stumbles"));

        TaskReport[] maps = tasks.reports(TaskType.MAP);
        assertEquals(60, maps.length);
        for (int i = 0; i < maps.length; i++) {
            assertEquals(TIPStatus.COMPLETE, maps[i].getCurrentStatus());
            assertEquals(
                    i, maps[i].getTaskCounters().findCounter("own", "number").getValue());
            assertTrue(maps[i].getStartTime() > 0 && maps[i].getFinishTime() > 0);
        }
        assertTrue(maps[3].getSuccessfulTaskAttemptId().getId() > 0);
        assertEquals(0, tasks.reports(TaskType.REDUCE).length);
        assertEquals(0, tasks.reports(TaskType.JOB_SETUP).length);
    }

    private static Stream<TaskCompletionEvent> with(
            TaskCompletionEvent.Status status, List<TaskCompletionEvent> events) {
        return events.stream().filter(event -> event.getStatus() == status);
    }

    @Test
    void aJobIsFoundWhateverItsNameAndThatOfLaterJobs(MiniCluster cluster) throws IOException {
        JobID id = new JobID("12", 1);
        String first = run(cluster, JobNames.of(id, "\u001b (job_12_0002) " + "İ".repeat(300)), 1);
        run(cluster, JobNames.of(id, "impostor"), 1);
        run(cluster, "(job_ of Rondo", 1);

        assertEquals(first, reports(cluster).rondoId(id));
        assertEquals(JobStatus.State.SUCCEEDED, reports(cluster).status(id).getState());
        assertTrue(reports(cluster).status(id).getJobName().startsWith("\\u001b (job_12_0002) İ"));
        assertNull(reports(cluster).status(new JobID("12", 2)));
        assertThrows(IOException.class, () -> reports(cluster).tasks(new JobID("12", 2)));
        assertTrue(Stream.of(reports(cluster).all())
                .noneMatch(job -> job.getJobName().contains("of Rondo")));
    }

    @Test
    void workersAndQueuesAreReported(MiniCluster cluster) throws IOException {
        ClusterReports reports = new ClusterReports(cluster.protocols().jobs(), reports(cluster));
        assertEquals(
                cluster.protocols().jobs().workers().get(0).slots(),
                reports.metrics().getMapSlotCapacity());
        assertEquals(1, reports.activeTrackers().length);
        assertEquals("user.ann", reports.queue("default", "ann").getQueueName());
        assertNull(reports.queue("absent", "ann"));
        assertEquals("user.ann", reports.queuesOf("ann", List.of())[0].getQueueName());
    }
}
