package io.rondo.minicluster.programs;

import static io.rondo.minicluster.programs.Observed.assertRefused;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.api.local.LocalJobRunner;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.List;
import java.util.Set;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Named parameters and the start time are the same in all tasks, and the clock is not. */
class ParametersTest {
    private static final Program REPORT = (plan, args) -> write(
            plan,
            args.named("day", LocalDate.class),
            args.named("top", int.class, 10),
            args.named("dry", Boolean.class, false),
            args.named("on", DayOfWeek.class, null),
            args.positional().get(0));

    static final class ReadsClockForEachRecord implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.createDataset(List.of(Instant.EPOCH), Instant.class)
                    .map(time -> time.isBefore(Instant.now()))
                    .write(Text.values("out"));
        }
    }

    static final class LogsClock implements Program {
        private static final Logger LOG = Logger.getLogger("clock");
        private final long created = System.nanoTime();

        @Override
        public void define(Plan plan, Args args) {
            Instant start = Instant.now();
            log(String.format("Defined at %s", start));
            plan.createDataset(List.of(1), Integer.class)
                    .map(n -> {
                        LOG.fine(() -> start + ": " + (System.nanoTime() - created));
                        return n;
                    })
                    .write(Text.values("out"));
        }

        private static void log(String line) {
            LOG.fine(line);
        }
    }

    static final class StampsRows implements Program {
        record Row(int id, Instant loaded) {}

        @Override
        public void define(Plan plan, Args args) {
            Instant loaded = Instant.now();
            LogsClock.LOG.fine("Loaded at " + loaded);
            plan.createDataset(List.of(1), Integer.class)
                    .map(n -> new Row(n, loaded))
                    .write(Text.values("out"));
        }
    }

    static final class StampsFromField implements Program {
        private final long created = System.nanoTime();

        @Override
        public void define(Plan plan, Args args) {
            plan.createDataset(List.of(1), Integer.class)
                    .map(n -> n + " " + created)
                    .write(Text.values("out"));
        }
    }

    static final class ReplacesClock implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Calendar epoch = Calendar.getInstance();
            epoch.setTimeInMillis(0);
            write(plan, epoch.getTimeInMillis(), args.size() > 0 ? args.get(0) : LocalDate.now(ZoneOffset.UTC));
        }
    }

    private static void write(Plan plan, Object... values) {
        plan.createDataset(List.of(Arrays.toString(values)), String.class).write(Text.values("out"));
    }

    @Test
    void parametersHaveTypesAndDefaultsAndStandAnywhere() throws Exception {
        Observed.of(REPORT, "in", "--day=2026-01-31").assertQuietly("[2026-01-31, 10, false, null, in]");
        Observed.of(REPORT, "--dry", "--top=-3", "in", "--on=monday", "--day=2026-01-31")
                .assertQuietly("[2026-01-31, -3, true, MONDAY, in]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "in; --day is missing. Usage: --day=DATE",
                "in --day=31.1.; --day must be a date such as 2026-01-31, not \"31.1.\"",
                "in --day 2026-01-31; --day needs an equals sign",
                "in --day=2026-01-31 --day=2026-01-30; more than once",
                "in --day=2026-01-31 --top=; Usage: --day=DATE [--top=N]",
                "in --day=2026-01-31 --dry=yes; one of true, false",
                "in --day=2026-01-31 --tpo=1; --tpo=1. After its other arguments, it takes --day=DATE [--top=N]"
            })
    void aBadParameterIsRefusedWithTheUsage(String words, String message) {
        assertRefused(message, () -> Observed.of(REPORT, words.split(" ", -1)));
    }

    @Test
    void theClientAndAllTasksHaveOneStartTime() throws Exception {
        List<Instant> times = new ArrayList<>();
        Observed run = Observed.of((plan, args) -> {
            Instant start = plan.startTime();
            times.add(start);
            while (Instant.now().toEpochMilli() == start.toEpochMilli()) {
                Thread.onSpinWait();
            }
            write(plan, start);
        });
        assertTrue(times.size() > 1);
        run.assertQuietly(Set.copyOf(times).toString());
    }

    @Test
    void aStepCannotBeTheFirstToAskForTheStartTime() {
        assertRefused(
                "Call it in define",
                () -> LocalJobRunner.collect(
                        plan -> plan.createDataset(List.of(1), Integer.class).map(n -> plan.startTime())));
    }

    @Test
    void aDefineThatStampsRowsByTheClockIsRefused() {
        assertRefused("a captured Instant, which is not the same", () -> Observed.of(new StampsRows()));
        assertRefused(
                "the field StampsFromField.created, which is not the same",
                () -> Observed.of((plan, args) -> new StampsFromField().define(plan, args)));
    }

    @Test
    void aTimeThatIsOnlyLoggedOrIsAlikeInAllTasksIsNotNamed() throws Exception {
        Observed.of(new ReadsClockForEachRecord()).assertQuietly("true");
        Observed.of((plan, args) -> new LogsClock().define(plan, args)).assertQuietly("1");
        Observed.of(new ReplacesClock(), "2026-01-31").assertQuietly("[0, 2026-01-31]");
    }
}
