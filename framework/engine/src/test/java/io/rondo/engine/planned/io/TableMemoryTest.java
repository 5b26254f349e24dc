package io.rondo.engine.planned.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.engine.planned.io.FileContents.Delivery;
import io.rondo.engine.planned.runs.Evidence.Fate;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TableMemoryTest {
    private final Entries ledger = new Entries();
    private final Orders orders = new Orders();

    private static final class Entries implements RunLedger {
        final NavigableMap<String, String> all = new TreeMap<>();
        final Map<String, PendingTables> pending = new HashMap<>();
        long charactersRead;

        /** Runs once, before the next value is read. */
        Runnable meanwhile = () -> {};

        @Override
        public List<String> keys(String prefix) {
            return List.copyOf(all.subMap(prefix, prefix + "~").keySet());
        }

        @Override
        public Optional<String> get(String key) {
            Runnable once = meanwhile;
            meanwhile = () -> {};
            once.run();
            charactersRead += all.getOrDefault(key, "").length();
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

        @Override
        public Map<String, PendingTables> pendingCommits() {
            return pending;
        }
    }

    private static final class Orders implements TrackedSink {
        boolean hasRows = true;
        boolean keepsRows = true;

        @Override
        public String target() {
            return "orders";
        }

        @Override
        public Effect effect() {
            return Effect.ADDS;
        }

        @Override
        public boolean keepsRows() {
            return keepsRows;
        }

        @Override
        public List<String> writtenColumns() {
            return List.of();
        }

        @Override
        public List<String> keyColumns() {
            return List.of();
        }

        @Override
        public boolean mirrors() {
            return false;
        }

        @Override
        public State inspect(Optional<String> earlier) {
            return new State("", Finding.INTACT, false, Optional.of(hasRows));
        }

        @Override
        public String mark(List<TrackedSink> group, String job) {
            return "some rows";
        }
    }

    private static Memo file(int number) {
        FileContents contents = new FileContents(Memo.keyOf("file " + number), FileContents.Form.READ, 10, "c0ffee");
        return new Delivery(contents, 1, "work").memo("program");
    }

    private void hold(String job, List<Memo> files) throws IOException {
        ledger.pending.put(job, null);
        TableMemory.hold(ledger, Map.of(0, orders), List.of(new Memo.ForTable(0, files, List.of(), 0)), job);
    }

    private void end(String job, boolean committed) throws IOException {
        TableMemory.settle(ledger, List.of(orders), job, committed, 0);
        ledger.pending.remove(job);
    }

    private void load(int from, int to) throws IOException {
        hold(
                "job " + from,
                IntStream.range(from, to).mapToObj(TableMemoryTest::file).toList());
        end("job " + from, true);
    }

    private List<Fate> fates(int file) throws IOException {
        return TableMemory.recall(ledger, orders, Set.of(file(file).key())).found().stream()
                .map(Memo.Recalled::fate)
                .toList();
    }

    @Test
    void aSearchAmongManyFilesReadsFewOfThem() throws IOException {
        for (int from = 0; from < 20_000; from += 1_000) {
            load(from, from + 1_000);
        }
        ledger.charactersRead = 0;
        assertEquals(List.of(Fate.INTACT), fates(17));
        assertTrue(ledger.charactersRead <= 3 * (64 << 10), "" + ledger.charactersRead);
        assertEquals(List.of(), fates(20_000));

        Set<String> keys =
                IntStream.range(0, 20_000).mapToObj(n -> file(n).key()).collect(Collectors.toSet());
        assertEquals(20_000, TableMemory.recall(ledger, orders, keys).found().size());
    }

    @Test
    void ofTwoJobsWithOneFileOnlyOneCommits() throws IOException {
        hold("first", List.of(file(1), file(2)));
        assertEquals(
                "output-reserved",
                assertThrows(RondoException.class, () -> hold("second", List.of(file(2))))
                        .code());
        end("second", false);
        hold("beside", List.of(file(3)));
        end("first", true);
        assertEquals(
                "loaded-before",
                assertThrows(RondoException.class, () -> hold("late", List.of(file(2))))
                        .code());
    }

    @Test
    void memosThatArriveAfterTheirJobsEndKeepNobodyOut() throws IOException {
        hold("stalled", List.of(file(1)));
        ledger.pending.remove("stalled");
        load(1, 2);
        assertEquals(List.of(Fate.INTACT), fates(1));
    }

    @Test
    void commitsAtOnceLoseNoMemo() throws IOException {
        load(0, 1);
        hold("one", List.of(file(1)));
        hold("other", List.of(file(2)));
        List<Exception> failures = new ArrayList<>();
        ledger.meanwhile = () -> {
            try {
                end("other", true);
            } catch (IOException e) {
                failures.add(e);
            }
        };
        end("one", true);
        assertEquals(List.of(), failures);
        for (int file = 0; file < 3; file++) {
            assertEquals(List.of(Fate.INTACT), fates(file));
        }
    }

    @Test
    void aJobThatFindsTheTableEmptyOrReplacesItsRowsEndsTheEarlierLoads() throws IOException {
        load(1, 2);
        orders.hasRows = false;
        hold("refill", List.of());
        orders.hasRows = true;
        assertEquals(List.of(Fate.REPLACED), fates(1));

        load(1, 2);
        orders.keepsRows = false;
        hold("failed overwrite", List.of());
        end("failed overwrite", false);
        assertEquals(List.of(Fate.INTACT), fates(1));
        hold("overwrite", List.of());
        end("overwrite", true);
        assertEquals(List.of(Fate.REPLACED), fates(1));
    }
}
