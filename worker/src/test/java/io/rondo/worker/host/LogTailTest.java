package io.rondo.worker.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.testing.Conditions;
import java.io.ByteArrayInputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The last lines of a process are available after its end. */
@Timeout(30)
class LogTailTest {
    @Test
    void theLastLinesAreWaitedFor() throws Exception {
        LogTail log = new LogTail(new ByteArrayInputStream("first\nlast words".getBytes(StandardCharsets.UTF_8)));
        FutureTask<String> tail = new FutureTask<>(() -> log.tail(Duration.ofMinutes(1)));
        Thread asking = new Thread(tail);
        asking.start();
        Conditions.until(
                "the caller waits",
                () -> asking.getState() != Thread.State.NEW && asking.getState() != Thread.State.RUNNABLE);
        log.run();
        assertEquals("first\nlast words", tail.get());
    }

    @Test
    void theWaitForAStreamThatStaysOpenIsLimited() throws Exception {
        try (PipedOutputStream held = new PipedOutputStream();
                PipedInputStream in = new PipedInputStream(held)) {
            assertEquals("", new LogTail(in).tail(Duration.ofMillis(1)));
        }
    }
}
