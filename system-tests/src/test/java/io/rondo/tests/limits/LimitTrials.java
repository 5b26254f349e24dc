package io.rondo.tests.limits;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.rondo.client.Rondo;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.function.Executable;

/** Tries the limits of docs/reference/limits.md just below and far above, in a {@link SmallJvm}. The argument chooses trials. */
final class LimitTrials {
    private LimitTrials() {}

    public static void main(String[] args) {
        System.setOut(new PrintStream(OutputStream.nullOutputStream())); // tasks print gigabytes
        try (Rondo rondo = Rondo.embedded(Map.of("rondo.slots", "2"))) {
            TrialJobs jobs = new TrialJobs(rondo);
            Map<String, Executable> trials = new TreeMap<>();
            new InputTrials(jobs).addTo(trials);
            new JobTrials(jobs).addTo(trials);
            StoreTrials.addTo(trials);
            LogTrials.addTo(trials);
            assertAll(trials.keySet().stream()
                    .filter(name -> name.matches(args[0]))
                    .map(name -> () -> attempt(name, trials.get(name))));
        }
    }

    private static void attempt(String name, Executable trial) {
        System.err.println("== " + name);
        assertTimeoutPreemptively(Duration.ofMinutes(name.startsWith("slow") ? 20 : 3), trial, name);
    }
}
