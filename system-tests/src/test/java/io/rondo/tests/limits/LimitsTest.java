package io.rondo.tests.limits;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the {@link LimitTrials}. {@code -Drondo.limits=PATTERN} chooses them by name; those that take minutes begin with
 * "slow", and run only if they are chosen.
 */
@Tag("process")
class LimitsTest {
    @Test
    void eachLimitAllowsWhatIsJustBelowAndRefusesWhatIsFarAbove(@TempDir Path directory) throws Exception {
        SmallJvm.run(
                directory, Duration.ofHours(1), LimitTrials.class, System.getProperty("rondo.limits", "(?!slow).*"));
    }
}
