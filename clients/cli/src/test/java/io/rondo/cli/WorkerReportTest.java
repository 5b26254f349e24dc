package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.jobmaster.client.protocol.ClientProtocol.LostWorker;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerInfo;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerList;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerState;
import io.rondo.jobmaster.client.protocol.TaskMemory;
import java.util.List;
import org.junit.jupiter.api.Test;

class WorkerReportTest {
    /** Scripts take the address from the end of the line. */
    @Test
    void theAddressIsTheLastColumn() {
        WorkerInfo worker = new WorkerInfo(
                "w",
                "b",
                "b:7003",
                2,
                0,
                0,
                0,
                0,
                WorkerState.DRAINED,
                false,
                null,
                "0.7.0",
                8,
                new TaskMemory(0, 1, 1, 1));
        assertEquals(
                "w drained 2 0 0 0 the-worker 8 0.7.0 b:7003",
                WorkerReport.list(new WorkerList(List.of(worker), List.of()))
                        .lines()
                        .toList()
                        .get(1)
                        .replaceAll(" +", " "));
    }

    @Test
    void aLostWorkerHasARow() {
        WorkerList list = new WorkerList(List.of(), List.of(new LostWorker("w", "b", "b:7003", 2, "0.7.0", 8, 1)));

        assertEquals(
                "w lost 2 - - - - 8 0.7.0 b:7003",
                WorkerReport.list(list).lines().toList().get(1).replaceAll(" +", " "));
    }
}
