package io.rondo.worker.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.jobmaster.client.protocol.TaskMemory;
import io.rondo.jobmaster.client.protocol.TaskRequests;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapSizesTest {
    private static final UserOptions NONE = new UserOptions(Map.of(), true, List.of());

    /** Sizes are in MiB. */
    @ParameterizedTest
    @CsvSource({
        // machine, slots, the worker's heap, rondo.task-heap; total, heap, young generation
        "1024, 2, 256, 0, 768, 256, 64",
        "8192, 4, 2048, 0, 6144, 2048, 384",
        "131072, 2, 2048, 0, 98304, 4096, 192",
        "131072, 32, 2048, 0, 98304, 24576, 3072",
        "32768, 2, 8192, 0, 24576, 8192, 192",
        "32768, 8, 2048, 512, 24576, 512, 128",
        "4096, 2, 1024, 4000, 4000, 4000, 192"
    })
    void heapsFollowTheMachineAndTheSlots(
            long machine, int slots, long own, long set, long total, long heap, long young) {
        TaskMemory memory = new HeapSizes(set << 20, 0, machine << 20, own << 20).memory(slots, NONE);
        List<String> options = new TaskJvm(memory.processFor(new TaskRequests(Map.of()), slots, false), NONE, false)
                .options(List.of());

        assertEquals(total << 20, memory.total());
        assertTrue(options.containsAll(List.of("-Xmx" + heap + "m", "-Xmn" + young + "m")), options::toString);
    }

    /** The worker has 16 slots and 32 GiB. Sizes are in MiB. */
    @ParameterizedTest
    @CsvSource({
        // rondo.task-heap, rondo.task-memory, tasks at once; heap
        "0, 0, 1, 1536",
        "0, 0, 2, 3072",
        "0, 0, 3, 6144",
        "0, 0, 99, 6144",
        "0, 4g, 1, 4096",
        "0, 4g, 3, 12288",
        "0, 4g, 99, 24576",
        "5000, 0, 1, 5000"
    })
    void aHeapFollowsTheTasksOfItsJob(long set, String asked, int width, long heap) {
        TaskMemory memory = new HeapSizes(set << 20, 0, 32L << 30, 2L << 30).memory(16, NONE);
        assertEquals(
                heap << 20,
                memory.sharedProcessFor(new TaskRequests(Map.of("rondo.task-memory", asked)), 16, width)
                        .heap());
    }

    @Test
    void aWorkerIsToldItsShareOfTheMachineInTwoWays() {
        HeapOptions share = new HeapOptions(List.of("-Dio.rondo.machine-memory=32g"));
        assertEquals(Optional.of(32L << 30), share.machine());
        assertEquals(1 << 20, share.limit(1 << 20, () -> 0));
        assertEquals(
                Optional.of(8L << 30),
                new HeapOptions(List.of("-XX:MaxRAM=8g", "-Dio.rondo.machine-memory=32g")).machine());
    }
}
