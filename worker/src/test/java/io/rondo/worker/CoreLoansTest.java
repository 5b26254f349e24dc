package io.rondo.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.worker.attempt.RunningAttempt;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CoreLoansTest {
    private final CoreLoans loans = new CoreLoans(8);

    private RunningAttempt begin(String job, StageKind kind, boolean mayBorrow) {
        RunningAttempt task = new RunningAttempt(new AttemptId(job, kind.ordinal(), 0, 0), report -> {});
        loans.begin(task, mayBorrow);
        return task;
    }

    @Test
    void coresGoBackWhenOtherTasksBegin() {
        RunningAttempt first = begin("a", StageKind.MAP, true);
        assertEquals(7, first.offeredCores());
        RunningAttempt second = begin("b", StageKind.MAP, true);
        RunningAttempt limited = begin("c", StageKind.MAP, false);
        assertEquals(
                List.of(2, 3, 0),
                Stream.of(first, second, limited)
                        .map(RunningAttempt::offeredCores)
                        .toList());
        loans.end(second);
        assertEquals(6, first.offeredCores());
    }

    @Test
    void aReducerThatWaitsForAMapLeavesItsCoreToThatMap() {
        RunningAttempt map = begin("a", StageKind.MAP, true);
        RunningAttempt reducer = begin("a", StageKind.REDUCE, true);
        reducer.setWaiting(true);
        assertEquals(List.of(7, 0), List.of(map.offeredCores(), reducer.offeredCores()));
        loans.end(map);
        reducer.setWaiting(false);
        assertEquals(7, reducer.offeredCores());
    }

    @Test
    void aReducerThatHasItsInputBorrowsBesideTheMapsOfAnotherBranch() {
        RunningAttempt map = begin("a", StageKind.MAP, false);
        RunningAttempt reducer = begin("a", StageKind.REDUCE, true);
        reducer.setWaiting(true);
        reducer.setWaiting(false);
        assertEquals(List.of(0, 6), List.of(map.offeredCores(), reducer.offeredCores()));
    }
}
