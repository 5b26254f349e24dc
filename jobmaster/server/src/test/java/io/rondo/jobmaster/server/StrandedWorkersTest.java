package io.rondo.jobmaster.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Workers are lost after ten seconds. Each case looks three times, five seconds apart, from the term's start on. */
class StrandedWorkersTest {
    private static List<Boolean> verdicts(Map<String, Long> here, Map<String, Long> elsewhere) {
        StrandedWorkers stranded = new StrandedWorkers(10_000);
        return Stream.of(0, 5_000, 10_000)
                .map(now -> stranded.outnumberTheOthers(1, now, here, List.of(Map.of(), elsewhere)))
                .toList();
    }

    private static void assertStays(Map<String, Long> here, Map<String, Long> elsewhere) {
        assertEquals(List.of(false, false, false), verdicts(here, elsewhere));
    }

    @Test
    void aLeaderStepsDownAtTheSecondLookThatFindsMostWorkersElsewhere() {
        assertEquals(List.of(false, false, true), verdicts(Map.of(), Map.of("a", 100L)));
        assertEquals(
                List.of(false, false, true), verdicts(Map.of("own", 1L, "a", 20_000L), Map.of("a", 100L, "b", 100L)));
    }

    @Test
    void aLeaderStaysWithoutWorkersAndWithHalfOfThem() {
        assertStays(Map.of(), Map.of());
        assertStays(Map.of("a", 3_000L), Map.of("b", 100L));
    }

    @Test
    void workersThatWereOnlySentOnOrHaveDiedAreNotStranded() {
        assertStays(Map.of("a", 3_000L), Map.of("a", 100L));
        assertStays(Map.of("a", 11_000L), Map.of("a", 12_000L));
        assertStays(Map.of(), Map.of("a", 10_500L));
    }
}
