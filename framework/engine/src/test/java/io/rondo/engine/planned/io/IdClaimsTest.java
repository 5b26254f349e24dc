package io.rondo.engine.planned.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.base.error.RondoException;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class IdClaimsTest {
    private static final Instant MONDAY = Instant.parse("2024-04-29T00:00:00Z");

    private final NavigableMap<String, String> entries = new TreeMap<>();

    private record Entries(NavigableMap<String, String> all) implements RunLedger {
        @Override
        public List<String> keys(String prefix) {
            return List.copyOf(all.subMap(prefix, prefix + "~").keySet());
        }

        @Override
        public Optional<String> get(String key) {
            return Optional.ofNullable(all.get(key));
        }

        @Override
        public void put(String key, String value) {
            all.put(key, value);
        }

        @Override
        public void remove(Collection<String> keys) {
            keys.forEach(all::remove);
        }

        @Override
        public Optional<Site> site() {
            return Optional.empty();
        }
    }

    private record Orders(
            String target,
            TrackedSink.Effect effect,
            List<String> writtenColumns,
            List<String> keyColumns,
            boolean mirrors)
            implements TrackedSink {
        @Override
        public TrackedSink.State inspect(Optional<String> earlier) {
            throw new UnsupportedOperationException();
        }
    }

    private IdClaims claims(String id) {
        return new IdClaims(
                new Entries(entries),
                id,
                List.of(new Orders("orders", TrackedSink.Effect.ADDS, List.of(), List.of(), false)));
    }

    private void commit(String id, Instant time) throws IOException {
        claims(id).claim("job");
        claims(id).settle("job", true, time);
    }

    @Test
    void aClaimThatArrivesAfterItsAbortKeepsNobodyOut() throws IOException {
        claims("a").settle("stalled", false, MONDAY);
        claims("a").claim("stalled");
        claims("a").claim("next");
        assertEquals(
                "output-reserved",
                assertThrows(RondoException.class, () -> claims("a").claim("third"))
                        .code());
    }

    @Test
    void anIdIsKeptForTheStatedTime() throws IOException {
        commit("a", MONDAY);
        commit("b", MONDAY.plus(RunLedger.RETENTION));
        assertEquals(1, claims("a").loaded().size());
        commit("c", MONDAY.plus(RunLedger.RETENTION).plusSeconds(1));
        assertEquals(List.of(), claims("a").loaded());
        assertEquals(4, entries.size());
    }

    @Test
    void theOldestIdMakesRoomForACommitButNotForAnAbort() throws IOException {
        commit("a", MONDAY);
        for (int i = 1; i < RunLedger.MAX_IDS; i++) {
            entries.put("id." + i + ".job.committed." + (MONDAY.toEpochMilli() + i), "");
        }
        claims("b").settle("failed", false, MONDAY.plusSeconds(60));
        assertEquals(1, claims("a").loaded().size());
        commit("b", MONDAY.plusSeconds(61));
        assertEquals(List.of(), claims("a").loaded());
    }
}
