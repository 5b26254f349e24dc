package io.rondo.jobmaster.server;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.InProcessNetwork;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.memory.MemoryService;
import io.rondo.coordination.memory.MemorySnapshots;
import io.rondo.jobmaster.client.JobMasterClient;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Poll;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class WorkerTimeoutTest {
    private static final Duration TIMEOUT = Duration.ofMillis(700);
    private static final int POLLS = 5;

    /**
     * A worker sends nothing while it waits for the reply to its poll. That must not count as silence, even with a
     * short timeout.
     */
    @Test
    void aWorkerThatAlwaysPollsIsNotLost() {
        try (InProcessNetwork network = new InProcessNetwork();
                Coordination coordination = new MemoryService().connect();
                JobMaster master = JobMaster.start(
                        new JobMasterSettings(
                                "m", new Address(Address.IN_PROCESS, 0), "host", 4, TIMEOUT, 10, Duration.ofDays(1)),
                        network,
                        coordination,
                        null, // not used without jobs
                        new MemorySnapshots())) {
            JobMasterClient calls = new JobMasterClient(List.of(master.address()), network);
            for (int number = 1; number <= POLLS; number++) {
                boolean registering = number == 1;
                Poll poll = new Poll(
                        "w", "host", "bulk", number, registering, 1, List.of(), List.of(), List.of(), false, false);
                WorkerProtocol.Work work = calls.call(WorkerProtocol.POLL, poll, Duration.ofSeconds(20));
                assertFalse(work.register(), "the worker is known at poll " + number);
                assertTrue(work.start().isEmpty());
            }
        }
    }
}
