package io.rondo.jobmaster.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.InProcessNetwork;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.memory.MemoryService;
import io.rondo.coordination.memory.MemorySnapshots;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.OutputTransactions;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.jobmaster.client.JobMasterClient;
import io.rondo.jobmaster.client.protocol.ClientProtocol;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.JobSubmission.ProgramCode;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class StoreFailureTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** A store that can end transactions and delete files. All else needs more memory than there is. */
    private static <T> T store(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, args) -> {
            return switch (method.getName()) {
                case "transactions" -> store(OutputTransactions.class);
                case "finish" -> null;
                case "delete" -> true;
                default -> throw new OutOfMemoryError("expected by the test");
            };
        }));
    }

    @Test
    @Tag("full")
    void aJobFailsIfTheMasterLacksMemoryForItsOutputs() {
        String id = "s-1";
        JobSubmission submission = new JobSubmission(
                id,
                "name",
                "user",
                new ProgramCode("P", List.of(), List.of()),
                JobLevel.stamp("f"),
                JobSubmission.fileOf(id),
                1,
                0,
                List.of(new OutputTarget("out", "rondo:/out", false)),
                Map.of());
        JobMasterSettings settings = new JobMasterSettings(
                "m", new Address(Address.IN_PROCESS, 0), "host", 4, TIMEOUT, 10, Duration.ofDays(1));
        try (InProcessNetwork network = new InProcessNetwork();
                Coordination coordination = new MemoryService().connect();
                JobMaster master = JobMaster.start(
                        settings, network, coordination, store(FileStore.class), new MemorySnapshots())) {
            JobMasterClient calls = new JobMasterClient(List.of(master.address()), network);
            String job = calls.call(ClientProtocol.SUBMIT, submission, TIMEOUT).job();
            JobStatus status = calls.call(ClientProtocol.WATCH, new ClientProtocol.WatchJob(job, 0, 0), TIMEOUT);
            while (!status.state().isFinal()) {
                status = calls.call(
                        ClientProtocol.WATCH, new ClientProtocol.WatchJob(job, status.version(), 1_000), TIMEOUT);
            }
            assertEquals(JobState.FAILED, status.state());
            assertEquals("out-of-memory", status.failure().code());
            assertTrue(status.failure().message().contains("RONDO_HEAP_MB"), status.failure()::message);
        }
    }
}
