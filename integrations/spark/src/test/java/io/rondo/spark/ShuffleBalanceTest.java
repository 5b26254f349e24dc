package io.rondo.spark;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.spark.task.SegmentCounts;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ShuffleBalanceTest {
    private static final int MAP = StageKind.MAP.stage();

    private final ShuffleBalance balance = new ShuffleBalance();

    private void receive(int index, int segments) {
        balance.add(
                StageKind.REDUCE.stage(),
                new SegmentCounts(List.of(), List.of(new SegmentCounts.Received(MAP, index, segments))));
    }

    @Test
    void eachReaderMustGetAllSegmentsButAShuffleMayStayUnread() {
        List<Integer> partitions = List.of(1, 2);
        balance.add(MAP, new SegmentCounts(List.of(1, 2), List.of()));
        balance.add(MAP, new SegmentCounts(List.of(1, 1), List.of()));
        receive(1, 2);
        receive(2, 1);
        balance.requireComplete(MAP, partitions);

        receive(1, 1);
        String message = assertThrows(RondoException.class, () -> balance.requireComplete(MAP, partitions))
                .getMessage();
        assertTrue(message.contains("2 of the 3 segments"), message);
    }
}
