package io.rondo.engine.planned.job;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.List;
import org.junit.jupiter.api.Test;

class PositionUpdateTest {
    @Test
    void isFoundUnderTheNameThatStoredJobsHave() {
        try (LoadedProgram stored = LoadedProgram.load(List.of(), "io.rondo.engine.planned.job.PositionUpdate")) {
            assertInstanceOf(PositionUpdate.class, stored.program());
        }
    }
}
