package io.rondo.engine.executed.connector;

import io.rondo.base.error.Finding;
import io.rondo.base.integration.Integrations;
import io.rondo.base.lifecycle.BoundedWait;
import io.rondo.base.log.Warnings;
import io.rondo.base.text.Json;
import io.rondo.base.text.ShellWords;
import io.rondo.base.text.SpellingSuggestion;
import io.rondo.base.time.Backoff;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

/** The engine's timeout, pauses, log and JSON, for integrations that are built without the daemons' libraries. */
public final class Connectors {
    private static final Backoff PAUSES =
            Backoff.doubling(Duration.ofMillis(20), Duration.ofSeconds(2)).withJitter(0.5);

    private Connectors() {}

    /** Waits for another system under the caller's own time limit, so that the task does not count as hung. */
    public static <T> T waiting(Callable<T> call) throws Exception {
        BoundedWait wait = new BoundedWait();
        try (wait) {
            return call.call();
        }
    }

    /** Waits after this many failures in a row: for up to 20 ms at first, and for up to two seconds from the eighth on. */
    public static void pause(int failures) throws InterruptedException {
        BoundedWait wait = new BoundedWait();
        try (wait) {
            Thread.sleep(PAUSES.millis(failures));
        }
    }

    /** As {@link ShellWords#quoted}. */
    public static String shellWord(String word) {
        return ShellWords.quoted(word);
    }

    /** A loader that also finds the installed integrations. */
    public static ClassLoader withIntegrations(ClassLoader loader) {
        return Integrations.installed().extend(loader);
    }

    /** As {@link Json#quoteForUtf8}. */
    public static String jsonString(String text) {
        return Json.quoteForUtf8(text);
    }

    /** Whether so many changes of a character, or fewer, make one word of the other. */
    public static boolean isNear(String word, String other, int changes) {
        return SpellingSuggestion.nearest(word, List.of(other), changes).isPresent();
    }

    /** As {@link Warnings#refuse}, with the code of a {@link Finding}. */
    public static void refuse(String code, String message) {
        Warnings.refuse(Finding.withCode(code).orElseThrow(), message);
    }

    /** Tells the user of something that fails the job only under {@code --fail-on-warning}. */
    public static void warn(String message) {
        Warnings.give(message);
    }

    /** Tells the user of something that never fails a job. */
    public static void notice(String message) {
        Warnings.notice(message);
    }
}
