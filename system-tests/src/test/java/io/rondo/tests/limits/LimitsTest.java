package io.rondo.tests.limits;

import io.rondo.tests.processes.ChildJvm;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the {@link LimitTrials}. {@code -Drondo.limits=PATTERN} chooses them by name; those that take minutes begin with
 * "slow", and run only if they are chosen.
 */
@Tag("full")
class LimitsTest {
    @Test
    void eachLimitAllowsWhatIsJustBelowAndRefusesWhatIsFarAbove(@TempDir Path directory) throws Exception {
        SmallJvm.run(
                directory, Duration.ofHours(1), LimitTrials.class, System.getProperty("rondo.limits", "(?!slow).*"));
    }

    /** The collector may shrink eden until no copy of the string fits there. Of the usual 192 MiB, eight must be spare. */
    @Test
    void aLongJsonStringFitsTheOldGeneration(@TempDir Path directory) throws Exception {
        List<String> command = ChildJvm.command(
                "-XX:+UseParallelGC",
                "-Xmx208m",
                "-Xmn24m",
                "-XX:+ExitOnOutOfMemoryError",
                "-Djava.io.tmpdir=" + directory,
                LimitTrials.class.getName(),
                "json value");
        SmallJvm.run(directory, Duration.ofMinutes(5), command);
    }
}
