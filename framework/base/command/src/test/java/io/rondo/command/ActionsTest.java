package io.rondo.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.command.Actions.Call;
import io.rondo.command.Command.UsageException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ActionsTest {
    private static final String SYNOPSIS = "list | remove JOB | differences | logs JOB [ATTEMPT]"
            + " | queue [set NAME [KEY=VALUE…] | load FILE] | replace cluster|zookeeper";

    private static final Actions<Integer> ACTIONS = new Actions<Integer>()
            .plus("list", "lists", 1)
            .plus("remove JOB", "removes", 2)
            .plus("differences", "compares", 3)
            .plus("logs JOB [ATTEMPT]", "prints", 4)
            .plus("queue", "lists queues", 5)
            .plus("queue set NAME [KEY=VALUE…]", "sets", 6)
            .plus("queue load FILE", "loads", 7)
            .plus("replace cluster", "replaces one", 8)
            .plus("replace zookeeper", "replaces another", 9);

    private static Call<Integer> parse(String... words) {
        return ACTIONS.parse(List.of(words));
    }

    private static String message(String... words) {
        return assertThrows(UsageException.class, () -> parse(words)).getMessage();
    }

    @Test
    void theLongestNameWinsAndTheRestAreArguments() {
        assertEquals(new Call<>(5, List.of()), parse("queue"));
        assertEquals(new Call<>(7, List.of("set")), parse("queue", "load", "set"));
        assertEquals(new Call<>(2, List.of("list")), parse("remove", "list"));
        assertEquals(new Call<>(9, List.of()), parse("replace", "zookeeper"));
    }

    @Test
    void argumentsMayBeOptionalOrRepeated() {
        assertEquals(new Call<>(4, List.of("j")), parse("logs", "j"));
        assertEquals(new Call<>(4, List.of("j", "a")), parse("logs", "j", "a"));
        assertEquals(new Call<>(6, List.of("q")), parse("queue", "set", "q"));
        assertEquals(new Call<>(6, List.of("q", "a=1", "b=2")), parse("queue", "set", "q", "a=1", "b=2"));
    }

    @Test
    void aKnownActionIsToldItsArguments() {
        assertEquals("Wrong number of arguments. Use: remove JOB.", message("remove"));
        assertEquals("Wrong number of arguments. Use: logs JOB [ATTEMPT].", message("logs", "j", "a", "b"));
        assertEquals("Wrong number of arguments. Use: queue set NAME [KEY=VALUE…].", message("queue", "set"));
        assertEquals("list takes no arguments.", message("list", "failed"));
    }

    @Test
    void aMistypedOrShortenedActionGetsASuggestion() {
        assertEquals("Unknown action queues. Did you mean queue?", message("queues"));
        assertEquals("Unknown action diff. Did you mean differences?", message("diff"));
        assertEquals("Unknown action queue laod. Did you mean queue load?", message("queue", "laod", "file"));
    }

    @Test
    void otherwiseAllActionsAreListed() {
        assertEquals("Name an action: " + SYNOPSIS + ".", message());
        assertEquals("Unknown action status. Use one of: " + SYNOPSIS + ".", message("status"));
        assertEquals("Name an action: replace cluster|zookeeper.", message("replace"));
        assertEquals("Unknown action replace all. Use one of: replace cluster|zookeeper.", message("replace", "all"));
    }

    @Test
    void theHelpHasALineForEachAction() {
        assertEquals(
                "  list        lists\n  remove JOB  removes",
                new Actions<Integer>()
                        .plus("list", "lists", 1)
                        .plus("remove JOB", "removes", 2)
                        .help());
    }
}
