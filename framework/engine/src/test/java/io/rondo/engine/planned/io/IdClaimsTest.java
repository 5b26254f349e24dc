package io.rondo.engine.planned.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.base.error.RondoException;
import io.rondo.engine.planned.runs.Evidence.Commit;
import io.rondo.engine.planned.runs.Evidence.Fate;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class IdClaimsTest {
    private static final Instant MONDAY = Instant.parse("2024-04-29T00:00:00Z");

    private final NavigableMap<String, String> entries = new TreeMap<>();

    private final Map<String, String> copies = new TreeMap<>();
    private final IdClaims claims = new IdClaims(
            new Entries(entries, copies),
            List.of(new Orders("orders", TrackedSink.Effect.ADDS, List.of(), List.of(), false)));

    private record Entries(NavigableMap<String, String> all, Map<String, String> copies) implements RunLedger {
        @Override
        public void copy(Map<String, String> next) {
            copies.clear();
            copies.putAll(next);
        }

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
            return new TrackedSink.State("", TrackedSink.Finding.INTACT, false, Optional.of(true));
        }
    }

    private void claim(String id, String job) throws IOException {
        claims.claim(id, job, "f00d", 0);
    }

    private void end(String id, String job, boolean committed, Instant time) throws IOException {
        claims.settle(id, job, committed, time);
        claims.forgetOld(time);
    }

    private void commit(String id, Instant time) throws IOException {
        claim(id, "job");
        end(id, "job", true, time);
    }

    private List<Commit> commits(String id) throws IOException {
        return claims.find(id).targets().get(0).commits();
    }

    @Test
    void aClaimThatArrivesAfterItsAbortKeepsNobodyOut() throws IOException {
        end("a", "stalled", false, MONDAY);
        claim("a", "stalled");
        claim("a", "next");
        assertEquals(
                "output-reserved",
                assertThrows(RondoException.class, () -> claim("a", "third")).code());
    }

    @Test
    void ofTwoRunsThatLoadAnIdAgainOnlyOneCommitsWhateverItsClockSays() throws IOException {
        commit("a", MONDAY);
        long passed = claims.find("a").latest();
        claims.claim("a", "first", "", passed);
        end("a", "first", true, MONDAY.minusSeconds(60));
        assertThrows(RondoException.class, () -> claims.claim("a", "second", "", passed));
    }

    @Test
    void aCommitToAnotherTableExcusesNoneToThisOne() throws IOException {
        entries.put("id." + RunLedger.digest("a") + ".job.claim", RunLedger.digest("items"));
        entries.put("id." + RunLedger.digest("a") + ".job.committed." + MONDAY.toEpochMilli(), "");
        assertEquals(0, claims.find("a").latest());
    }

    @Test
    void theEntriesAreThoseOfTheLastReleaseWithMoreAfterTheTables() throws IOException {
        String job = "." + RunLedger.digest("job") + ".";
        String table = RunLedger.digest("orders");
        commit("a b", MONDAY);
        assertEquals(
                Map.of(
                        "id." + RunLedger.digest("a b") + job + "claim",
                        table + "\ninput=f00d id=a+b",
                        "id." + RunLedger.digest("a b") + job + "committed." + MONDAY.toEpochMilli(),
                        ""),
                entries);

        entries.put("id." + RunLedger.digest("old") + job + "claim", table);
        entries.put("id." + RunLedger.digest("old") + job + "committed.1", "");
        assertEquals(List.of(new Commit("", Fate.INTACT)), commits("old"));
    }

    @Test
    void copiesStandInForTheLatestEntries() throws IOException {
        for (int i = 0; i <= IdClaims.MAX_COPIES; i++) {
            commit("id " + i, MONDAY.plusSeconds(i));
            entries.clear();
        }
        assertEquals(List.of(), commits("id 0"));
        assertEquals(List.of(new Commit("f00d", Fate.INTACT)), commits("id 1"));
    }

    @Test
    void anIdIsKeptForTheStatedTime() throws IOException {
        commit("a", MONDAY);
        commit("b", MONDAY.plus(RunLedger.RETENTION));
        assertEquals(1, commits("a").size());
        commit("c", MONDAY.plus(RunLedger.RETENTION).plusSeconds(1));
        assertEquals(List.of(), commits("a"));
        assertEquals(4, entries.size());
    }

    @Test
    void theOldestIdMakesRoomForACommitButNotForAnAbort() throws IOException {
        commit("a", MONDAY);
        copies.clear();
        for (int i = 1; i < RunLedger.MAX_IDS; i++) {
            entries.put("id." + i + ".job.committed." + (MONDAY.toEpochMilli() + i), "");
        }
        end("b", "failed", false, MONDAY.plusSeconds(60));
        assertEquals(1, commits("a").size());
        commit("b", MONDAY.plusSeconds(61));
        assertEquals(List.of(), commits("a"));
    }
}
