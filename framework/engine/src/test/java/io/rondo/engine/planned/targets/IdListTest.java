package io.rondo.engine.planned.targets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.planned.position.Position;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

class IdListTest {
    @Test
    void aDirectoryKeepsIdsOfAnyAgeAndNumber() {
        Position last = Position.begin();
        for (int i = 0; i < 20_000; i++) {
            last.sources()
                    .put("run " + i, last.time().minus(Duration.ofHours(i)).toString());
        }
        Position next = new IdList(new LocalStorage(), "file:/out", last, false)
                .with(new IdList.Load("new", "", true, true, 0, Set.of()));
        assertEquals(20_001, next.sources().size());
    }
}
