package io.rondo.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SkewedCountTest {
    private static final int KEYS = 4_000;

    @ParameterizedTest
    @CsvSource({"even, 0.25", "skewed, 0.9"})
    void theFirstPartHasItsShareOfTheKeys(String spread, double share, @TempDir Path directory) throws Exception {
        Path input = Files.write(
                directory.resolve("in"),
                IntStream.range(0, KEYS).mapToObj(key -> "key " + key).toList());
        TestJob job = TestJob.of(SkewedCount.class, spread, input, directory.resolve("out"));
        String first =
                new String(LocalJobRunner.run(job).files().get("main").get("part-r-00000"), StandardCharsets.UTF_8);
        assertEquals(share, (double) first.lines().count() / KEYS, 0.05);
    }
}
