package io.rondo.minicluster.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.rondo.minicluster.MiniCluster;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@MiniClusterTest(shared = true)
class SharedClusterTest {
    private static MiniCluster first;

    @BeforeAll
    static void remember(MiniCluster cluster) {
        first = cluster;
    }

    @Nested
    @MiniClusterTest(shared = true)
    class OneClass extends UsesTheSameCluster {}

    @Nested
    @MiniClusterTest(shared = true)
    class AnotherClass extends UsesTheSameCluster {}

    abstract static class UsesTheSameCluster {
        @Test
        void itGetsTheClusterThatStillRuns(MiniCluster cluster) {
            assertSame(first, cluster);
            assertEquals(Optional.empty(), cluster.store().status("/absent"));
        }
    }
}
