package io.rondo.engine.executed.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Function2;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import java.nio.file.Path;
import java.text.SimpleDateFormat;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A step that only searches a static table still runs the table's comparator, wherever the program has made that comparator. */
class StaticTablesTest {
    @TempDir
    Path directory;

    @SuppressWarnings("DateFormatConstant") // as a careless program has it
    static final class Hours {
        static final SimpleDateFormat FORMAT = new SimpleDateFormat("HH", Locale.ROOT);
        static final TreeSet<Long> OPEN = newSet();

        @SuppressWarnings("NonApiType")
        static TreeSet<Long> newSet() {
            return new TreeSet<>(Comparator.comparing((Long time) -> FORMAT.format(time)));
        }
    }

    static final class Tables {
        static final TreeSet<Long> NATURAL = new TreeSet<>();
        static final Map<String, TreeSet<Long>> BY_NAME = new HashMap<>();
        static TreeSet<Long> assigned;
    }

    private ThreadedRun run(Function2<Long, Void, Boolean> search) throws Exception {
        String out = directory.resolve("out").toString();
        Program program =
                (plan, args) -> plan.read(Range.of(20, 1)).mapWithKey(search).write(Text.values(out));
        return ThreadedRun.of(() -> program, List.of(), Map.of());
    }

    private static void assertOneThread(String field, ThreadedRun run) {
        assertEquals(0, run.lentThreads());
        assertTrue(run.reasons().toString().contains(field), run.reasons()::toString);
    }

    @Test
    void aTableThatOtherCodeHasAssignedKeepsItsStepOnOneThread() throws Exception {
        Tables.assigned = Hours.newSet();
        assertOneThread("Tables.assigned", run((time, none) -> Tables.assigned.contains(time)));
    }

    @Test
    void aTableWithinATableKeepsItsStepOnOneThread() throws Exception {
        Tables.BY_NAME.put("open", Hours.newSet());
        assertOneThread(
                "Tables.BY_NAME", run((time, none) -> Tables.BY_NAME.get("open").contains(time)));
    }

    @Test
    void theKeyFunctionOfAComposedComparatorIsCodeOfTheStep() throws Exception {
        assertOneThread("Hours.", run((time, none) -> Hours.OPEN.contains(time)));
    }

    @Test
    void aFinalTableOfValuesCostsNoThreads() throws Exception {
        ThreadedRun run = run((time, none) -> Tables.NATURAL.contains(time));
        assertEquals(List.of(), run.reasons());
        assertTrue(run.lentThreads() > 0);
    }
}
