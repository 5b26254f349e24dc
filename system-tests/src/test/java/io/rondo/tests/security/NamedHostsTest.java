package io.rondo.tests.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.authority.Authority;
import io.rondo.authority.Holder;
import io.rondo.base.config.Settings;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.rpc.Address;
import io.rondo.examples.WordCount;
import io.rondo.minicluster.Machines;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ProcessCluster;
import io.rondo.testing.Conditions;
import io.rondo.tests.commands.Commands;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster whose certificates have host names and no addresses, where a reverse lookup gives another name. */
@Tag("full")
class NamedHostsTest {
    private static final Closer CLOSER = new Closer();

    @TempDir
    static Path directory;

    private static ProcessCluster cluster;

    /** Only the daemons know the names of the ZooKeeper servers. The others must be found by this JVM too. */
    private record Named(Path hosts) implements Machines {
        @Override
        public String address(String daemon) {
            return daemon.startsWith("zookeeper") ? daemon : "localhost";
        }

        @Override
        public List<String> command(String daemon, List<String> words) {
            List<String> all = new ArrayList<>(words);
            all.add(1, "-Djdk.net.hosts.file=" + hosts);
            return all;
        }
    }

    @BeforeAll
    static void start() throws Exception {
        Path hosts = Files.writeString(
                directory.resolve("hosts"),
                "127.0.0.1 host.example.org localhost zookeeper-0 zookeeper-1 zookeeper-2\n");
        Settings settings = Settings.of(Map.of("rondo.session-timeout", "20s", "rondo.worker-timeout", "60s"));
        cluster = CLOSER.add(ProcessCluster.startWithCertificates(
                new MiniClusterSettings(directory.resolve("cluster"), false, 1, 1, 1, settings).withZooKeepers(3),
                new Named(hosts)));
    }

    @AfterAll
    static void stop() {
        CLOSER.close();
    }

    @Test
    void aJobRuns() throws Exception {
        Path jar = directory.resolve("empty.jar");
        new JarOutputStream(Files.newOutputStream(jar), new Manifest()).close();
        Path in = Files.writeString(directory.resolve("in"), "to be or not to be\n");
        Path out = directory.resolve("out");

        Commands.run(
                0,
                "submit --quiet -Drondo.reducers=1 --cluster %s %s %s %s %s"
                        .formatted(cluster.addresses(), jar, WordCount.class.getName(), in.toUri(), out.toUri()));

        assertEquals("be\t2\nnot\t1\nor\t1\nto\t2\n", Files.readString(out.resolve("part-r-00000")));
    }

    /** A server logs one cause once, so each port is tried at another server. */
    @ParameterizedTest
    @CsvSource({"zookeeper-0, zookeeper-0", "zookeeper-1, zookeeper-1-elect"})
    void aCertificateOfAnotherAuthorityIsRefusedAndTheLogSaysWhy(String server, String port, @TempDir Path own)
            throws Exception {
        Authority.create(own.resolve("authority"));
        Path bundle;
        try (Authority other = Authority.open(own.resolve("authority"))) {
            bundle = other.renew(Holder.person("eve"), Authority.DEFAULT_LIFETIME);
        }
        Properties ports = new Properties();
        ports.load(new StringReader(Files.readString(directory.resolve("cluster/ports.properties"))));

        RawTls.ask(
                new Address("127.0.0.1", Integer.parseInt(ports.getProperty(port))),
                RawTls.key(bundle.resolve("client.pem")),
                "srvr");

        Path log = directory.resolve("cluster/logs/" + server + ".log");
        Conditions.until(
                "the cause is in " + log,
                () -> Files.readString(log).matches("(?s).*was refused: Its TLS handshake has failed: [^\n]*PKIX.*"));
    }
}
