package io.rondo.tests.limits;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the {@link SpillTrials} on ten times the heap of 256 MiB. */
@Tag("faults")
class LargerThanHeapTest {
    private static final long ROWS = 10 * (256L << 20) / SpillTrials.ROW_BYTES;

    @TempDir
    static Path inputs;

    @BeforeAll
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    static void writeTheInput() throws IOException {
        SpillTrials.write(inputs.resolve("rows.csv"), ROWS);
    }

    @ParameterizedTest
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    @CsvSource({
        "fold, none, hashed",
        "fold, left, hashed",
        "fold, left, sorted",
        "join, none, hashed",
        "join, left, hashed",
        "join, right, hashed",
        "join, right, sorted",
        "sort, none, sorted",
        "sort, left, sorted"
    })
    void aJobOnTenTimesTheHeapIsRight(String operation, String skewedSide, String shuffle, @TempDir Path directory)
            throws Exception {
        SmallJvm.run(
                directory,
                Duration.ofMinutes(19),
                SpillTrials.class,
                inputs.resolve("rows.csv").toString(),
                String.valueOf(ROWS),
                operation,
                skewedSide,
                shuffle);
    }
}
