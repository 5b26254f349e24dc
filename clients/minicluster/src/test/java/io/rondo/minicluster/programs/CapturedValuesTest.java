package io.rondo.minicluster.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Aggregates;
import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.base.error.RondoException;
import java.io.File;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.MediaType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A task whose {@code define} has captured other values than the client's fails the job, unless they cannot reach a result. */
@SuppressWarnings("JavaUtilDate")
class CapturedValuesTest {
    private static final Logger LOG = Logger.getLogger("captured");

    /** Stands for the clock. */
    private static final AtomicLong TICKS = new AtomicLong();

    record Stamp(String name, long time) {}

    static final class Rule {
        final String word;
        final long loaded = TICKS.incrementAndGet();

        Rule(String word) {
            this.word = word;
        }
    }

    static final class Bean {
        long time;

        void setTime(long time) {
            this.time = time;
        }
    }

    static final class Stamping implements Mapper<Long, String, Long, String> {
        private final long loaded = TICKS.incrementAndGet();

        @Override
        public void map(Long key, String word, Emitter<Long, String> out) {
            out.emit(key, word + loaded);
        }
    }

    static final class Reporting implements Mapper<Long, String, Long, String> {
        private final long start = TICKS.incrementAndGet();
        private long reported = TICKS.incrementAndGet();

        @Override
        public void map(Long key, String word, Emitter<Long, String> out) {
            if (System.nanoTime() - start > 1_000) {
                LOG.fine("slow since " + elapsed());
            }
            if (System.nanoTime() - reported > 1_000) {
                reported = System.nanoTime();
                LOG.fine("still running");
            }
            out.emit(key, word);
        }

        private long elapsed() {
            return System.nanoTime() - start;
        }
    }

    private static Dataset<Long, String> words(Plan plan) {
        return plan.createDataset(List.of("a"), String.class);
    }

    private static Program writing(Function<Plan, Dataset<?, ?>> steps) {
        return (plan, args) -> steps.apply(plan).write(Text.values("out"));
    }

    private static List<String> inAnotherOrder(int size) {
        List<String> words = new ArrayList<>(List.of("a"));
        IntStream.range(1, size).forEach(n -> words.add("word " + n));
        Collections.rotate(words, (int) (TICKS.incrementAndGet() % size));
        return words;
    }

    private static void assertDiffers(String what, Function<Plan, Dataset<?, ?>> steps) {
        RondoException refusal = assertThrows(RondoException.class, () -> Observed.of(writing(steps)));
        assertEquals("define-differs", refusal.code());
        String message = refusal.getMessage();
        assertTrue(
                message.matches(".* at CapturedValuesTest.java:\\d+ uses " + what
                        + ", which is not the same.*startTime.*seed.*"),
                message);
    }

    private static void assertPasses(Function<Plan, Dataset<?, ?>> steps) throws Exception {
        Observed observed = Observed.of(writing(steps));
        assertEquals(List.of("a"), observed.lines());
        assertEquals(List.of(), observed.warnings());
    }

    private static Calendar calendar(long time) {
        return new Calendar.Builder().setInstant(time).build();
    }

    static Stream<Function<Long, Object>> plainValues() {
        return Stream.of(
                tick -> tick,
                tick -> "at " + tick,
                Instant::ofEpochSecond,
                Date::new,
                CapturedValuesTest::calendar,
                tick -> new File("/batches/" + tick),
                tick -> Path.of("batches", "at " + tick),
                tick -> URI.create("urn:batch:" + tick),
                tick -> MediaType.create("batch", "at" + tick),
                tick -> new UUID(0, tick),
                tick -> new long[] {1, tick},
                tick -> new Stamp[] {new Stamp("a", tick)},
                tick -> Optional.of(new Stamp("a", tick)),
                tick -> Set.of("a", tick),
                tick -> Map.of("a", List.of(tick)),
                tick -> Map.of(tick, "a"));
    }

    @ParameterizedTest
    @MethodSource("plainValues")
    void eachKindOfPlainValueIsCompared(Function<Long, Object> make) throws Exception {
        assertDiffers(".*", plan -> {
            Object value = make.apply(TICKS.incrementAndGet());
            return words(plan).map(word -> word + value);
        });
        assertPasses(plan -> {
            Object value = make.apply(7L);
            return words(plan).filter(word -> !word.equals(value.toString()));
        });
    }

    @Test
    void theRefusalNamesTheStepButNoValue() {
        String secret = "hunter";
        String message = assertThrows(
                        RondoException.class,
                        () -> Observed.of(writing(plan -> {
                            String salt = secret + TICKS.incrementAndGet();
                            return words(plan).keyBy(word -> salt + word);
                        })))
                .getMessage();
        assertTrue(message.contains("The step keyBy at") && message.contains("a captured String"), message);
        assertFalse(message.contains(secret), message);
    }

    @Test
    void everyKindOfFunctionIsCompared() {
        assertDiffers("the field Stamping.loaded", plan -> words(plan).map(new Stamping()));
        assertDiffers("a captured String", plan -> words(plan).map(("at " + TICKS.incrementAndGet())::concat));
        assertDiffers("a captured long", plan -> {
            long time = TICKS.incrementAndGet();
            return words(plan).groupBy(word -> word).aggregate(Aggregates.sum(word -> time));
        });
        assertDiffers("a captured long", plan -> {
            long time = TICKS.incrementAndGet();
            Function<String, String> inner = word -> word + time;
            return words(plan).map(word -> inner.apply(word));
        });
        assertDiffers("a captured long", plan -> {
            long time = TICKS.incrementAndGet();
            return words(plan)
                    .keyBy(word -> word)
                    .partitionBy((word, partitions) -> (int) (time % partitions))
                    .count();
        });
    }

    @Test
    void theValuesOfADatasetAreComparedInAnyOrder() throws Exception {
        assertDiffers(
                "the field Stamp.time",
                plan -> plan.createDataset(List.of(new Stamp("a", TICKS.incrementAndGet())), Stamp.class));
        assertPasses(
                plan -> plan.createDataset(inAnotherOrder(1_000), String.class).filter(word -> word.equals("a")));
    }

    @Test
    void aValueThatIsLoggedAndStoredInARowDiffers() {
        assertDiffers("a captured long", plan -> {
            long time = TICKS.incrementAndGet();
            return words(plan).map(word -> {
                LOG.fine("at " + time);
                Bean row = new Bean();
                row.time = time;
                return row;
            });
        });
        assertDiffers("a captured long", plan -> {
            long time = TICKS.incrementAndGet();
            return words(plan).filter(word -> {
                if (word.length() < time) {
                    LOG.fine("dropped");
                    return false;
                }
                return true;
            });
        });
    }

    @Test
    void aValueIsFollowedThroughBuildersAndSetters() {
        assertDiffers("a captured long", plan -> {
            long time = TICKS.incrementAndGet();
            return words(plan).map(word -> {
                StringBuilder text = new StringBuilder();
                text.append(word).append(time);
                return text.toString();
            });
        });
        assertDiffers("a captured long", plan -> {
            long time = TICKS.incrementAndGet();
            return words(plan).map(word -> new Log(word, time));
        });
        assertDiffers("the field Bean.time", plan -> {
            Bean template = new Bean();
            template.setTime(TICKS.incrementAndGet());
            return words(plan).map(word -> {
                Bean row = new Bean();
                row.setTime(template.time);
                return row;
            });
        });
    }

    @Test
    void whatIsOnlyLoggedOrNeverReadMayDiffer() throws Exception {
        assertPasses(plan -> words(plan).map(new Reporting()));
        assertPasses(plan -> {
            Instant start = Instant.ofEpochSecond(TICKS.incrementAndGet());
            Stamp run = new Stamp("a", TICKS.incrementAndGet());
            return words(plan).map(word -> {
                LOG.fine(() -> start + String.format(" of %s", run.time()));
                return run.name();
            });
        });
        assertPasses(plan -> {
            List<Rule> rules = List.of(new Rule("a"));
            return words(plan).filter(word -> rules.get(0).word.equals(word));
        });
    }

    @Test
    void aCalendarThatTheStepSetsMayBeginAtAnyTime() throws Exception {
        assertPasses(plan -> {
            Calendar scratch = calendar(TICKS.incrementAndGet());
            return words(plan).filter(word -> {
                scratch.setTimeInMillis(word.length());
                return scratch.get(Calendar.MILLISECOND) == 1;
            });
        });
        assertPasses(plan -> {
            Calendar pattern = calendar(TICKS.incrementAndGet());
            return words(plan).filter(word -> {
                Calendar own = (Calendar) pattern.clone();
                own.setTimeInMillis(word.length());
                return own.get(Calendar.MILLISECOND) == 1;
            });
        });
    }

    @Test
    void aCalendarDiffersIfTheStepSetsAnotherOneOrOnlyItsDay() {
        assertDiffers("a captured Calendar", plan -> {
            Calendar cutoff = calendar(TICKS.incrementAndGet());
            return words(plan).filter(word -> {
                Calendar own = calendar(0);
                own.setTimeInMillis(word.length());
                return own.after(cutoff);
            });
        });
        assertDiffers("a captured Calendar", plan -> {
            Calendar day = calendar(TICKS.incrementAndGet());
            return words(plan).map(word -> {
                day.set(2024, Calendar.MAY, word.length());
                return day.getTimeInMillis();
            });
        });
    }

    @Test
    void aPartOfALibrarysValueShowsIt() {
        assertDiffers("a captured MediaType", plan -> {
            MediaType type = MediaType.create("batch", "at" + TICKS.incrementAndGet());
            return words(plan).map(word -> type.hashCode());
        });
    }

    @Test
    void whatBelongsToOneProcessMayDiffer() throws Exception {
        for (String directory : List.of("java.io.tmpdir", "user.dir")) {
            assertPasses(plan -> {
                Path scratch = Path.of(System.getProperty(directory), "scratch-" + TICKS.incrementAndGet());
                return words(plan).filter(word -> !scratch.endsWith(word));
            });
        }
        assertPasses(plan -> {
            URI printed = URI.create("urn:" + new Object());
            return words(plan).filter(word -> !word.equals(printed.getScheme()));
        });
    }

    @Test
    void anOrderCountsOnlyIfElementsAreTakenByPosition() throws Exception {
        for (int size : List.of(1_000, 50_000)) {
            assertPasses(plan -> {
                List<String> list = inAnotherOrder(size);
                Set<String> set = new LinkedHashSet<>(list);
                return words(plan).filter(word -> list.contains(word) && set.contains(word));
            });
            assertDiffers("the order of a captured List", plan -> {
                List<String> list = inAnotherOrder(size);
                return words(plan).map(word -> list.get(word.length()));
            });
        }
    }

    @Test
    void aLargeTableIsSampled() {
        assertDiffers("the field Stamp.time", plan -> {
            long time = TICKS.incrementAndGet();
            return plan.createDataset(
                    IntStream.range(0, 10_000)
                            .mapToObj(n -> new Stamp("at " + n, time))
                            .toList(),
                    Stamp.class);
        });
        assertDiffers("a captured Map", plan -> {
            Random random = new Random(TICKS.incrementAndGet());
            Map<String, Integer> table = new HashMap<>();
            IntStream.range(0, 50_000).forEach(n -> table.put("word " + n, random.nextInt()));
            return words(plan).map(word -> table.getOrDefault(word, 0));
        });
    }

    @Test
    void anObjectThatDefinitionsShareMayChangeAndHoldItself() throws Exception {
        List<Object> seen = new ArrayList<>();
        seen.add(seen);
        assertPasses(plan -> words(plan).filter(seen::add).distinct());
        assertEquals(2, seen.size());
    }
}
