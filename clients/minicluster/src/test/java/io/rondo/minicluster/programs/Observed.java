package io.rondo.minicluster.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Dataset;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.base.error.Finding;
import io.rondo.base.log.LogLevel;
import io.rondo.base.log.ProcessLog;
import io.rondo.base.log.Warnings;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.function.Executable;

/** The lines that a program has written, and the warnings and notices that it has given. */
record Observed(List<String> lines, List<String> warnings, List<String> notices) {
    static Observed of(Program program, String... arguments) throws Exception {
        List<String> notices = new CopyOnWriteArrayList<>();
        ProcessLog.divert(event -> event.logger().equals(ProcessLog.NOTICES)
                && event.level() == LogLevel.INFO
                && notices.add(event.message()));
        Warnings.beginCommand();
        try {
            return new Observed(
                    LocalJobRunner.run(program, 2, arguments)
                            .text("main")
                            .lines()
                            .toList(),
                    Warnings.ofCommand(),
                    notices);
        } finally {
            Warnings.endCommand();
            ProcessLog.divert(event -> false);
        }
    }

    /** Runs steps on the numbers 3, 1 and 2. */
    static Observed ofSteps(Function<Dataset<Long, Integer>, Dataset<?, ?>> steps) throws Exception {
        return of((plan, args) ->
                steps.apply(plan.createDataset(List.of(3, 1, 2), Integer.class)).write(Text.values("out")));
    }

    void assertQuietly(String... expected) {
        assertEquals(new Observed(List.of(expected), List.of(), List.of()), this);
    }

    void assertNotices(String regex) {
        assertEquals(List.of(), warnings);
        assertEquals(
                1, notices.stream().filter(Pattern.compile(regex).asPredicate()).count(), notices::toString);
    }

    void assertWarns(String regex) {
        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(Pattern.compile(regex).matcher(warnings.get(0)).find(), warnings::toString);
    }

    static void assertFinding(Finding finding, String regex, Executable run) {
        String message = assertThrows(Exception.class, run).getMessage();
        assertTrue(message.contains("--accept " + finding.code()), message);
        assertTrue(Pattern.compile(regex).matcher(message).find(), message);
    }

    static void assertRefused(String part, Executable run) {
        String message = assertThrows(Exception.class, run).getMessage();
        assertTrue(message.contains(part), message);
    }
}
