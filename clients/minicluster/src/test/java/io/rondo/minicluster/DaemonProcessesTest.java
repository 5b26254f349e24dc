package io.rondo.minicluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.base.net.ReservedPorts;
import io.rondo.coordination.zookeeper.ZooKeeperCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A JVM prints to standard output too, before its daemon can. */
@Tag("full")
class DaemonProcessesTest {
    @TempDir
    Path directory;

    private record WithOption(String option) implements Machines {
        @Override
        public String address(String daemon) {
            return "127.0.0.1";
        }

        @Override
        public List<String> command(String daemon, List<String> words) {
            List<String> all = new ArrayList<>(words);
            all.add(all.indexOf("-cp"), option);
            return all;
        }
    }

    private void startZooKeeperWith(String option) throws IOException {
        String data = directory.resolve("data").toString();
        String port = Integer.toString(ReservedPorts.next());
        try (DaemonProcesses processes = new DaemonProcesses(directory, new WithOption(option))) {
            DaemonProcesses.await(
                    List.of(processes.spawn("zookeeper", ZooKeeperCommand.class, 256, "--data", data, "--port", port)));
        }
    }

    @Test
    void linesBeforeReadyGoToTheLog() throws IOException {
        startZooKeeperWith("--show-version");

        String log = Files.readString(directory.resolve("zookeeper.log"));
        assertTrue(log.contains(System.getProperty("java.version")), log);
    }

    @Test
    void theErrorSaysWhyTheJvmDidNotStart() {
        RondoException failed = assertThrows(RondoException.class, () -> startZooKeeperWith("-Xmx1k"));

        assertEquals("daemon-failed", failed.code());
        assertTrue(failed.getMessage().contains("Too small maximum heap"), failed.getMessage());
    }
}
