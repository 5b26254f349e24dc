package io.rondo.minicluster;

import static io.rondo.testing.Conditions.until;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.base.config.Settings;
import io.rondo.base.rpc.PeerRole;
import io.rondo.client.Job;
import io.rondo.client.Rondo;
import io.rondo.dfs.client.RemoteStore;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.QueueProtocol;
import io.rondo.jobmaster.client.protocol.QueueRule;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three queues take turns in the one slot of a worker that runs jobs in processes. */
@Tag("full")
@Timeout(120)
class SharedWorkerTest {
    /** One map that waits for a file, and a reduce. Arguments: the file, the output. */
    public static final class Gated implements Program {
        @Override
        public void define(Plan plan, Args args) {
            String gate = args.get(0);
            plan.read(Range.of(1, 1))
                    .map(
                            (Long row, Void none, Emitter<String, Long> out) -> {
                                until("the gate opens", () -> Files.exists(Path.of(gate)));
                                out.emit("maps", 1L);
                            },
                            String.class,
                            Long.class)
                    .fold(Long::sum)
                    .reducers(1)
                    .write(Text.table(args.get(1)));
        }
    }

    private static void limit(JobClient jobs, List<String> queues, int slots) {
        List<QueueRule> rules = queues.stream()
                .map(name -> QueueRule.parse(List.of(name, "limit=" + slots)))
                .toList();
        jobs.changeQueues(new QueueProtocol.ChangeQueues(rules, List.of(), false));
    }

    @Test
    void idleProcessesAreEndedAndTheirMapOutputsStay(@TempDir Path directory, @TempDir Path gates) throws Exception {
        Settings settings = Settings.of(Map.of("rondo.task-heap", "128m", "rondo.slots", "1"));
        List<String> queues = List.of("a", "b", "c");
        try (ProcessCluster cluster =
                        ProcessCluster.start(new MiniClusterSettings(directory, false, 1, 1, 1, settings));
                RemoteStore remote = RemoteStore.open(PeerRole.CLIENT, cluster.addresses(), settings)
                        .mustAnswer();
                Rondo rondo = Rondo.connect(cluster.addresses())) {
            JobClient jobs = JobClient.connect(remote.addresses(), remote.rpc());
            List<Job> all = new ArrayList<>();
            for (String queue : queues) {
                Path gate = gates.resolve(queue);
                limit(jobs, List.of(queue), 1);
                Job job = rondo.job(Gated.class, gate.toString(), "rondo:/" + queue)
                        .queue(queue)
                        .submit();
                all.add(job);
                until("its map runs", () -> jobs.show(job.id()).status().maps().running() == 1);
                limit(jobs, List.of(queue), 0);
                Files.createFile(gate);
                until(
                        "its map is done",
                        () -> jobs.show(job.id()).status().maps().done() == 1);
            }

            until(
                    "two processes are left",
                    () -> cluster.processes().get("worker-0").children().count() == 2);

            limit(jobs, queues, 1);
            for (Job job : all) {
                job.await();
                assertEquals(2, jobs.show(job.id()).attempts().size(), "no task ran twice");
            }
            assertEquals("maps\t1\n", new String(remote.store().readAll("/a/part-r-00000"), StandardCharsets.UTF_8));
        }
    }
}
