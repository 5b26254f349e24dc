package io.rondo.worker.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.text.Excerpt;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.LogProtocol.LogBatch;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What reaches the master of what attempts print. */
@Timeout(60)
class LogShipperTest {
    private final BlockingQueue<LogBatch> sent = new LinkedBlockingQueue<>();

    private static AttemptLog print(LogShipper shipper, String job, String text, int times) {
        AttemptLog log = shipper.open(new AttemptId(job, 0, 0, 0));
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        for (int i = 0; i < times; i++) {
            log.add(bytes, 0, bytes.length);
        }
        return log;
    }

    private String text() {
        return sent.stream()
                .flatMap(batch -> batch.pieces().stream())
                .map(piece -> new String(piece.bytes(), StandardCharsets.UTF_8))
                .collect(Collectors.joining());
    }

    @Test
    void aSilentAttemptSendsNothingAndWaitsForNothing() {
        try (LogShipper shipper = new LogShipper(sent::add, 1 << 20, Duration.ofMinutes(1))) {
            assertTrue(print(shipper, "j1-1", "", 1).end(false, () -> {}).isDone());
            assertTrue(sent.isEmpty());
        }
    }

    @Test
    void ofFiveGigabytesTheBeginningAndTheEndAreSent() {
        String some = "123456789\n".repeat(500_000);
        try (LogShipper shipper = new LogShipper(sent::add, 32 << 20, Duration.ofMinutes(1))) {
            print(shipper, "j1-1", some, 1_000).end(false, () -> {}).join();
        }
        long left = 5_000_000_000L - AttemptLog.HEAD_BYTES - AttemptLog.TAIL_BYTES;
        assertTrue(text().startsWith(some.substring(0, AttemptLog.HEAD_BYTES) + "\n[rondo: "));
        assertTrue(text().endsWith(left + " bytes are left out]\n" + Excerpt.end(some, AttemptLog.TAIL_BYTES)));
    }

    @Test
    void aBatchThatFailsIsRepeatedAsItWasWhileOtherJobsGoOn() throws InterruptedException {
        BlockingQueue<LogBatch> failed = new LinkedBlockingQueue<>();
        Consumer<LogBatch> master = batch -> {
            if (batch.job().equals("j1-1")) {
                failed.add(batch);
                throw RondoException.retryable("any", "Not now.");
            }
            sent.add(batch);
        };
        try (LogShipper shipper = new LogShipper(master, 1 << 20, Duration.ofMillis(1))) {
            print(shipper, "j1-1", "one", 1).end(false, () -> {}).join();
            print(shipper, "j1-2", "two", 1).end(false, () -> {});
            assertEquals("j1-2", sent.take().job());
            assertEquals(failed.take(), failed.take());
            assertTrue(
                    print(shipper, "j1-1", "three", 1).end(false, () -> {}).isDone(), "no attempt waits for its log");
        }
    }

    @Test
    void whatWaitsForAHangingMasterIsBounded() throws InterruptedException {
        CompletableFuture<Void> back = new CompletableFuture<>();
        try (LogShipper shipper =
                new LogShipper(batch -> back.thenRun(() -> sent.add(batch)).join(), 1 << 20, Duration.ofMinutes(1))) {
            List<CompletableFuture<Void>> ends = Stream.generate(
                            () -> print(shipper, "j1-1", "x".repeat(100_000), 1).end(false, () -> {}))
                    .limit(200)
                    .toList();
            back.complete(null);
            ends.forEach(CompletableFuture::join);
        }
        assertTrue(text().length() < 2 << 20);
        assertTrue(text().contains("logs come faster than they can be stored"));
    }

    @Test
    void aJobThatFloodsLeavesRoomForTheLogOfAnother() {
        CompletableFuture<Void> back = new CompletableFuture<>();
        try (LogShipper shipper =
                new LogShipper(batch -> back.thenRun(() -> sent.add(batch)).join(), 1 << 20, Duration.ofMinutes(1))) {
            for (int i = 0; i < 50; i++) {
                print(shipper, "j1-1", "x".repeat(100_000), 1).end(false, () -> {});
            }
            CompletableFuture<Void> end = print(shipper, "j1-2", "the cause", 1).end(true, () -> {});
            back.complete(null);
            end.join();
        }
        assertTrue(text().contains("the cause"));
    }

    @Test
    @Tag("full")
    void aLogThatAloneCannotBeStoredIsGivenUp() throws InterruptedException {
        Consumer<LogBatch> master = batch -> {
            if (batch.job().equals("j1-1")) {
                throw new RondoException(ErrorKind.RESOURCE, "logs-not-stored", "A chunk is lost.", null);
            }
            sent.add(batch);
        };
        try (LogShipper shipper = new LogShipper(master, 1 << 20, Duration.ofHours(1))) {
            CompletableFuture<Void> damaged = print(shipper, "j1-1", "one", 1).end(false, () -> {});
            for (int others = 0; !damaged.isDone(); others++) {
                assertTrue(others < 10);
                print(shipper, "j1-2", "two", 1).end(false, () -> {});
                assertEquals("j1-2", sent.take().job());
            }
        }
    }
}
