package io.rondo.base.leader;

import io.rondo.base.error.RondoException;
import io.rondo.base.wire.Wire;
import io.rondo.base.wire.WireException;
import io.rondo.testing.fuzz.DecoderFuzz;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Damaged journal entries are refused with the declared exceptions. */
class BatchFuzzTest {
    private record Added(String name, long amount, List<String> tags) {}

    @Test
    void damagedEntries() throws Exception {
        BatchFormat<Added> format = new BatchFormat<>(Wire.of(Added.class), 1);
        List<byte[]> good = new ArrayList<>();
        List<Added> records = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            good.add(format.encode(records, true));
            SessionRecord outcome = new SessionRecord(i, -i, 1, i, i, 7, KeptReply.of(new byte[i]), 0);
            good.add(BatchFormat.withOutcome(format.encode(records, true), outcome, true));
            records.add(new Added("n" + i, i, List.of("a", "b" + i)));
        }
        DecoderFuzz.run(
                "journal batches",
                good,
                entry -> format.decode(entry, outcome -> {}),
                List.of(RondoException.class, WireException.class));
    }
}
