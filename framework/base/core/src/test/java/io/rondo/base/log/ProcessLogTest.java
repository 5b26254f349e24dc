package io.rondo.base.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.config.Settings;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.time.SteppedClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.SubstituteLogger;

/** What a daemon's log contains, and what it does not. */
class ProcessLogTest {
    @TempDir
    Path directory;

    private final SteppedClock clock = new SteppedClock();
    private final List<String> lines = new ArrayList<>();
    private final LineWriter writer = new LineWriter(lines::add, clock);

    private static LogEvent event(LogLevel level, String pattern, Object argument) {
        return new LogEvent(level, "io.rondo.Test", pattern, pattern + argument, null);
    }

    @Test
    void neitherANameNorAnExceptionMakesASecondLine() {
        String name = "x\n2026 INFO forged\r" + (char) 0x1b + (char) 0x85 + (char) 0x2028;
        writer.write(
                new LogEvent(LogLevel.WARN, name, "", name.repeat(100_000), new IOException(name, new Error(name))));
        assertTrue(lines.get(0).matches("[ -~…]{100,10000}"), lines.get(0));
        assertTrue(lines.get(0).contains("caused by java.lang.Error: x\\n2026"));
    }

    @Test
    void theSameWarningTwiceASecondForADayIsCountedInAFewLines() {
        for (int i = 0; i < 2 * 86_400; i++) {
            writer.write(event(LogLevel.WARN, "it fails", ""));
            clock.advance(Duration.ofMillis(500));
        }
        assertTrue(lines.size() < 300);
        assertTrue(lines.get(lines.size() - 1).endsWith("it fails (599 such lines were left out)"));
    }

    @Test
    void aFloodOfOneKindOfWarningHidesNeitherOthersNorJobs() {
        for (int i = 0; i < 2_000; i++) {
            writer.write(event(LogLevel.WARN, "refused ", i));
            writer.write(event(LogLevel.INFO, "job ", i));
        }
        writer.write(event(LogLevel.WARN, "disk ", 1));
        assertEquals(200 + 2_000 + 1, lines.size());
    }

    @Test
    void anOutageOfADayHasABeginningHourlyRemindersAndAnEnd() throws Exception {
        Queue<SubstituteLoggingEvent> events = new ArrayDeque<>();
        Outage outage = new Outage(new SubstituteLogger("", events, false), "It", Duration.ofSeconds(2), clock);
        try (Closer daemon = new Closer()) {
            daemon.add(ProcessLog.openForDaemon("test", "info", Optional.of(directory)));
            outage.failed("for a moment");
            outage.succeeded();
            for (int i = 0; i < 86_400; i++) {
                outage.failed("try " + i);
                clock.advance(Duration.ofSeconds(1));
            }
            outage.succeeded();
        }
        events.forEach(
                event -> lines.add(MessageFormatter.basicArrayFormat(event.getMessage(), event.getArgumentArray())));
        assertEquals("It is unavailable: try 2", lines.get(0));
        assertEquals(List.of("It is available again after 86400 s"), lines.subList(30, lines.size()));
    }

    @Test
    void librariesWriteToTheSameFileAtTheLevelsOfTheSetting() throws Exception {
        try (Closer daemon = new Closer()) {
            daemon.add(ProcessLog.openForDaemon("test", "error, io.grpc.some=DEBUG", Optional.of(directory)));
            Logger.getLogger("io.grpc.some.Class").fine("wanted");
            Logger.getLogger("io.grpc.someother").warning("unwanted");
            assertFalse(new ProcessLog.Threshold("io.rondo.Any").admits(LogLevel.WARN));
        }
        assertTrue(
                Files.readString(directory.resolve("test-0.0.log")).matches("\\S+ DEBUG io.grpc.some.Class: wanted\n"));
    }

    @Test
    void aBadLevelAndAnUnusableDirectoryAreRefused() throws IOException {
        assertThrows(RondoException.class, () -> Settings.of(Map.of("rondo.log-level", "loud")));
        Optional<Path> file = Optional.of(Files.createFile(directory.resolve("file")));
        assertEquals(
                "no-log",
                assertThrows(RondoException.class, () -> ProcessLog.openForDaemon("test", "info", file))
                        .code());
    }

    @Test
    void theOldestOfTenFilesIsDropped() throws IOException {
        try (RotatedFiles files = new RotatedFiles(directory, "test", "log", 1_000)) {
            IntStream.range(0, 3_000).forEach(i -> files.write("line " + i));
        }
        assertEquals(10, directory.toFile().list().length);
        assertTrue(Files.readString(directory.resolve("test-0.0.log")).endsWith("line 2999\n"));
    }

    @Test
    void theLibrariesOfFormatsDoNotWarnOfWhatTheyHandle() {
        assertEquals(LogLevel.ERROR, LogLevels.DEFAULTS.of("org.apache.parquet.CorruptStatistics"));
        assertEquals(LogLevel.ERROR, LogLevels.DEFAULTS.of("org.apache.avro.LogicalTypes"));
    }
}
