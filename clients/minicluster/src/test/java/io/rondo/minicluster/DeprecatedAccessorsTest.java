package io.rondo.minicluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.rondo.dfs.client.NamespaceClient;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

@MiniClusterTest(shared = true)
@SuppressWarnings("deprecation")
class DeprecatedAccessorsTest {
    @Test
    void theyStillReachTheDaemons(MiniCluster cluster) {
        assertSame(cluster.protocols().jobs(), cluster.jobs());
        Duration timeout = Duration.ofMinutes(1);
        for (NamespaceClient leader : List.of(
                cluster.namespace(),
                cluster.keeper(),
                cluster.namespace(network -> network, timeout),
                cluster.keeper(network -> network, timeout))) {
            NamespaceReply reply = leader.call(new NamespaceRequest.DescribeRing());
            assertEquals(
                    1,
                    assertInstanceOf(NamespaceReply.Ring.class, reply).nodes().size());
        }
    }
}
