package io.rondo.engine.planned.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.IllegalPlan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.io.Attempt;
import io.rondo.api.io.Committer;
import io.rondo.api.io.Sink;
import io.rondo.api.io.SinkWriter;
import io.rondo.api.local.LocalJobRunner;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

class ConnectorRefusalTest {
    private final ConnectorRefusal refusal = new ConnectorRefusal("No such user.", new SQLException("login"));

    private final class Refusing implements Sink<Long, Void> {
        @Override
        public String name() {
            return "orders";
        }

        @Override
        public SinkWriter<Long, Void> open(Attempt attempt) {
            throw refusal;
        }

        @Override
        public Committer committer(String job, long call) {
            throw refusal;
        }
    }

    @Test
    void aWrapperCatchesItAsAnIllegalPlan() {
        assertThrows(IllegalPlan.class, () -> new Refusing().committer("job", 1));
    }

    @Test
    void itEndsAJobAtOnceWithItsMessage() {
        ConnectorFailure failure = new ConnectorFailure("orders", refusal);
        assertTrue(failure.isRefusal());
        assertFalse(failure.isTransient());
        assertEquals("orders: No such user.", failure.getMessage());
    }

    @Test
    void theLocalRunnerThrowsWhatReleasedTestsCatch() {
        Program program = (plan, args) -> plan.read(Range.of(1, 1)).write(new Refusing());
        IllegalPlan thrown = assertThrows(IllegalPlan.class, () -> LocalJobRunner.run(program, 1));
        assertEquals(refusal.getMessage(), thrown.getMessage());
        assertSame(refusal.getCause(), thrown.getCause());
    }
}
