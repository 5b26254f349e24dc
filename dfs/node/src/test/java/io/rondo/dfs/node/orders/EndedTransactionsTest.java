package io.rondo.dfs.node.orders;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.base.error.RondoException;
import io.rondo.dfs.model.ChunkId;
import java.util.List;
import org.junit.jupiter.api.Test;

class EndedTransactionsTest {
    @Test
    void onlyTheLastAreRemembered() {
        EndedTransactions ended = new EndedTransactions(2);
        List.of("tj1", "tj2", "tj3").forEach(ended::add);
        ended.admit(new ChunkId("tj1", 0, 7, 3));
        assertThrows(RondoException.class, () -> ended.admit(new ChunkId("tj2", 0, 7, 3)));
    }
}
