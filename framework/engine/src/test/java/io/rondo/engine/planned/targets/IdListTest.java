package io.rondo.engine.planned.targets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.planned.io.RunLedger;
import io.rondo.engine.planned.position.Position;
import java.util.Set;
import org.junit.jupiter.api.Test;

class IdListTest {
    private static Position next(Position last) {
        return new IdList(new LocalStorage(), "file:/out", last, false).with("new", "", true, true);
    }

    @Test
    void aDirectoryForgetsIdsByAgeAndByNumber() {
        Position last = Position.begin();
        last.sources()
                .put(
                        "expired",
                        last.time().minus(RunLedger.RETENTION).minusSeconds(1).toString());
        last.sources().put("oldest", last.time().minusSeconds(1).toString());
        assertEquals(Set.of("oldest", "new"), next(last).sources().keySet());

        for (int i = 1; i < RunLedger.MAX_IDS; i++) {
            last.sources().put("run " + i, last.time().toString());
        }
        Set<String> kept = next(last).sources().keySet();
        assertEquals(RunLedger.MAX_IDS, kept.size());
        assertFalse(kept.contains("oldest"));
    }
}
