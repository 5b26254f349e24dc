package io.rondo.mapreduce.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.hadoop.fs.Path;
import org.junit.jupiter.api.Test;

class FieldValueTest {
    private final ClassLoader loader = getClass().getClassLoader();

    @Test
    void plainValuesAndTheirCollectionsAreCarried() throws Exception {
        Object value = new ArrayList<>(Arrays.asList(
                null,
                "null",
                "",
                1L,
                0.1,
                TimeUnit.DAYS,
                UUID.randomUUID(),
                new TreeMap<>(Map.of("a", new Path("rondo://h:1/a b%20"), "b", 2))));
        assertEquals(value, FieldValue.of(value).orElseThrow().make(loader));
    }

    @Test
    void nothingElseIsWrittenOrMade() {
        List<Object> cycle = new ArrayList<>();
        cycle.add(cycle);
        for (Object value : List.of(new Object(), cycle, new TreeSet<String>(Comparator.reverseOrder()))) {
            assertEquals(Optional.empty(), FieldValue.of(value));
        }
        assertThrows(ClassCastException.class, () -> new FieldValue(List.of("java.lang.Thread", "")).make(loader));
    }
}
