package io.rondo.base.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HandlersTest {
    sealed interface Message {
        record Ask(int number) implements Message {}

        record Change(int number) implements Message {}
    }

    @Test
    void aMessageIsHandledByItsTypeAfterTheChecksBeforeIt() {
        List<Message> checked = new ArrayList<>();
        Handlers<Message, Long> handlers = Handlers.<Message, Long>of(Message.class)
                .on(Message.Ask.class, (ask, now) -> ask.number() + now)
                .requiring(checked::add)
                .on(Message.Change.class, (change, now) -> change.number() * now)
                .build();
        assertEquals(13, handlers.handle(new Message.Ask(3), 10));
        assertEquals(List.of(), checked);
        assertEquals(30, handlers.handle(new Message.Change(3), 10));
        assertEquals(List.of(new Message.Change(3)), checked);
    }

    @Test
    void aTypeWithoutAHandlerOrWithTwoIsRefused() {
        Handlers.Builder<Message, Long> some =
                Handlers.<Message, Long>of(Message.class).on(Message.Ask.class, (ask, now) -> now);
        IllegalStateException refused = assertThrows(IllegalStateException.class, some::build);
        assertTrue(refused.getMessage().contains("Change"), refused.getMessage());
        assertThrows(IllegalStateException.class, () -> some.on(Message.Ask.class, (ask, now) -> now));
    }
}
