package io.rondo.minicluster.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rondo.base.security.Secrets;
import io.rondo.command.ExitCode;
import io.rondo.coordination.zookeeper.ZooKeeperCommand;
import io.rondo.dfs.node.StorageCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Wrong options for several ZooKeeper servers, which are refused before any server starts. */
class EnsembleOptionsTest {
    private static final List<String> ENSEMBLE =
            List.of("--ensemble", "a:2888:3888,b:2888:3888,c:2888:3888", "--port", "2181");

    @TempDir
    Path directory;

    private ExitCode zooKeeper(String... more) {
        Stream<String> data = Stream.of("--data", directory.resolve("data").toString());
        return new ZooKeeperCommand()
                .execute(Stream.concat(Stream.concat(data, ENSEMBLE.stream()), Stream.of(more))
                        .toArray(String[]::new));
    }

    @Test
    void aServerNeedsItsNumber() {
        assertEquals(ExitCode.BAD_USE, zooKeeper());
        assertEquals(ExitCode.BAD_USE, zooKeeper("--number", "4"));
    }

    @Test
    void onOtherAddressesThanLoopbackServersNeedASecret() throws Exception {
        assertEquals(ExitCode.BAD_USE, zooKeeper("--number", "1", "-D", "rondo.bind=10.0.0.1"));
        Path secrets = directory.resolve("secrets");
        Secrets.generate(secrets, List.of("client"));
        assertEquals(
                ExitCode.BAD_USE,
                zooKeeper("--number", "1", "-D", "rondo.bind=10.0.0.1", "-D", "rondo.secrets=" + secrets));
        assertFalse(Files.exists(directory.resolve("data")));
    }

    @Test
    void aDaemonRefusesAWrongAddressOfZooKeeper() {
        for (String place :
                List.of("a:2181/rondo/", "a:2181/rondo,b:2181/rondo", "a:2181/zookeeper", "a:port", "/rondo")) {
            String[] words = {"--data", directory.resolve("data").toString(), "-D", "rondo.zookeeper=" + place};
            assertEquals(ExitCode.BAD_USE, new StorageCommand().execute(words), place);
        }
        assertFalse(Files.exists(directory.resolve("data")));
    }

    @Test
    void severalServersNeedTheOptionProcesses() {
        assertEquals(ExitCode.BAD_USE, new MiniClusterCommand().execute(new String[] {"--zookeepers", "3"}));
    }
}
