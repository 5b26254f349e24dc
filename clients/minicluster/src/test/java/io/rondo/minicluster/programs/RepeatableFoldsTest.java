package io.rondo.minicluster.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.api.local.TestJob;
import io.rondo.base.config.Settings;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A task that runs again on another worker must give the same map output, or the job fails. Sums of floating-point
 * numbers show any change in the order of folding.
 */
class RepeatableFoldsTest {
    @TempDir
    Path directory;

    /** One map spills several times, and the reducer has more segments than it merges at once. */
    static final class Sums implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Range.of(400_000, 1))
                    .union(plan.read(Range.of(7_000, 70)))
                    .mapWithKey((n, none) -> n)
                    .keyBy(n -> n % 2 == 0 ? n % 100 : n)
                    .map(n -> Math.tan((double) n))
                    .fold(Double::sum)
                    .map(Double::doubleToLongBits)
                    .keyBy(bits -> "checksum")
                    .fold(Long::sum)
                    .write(Text.table(args.get(0)));
        }
    }

    private String checksum(String memory, String slots) throws IOException {
        Settings settings = Settings.of(Map.of("rondo.worker-memory", memory, "rondo.slots", slots));
        Path out = directory.resolve(memory);
        try (MiniCluster cluster = MiniCluster.start(MiniClusterSettings.small().with(settings))) {
            cluster.run(TestJob.of(Sums.class, out).reducers(1).setting("rondo.fold-buffer", "2m"));
        }
        return Files.readString(out.resolve("part-r-00000"));
    }

    @Test
    @Tag("full")
    void workersWithOtherMemoryAndSlotsFoldToTheSameBits() throws IOException {
        assertEquals(checksum("8m", "1"), checksum("400m", "3"));
    }
}
