package io.rondo.jobmaster.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.InProcessNetwork;
import io.rondo.base.wire.Release;
import io.rondo.base.wire.Wire;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.memory.MemoryService;
import io.rondo.coordination.memory.MemorySnapshots;
import io.rondo.dfs.client.FileStore;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.profile.Diagnosis;
import io.rondo.jobmaster.client.protocol.JobFile;
import io.rondo.jobmaster.client.protocol.JobProfile;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import java.io.ByteArrayInputStream;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How a job's feature level gets from its client to the master, and what people are told of it. */
@Timeout(30)
class JobLevelsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Address ANY = new Address(Address.IN_PROCESS, 0);

    /** A store in which every file is a job file. */
    private static <T> T store(Class<T> type) {
        byte[] file = Wire.of(JobFile.class).encode(new JobFile(List.of(new InputSplit(0, List.of())), null));
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (self, method, args) -> switch (method.getName()) {
                    case "transactions", "open" -> store(method.getReturnType());
                    case "read" ->
                        new ByteArrayInputStream(file, (int) (long) args[0], file.length)
                                .read((byte[]) args[1], (int) args[2], (int) args[3]);
                    case "length" -> (long) file.length;
                    case "list" -> List.of();
                    default -> null;
                }));
    }

    private static JobSubmission submission(String fingerprint) {
        return new JobSubmission(
                "s",
                "name",
                "user",
                new JobSubmission.ProgramCode("P", List.of(), List.of()),
                fingerprint,
                JobSubmission.fileOf("s"),
                1,
                0,
                List.of(new JobSubmission.OutputTarget("out", "file:/out", false)),
                Map.of());
    }

    @Test
    void aJobThatIsNewerThanItsWorkersSaysSoAndNeedsNoFinalisedLevel() {
        JobMasterSettings settings = new JobMasterSettings("m", ANY, "host", 4, TIMEOUT, 10, Duration.ofDays(1));
        try (InProcessNetwork network = new InProcessNetwork();
                Coordination coordination = new MemoryService().connect();
                JobMaster master = JobMaster.start(
                        settings, network, coordination, store(FileStore.class), new MemorySnapshots())) {
            JobClient client = JobClient.connect(List.of(master.address()), network);
            String job = client.submit(submission((JobLevel.CURRENT + 1) + ":f"));
            // The master answers at once, since it has a job for the worker to forget.
            var poll = new WorkerProtocol.Poll(
                    "w", "host", "in-process:9", 1, true, 1, List.of(), List.of("j0-0"), List.of(), false, false);
            assertEquals(
                    List.of(),
                    network.client(master.address())
                            .await(WorkerProtocol.POLL, poll, TIMEOUT)
                            .start());
            assertEquals(Release.VERSION, client.workers().get(0).version());
            assertEquals(JobLevel.CURRENT, client.workers().get(0).level());
            JobProfile profile = client.profile(job);
            String summary = Diagnosis.of(profile).summary();
            assertTrue(summary.contains("waits for a newer worker"), summary);
            assertEquals(1, Wire.of(JobSubmission.class).level(profile.submission()));
        }
    }
}
