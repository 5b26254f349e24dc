package io.rondo.base.log;

import io.rondo.base.text.Excerpt;
import io.rondo.base.time.Clock;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** Writes a line for each event, but holds repeats back, so that neither an outage nor a stranger fills a disk. */
final class LineWriter {
    private static final int KEY_CHARS = 300;

    private final Consumer<String> lines;
    private final RepeatLimit sameText;
    private final RepeatLimit sameKind;

    LineWriter(Consumer<String> lines, Clock clock) {
        this.lines = lines;
        this.sameText = new RepeatLimit(10, Duration.ofMinutes(5), clock);
        this.sameKind = new RepeatLimit(200, Duration.ofSeconds(10), clock);
    }

    void write(LogEvent event) {
        OptionalLong texts = pass(sameText, LogLevel.INFO, event, event.message());
        if (texts.isPresent()) {
            // Each job has its lines, however many there are, so only warnings are limited by their kind.
            pass(sameKind, LogLevel.WARN, event, event.pattern())
                    .ifPresent(kinds -> lines.accept(event.line(OffsetDateTime.now(ZoneId.systemDefault()))
                            + RepeatLimit.note(texts.getAsLong() + kinds)));
        }
    }

    private static OptionalLong pass(RepeatLimit limit, LogLevel from, LogEvent event, String key) {
        return event.level().compareTo(from) < 0
                ? OptionalLong.of(0)
                : limit.pass(Excerpt.beginning(event.logger() + key, KEY_CHARS));
    }
}
