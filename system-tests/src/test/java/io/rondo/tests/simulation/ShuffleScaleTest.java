package io.rondo.tests.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Requests and the master's work must not grow with the product of maps and reducers. A reducer may spend 16 bytes on each map. */
@Timeout(120)
@Tag("slow")
class ShuffleScaleTest {
    private static final int WORKERS = 20;
    private static final int MAPS = 16_384;
    private static final int REDUCERS = 1_920;

    @Test
    void theTasksOfATerabyte(@TempDir Path directory) throws Exception {
        try (ShuffleScale scale = new ShuffleScale(WORKERS, MAPS, REDUCERS, false, directory)) {
            ShuffleScale.Costs costs = scale.run();

            assertTrue(costs.records() < 2 * (MAPS + REDUCERS) + 10, costs::toString);
            assertTrue(costs.locationCalls() <= 100 * WORKERS, costs::toString);
            assertTrue(costs.locationBytes() < 4L * MAPS * WORKERS, costs::toString);
            assertTrue(costs.early().masterBytes() < 4L * MAPS, costs::toString);
            assertTrue(costs.early().requests() <= 8 * WORKERS, costs::toString);
            for (ShuffleScale.Reducer reducer : List.of(costs.late(), costs.last())) {
                assertEquals(1, reducer.masterCalls());
                assertTrue(reducer.masterBytes() < 100, costs::toString);
                assertEquals(WORKERS, reducer.requests());
                assertTrue(reducer.connections() <= 4, costs::toString);
                assertTrue(reducer.metadataBytes() < 16L * MAPS, costs::toString);
            }
        }
    }

    @Test
    void measuringItAddsOneTask(@TempDir Path scratch) throws Exception {
        try (ShuffleScale scale = new ShuffleScale(WORKERS, MAPS / 8, REDUCERS / 8, true, scratch)) {
            ShuffleScale.Costs costs = scale.run();

            assertTrue(costs.records() < 2 * (MAPS + REDUCERS) / 8 + 12, costs::toString);
        }
    }
}
