package io.rondo.tests.limits;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.client.JobFailed;
import io.rondo.client.Rondo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.function.Executable;

/** Runs the {@link TrialProgram}, and checks what comes of it. */
final class TrialJobs {
    private final Rondo rondo;
    private int outputs;

    TrialJobs(Rondo rondo) {
        this.rondo = rondo;
    }

    Rondo rondo() {
        return rondo;
    }

    /** Returns the output. */
    Path run(String trial, Object given) throws Exception {
        String output = "out-" + outputs++;
        rondo.job(TrialProgram.class, output, trial, given.toString()).submit().await();
        return Path.of(output);
    }

    static String result(Path output) throws IOException {
        StringBuilder text = new StringBuilder();
        try (var parts = Files.newDirectoryStream(output, "part-*")) {
            for (Path part : parts) {
                text.append(Files.readString(part));
            }
        }
        return text.toString();
    }

    /** @param code empty for any */
    static String refused(Executable job, String code, String... words) {
        JobFailed refusal = assertThrows(JobFailed.class, job);
        String message = refusal.getMessage();
        System.err.println(refusal.code() + ": " + message.substring(0, Math.min(500, message.length())));
        assertTrue(code.isEmpty() || code.equals(refusal.code()), refusal.code());
        for (String word : words) {
            assertTrue(message.contains(word), word);
        }
        assertFalse(message.contains("out of memory"));
        return message;
    }

    static void refusedAtOnce(Executable job, String code, String... words) {
        assertTrue(refused(job, code, words).matches("(?s).*map\\d*-00000-0\\b.*"), "the first attempt");
    }
}
