package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class WrongActionTest {
    private static final String ACTIONS = "list | remove JOB | differences | " + QueueAction.USAGE;

    private static String message(String... words) {
        return WrongAction.of(List.of(words), ACTIONS).getMessage();
    }

    @Test
    void aKnownActionIsToldItsArguments() {
        assertEquals("Wrong number of arguments. Use: remove JOB.", message("remove"));
        assertEquals("list takes no arguments.", message("list", "failed"));
    }

    @Test
    void aMistypedOrShortenedActionGetsASuggestion() {
        assertEquals("Unknown action queues. Did you mean queue?", message("queues"));
        assertEquals("Unknown action diff. Did you mean differences?", message("diff"));
    }

    @Test
    void otherwiseAllActionsAreListed() {
        assertEquals("Name an action: " + ACTIONS + ".", message());
        assertEquals("Unknown action status. Use one of: " + ACTIONS + ".", message("status"));
    }
}
