package io.rondo.engine.planned.runs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.engine.planned.runs.Evidence.Commit;
import io.rondo.engine.planned.runs.Evidence.DeadRun;
import io.rondo.engine.planned.runs.Evidence.Fate;
import io.rondo.engine.planned.runs.Evidence.Position;
import io.rondo.engine.planned.runs.Evidence.Reuse;
import io.rondo.engine.planned.runs.Evidence.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadDecisionTest {
    /**
     * A load with targets has the id x. Commas part its targets t1 and t2, and plus signs the commits of one. A commit is a
     * digest of the input, or ? for none, and perhaps a fate. An exclamation mark stands for a warning.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # targets              | input | reuse | position | dead run              | verdict         | reason
                                   |       | WARN  |          |                       | RUN             |
            none                   | a     | FAIL  |          |                       | RUN             |
            held                   | a     | LOAD  |          |                       | output-reserved | is writing
            a, held                | a     | WARN  |          |                       | output-reserved | is writing
            # True retries, and those that nothing tells from one
            a, a                   | a     | WARN  |          |                       | DONE            | id x has committed already
            a                      | a     | FAIL  |          |                       | DONE            | already
            a                      | a     | LOAD  |          |                       | DONE            | already
            ?                      | b     | LOAD  |          |                       | DONE            | already
            a                      |       | FAIL  |          |                       | DONE            | already
            a                      | a1    | FAIL  |          |                       | DONE            | already
            a1                     | a     | LOAD  |          |                       | DONE            | already
            a + b                  | a     | LOAD  |          |                       | DONE            | already
            a REPLACED + a         | a     | LOAD  |          |                       | DONE            | already
            ? EMPTIED              |       | FAIL  | news     |                       | DONE            | already
            # An id that is used again
            a                      | b     | WARN  |          |                       | DONE!           | id x has committed other input files to t1
            a                      | b     | FAIL  |          |                       | run-id-reused   | --reused-id load
            a                      | b     | WARN  |          |                       | DONE!           | delete them first
            a1                     | a2    | FAIL  |          |                       | run-id-reused   | other input files
            a1                     | b     | FAIL  |          |                       | run-id-reused   | other input files
            a                      | b     | LOAD  |          |                       | RUN             | runs again
            a EMPTIED              | a     | WARN  |          |                       | DONE!           | t1 has been emptied since the run with the id x
            a REPLACED             |       | WARN  |          |                       | DONE!           | replaced
            a ROLLED_BACK          | a     | FAIL  |          |                       | run-id-reused   | rolled back
            a EMPTIED + b          | a     | LOAD  |          |                       | RUN             | emptied
            ? REMOVED              |       | WARN  | news     |                       | DONE!           | removed
            vab                    | vxb   | FAIL  |          |                       | DONE            | already
            vab                    | vbx   | FAIL  |          |                       | run-id-reused   | other input files
            ?                      | new   | FAIL  | news     |                       | run-id-reused   | other input files
            ?                      | add   | FAIL  | news     |                       | RUN             | new since
            # Targets that differ
            a, none                | a     | WARN  |          |                       | output-exists   | to t1, but not to t2
            a, none                | a     | LOAD  |          |                       | output-exists   | to t1, but not to t2
            a, none                | b     | WARN  |          |                       | output-exists   | to t1, but not to t2
            a REMOVED, none        | a     | LOAD  |          |                       | RUN             | removed
            a, a EMPTIED           | a     | WARN  |          |                       | DONE!           | write that one alone
            a, a EMPTIED           | a     | LOAD  |          |                       | run-id-reused   | t2 has been emptied
            # Positions
                                   |       | WARN  | news     | work target rows      | RUN             |
                                   |       | WARN  | due      |                       | RUN             |
                                   |       | WARN  | idle     |                       | DONE            | Nothing is new
            none                   |       | WARN  | idle     |                       | DONE            | Nothing is new
            # Dead runs
            none                   | a     | WARN  |          | work target rows      | RUN             |
                                   |       | WARN  |          | work target rows      | DONE            | the recovered run
                                   |       | WARN  |          | work repeatable       | RUN             |
                                   |       | WARN  |          | target                | RUN!            | twice
                                   |       | WARN  |          | target rows           | output-exists   | run rondo recover.
                                   |       | WARN  |          | rows                  | RUN             |
            """)
    void whetherALoadHasRun(
            String targets, String input, Reuse reuse, String position, String dead, String expected, String reason) {
        LoadDecision verdict = LoadDecision.of(new Evidence(
                targets == null ? "" : "x",
                input == null ? "" : input,
                reuse,
                targets == null ? List.of() : targets(targets),
                Optional.ofNullable(position)
                        .map(word -> new Position(word.equals("news"), word.equals("due"), "Nothing is new.")),
                Evidence.Files.NONE,
                dead != null && dead.contains("repeatable"),
                Stream.ofNullable(dead)
                        .map(run -> new DeadRun(
                                run.contains("work"), run.contains("target"), run.contains("rows"), "rondo recover"))
                        .toList()));
        assertEquals(expected, outcome(verdict));
        assertTrue(
                reason == null ? verdict.reason().isEmpty() : verdict.reason().contains(reason), verdict.reason());
    }

    @Test
    void filesDecideForALoadWithoutAnId() {
        Evidence.Files retry = new Evidence.Files(List.of(), true);
        Evidence.Files known = new Evidence.Files(
                List.of(new Evidence.KnownFile("a.csv", "orders", Evidence.Likeness.SAME, "")), false);
        assertEquals("DONE", outcome(LoadDecision.of(Evidence.of("", false).withFiles(retry))));
        assertEquals(
                "loaded-before", outcome(LoadDecision.of(Evidence.of("", false).withFiles(known))));
        assertEquals(
                "loaded-before", outcome(LoadDecision.of(Evidence.of("", true).withFiles(known))));
        assertEquals("RUN", outcome(LoadDecision.of(Evidence.of("x", false).withFiles(known))));
    }

    private static String outcome(LoadDecision verdict) {
        try {
            return (verdict.isDoneOrThrow() ? "DONE" : "RUN") + (verdict.doubtful() ? "!" : "");
        } catch (RondoException e) {
            return e.code();
        }
    }

    private static List<Target> targets(String text) {
        List<Target> targets = new ArrayList<>();
        for (String target : text.split(", ", -1)) {
            targets.add(new Target(
                    "t" + (targets.size() + 1),
                    Optional.of("Another run is writing.").filter(any -> target.equals("held")),
                    Stream.of(target.split(" \\+ ", -1))
                            .filter(commit -> !commit.matches("held|none"))
                            .map(commit -> new Commit(
                                    commit.replaceAll("\\?| .*", ""),
                                    commit.contains(" ") ? Fate.valueOf(commit.replaceAll(".* ", "")) : Fate.INTACT))
                            .toList()));
        }
        return targets;
    }
}
