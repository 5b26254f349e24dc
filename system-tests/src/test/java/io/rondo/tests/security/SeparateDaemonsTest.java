package io.rondo.tests.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.authority.Authority;
import io.rondo.base.net.ReservedPorts;
import io.rondo.cli.SubmitCommand;
import io.rondo.coordination.zookeeper.ZooKeeperCommand;
import io.rondo.dfs.node.StorageCommand;
import io.rondo.jobmaster.server.JobMasterCommand;
import io.rondo.tests.processes.ChildJvm;
import io.rondo.worker.WorkerCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Daemons that are started one by one on loopback, without settings for their security. */
@Tag("full")
class SeparateDaemonsTest {
    private static final String JOBS = "io.rondo.cli.JobsCommand";
    private static final String SECRETS = "io.rondo.cli.SecretsCommand";

    @TempDir
    Path directory;

    private final List<Process> daemons = new ArrayList<>();

    private Process start(String user, String main, String arguments) throws IOException {
        List<String> words = ChildJvm.command("-Xmx256m", main);
        words.addAll(List.of(arguments.split(" ")));
        var builder = new ProcessBuilder(words).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().put("RONDO_USER_HOME", directory.resolve(user).toString());
        return builder.start();
    }

    private Process daemon(String main, String arguments) throws IOException {
        daemons.add(start("owner", main, "--metrics-port off -D rondo.log-level=error " + arguments));
        return daemons.getLast();
    }

    private static String address(Process daemon) {
        return daemon.inputReader()
                .lines()
                .filter(line -> line.startsWith("ready "))
                .findFirst()
                .orElseThrow()
                .substring("ready ".length());
    }

    private String assertPrints(int exit, String text, String user, String main, String arguments) throws Exception {
        Process command = start(user, main, arguments);
        String printed = new String(command.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(exit, command.waitFor(), printed);
        assertTrue(printed.contains(text), printed);
        return printed;
    }

    @AfterEach
    void stopDaemons() throws InterruptedException {
        for (Process daemon : daemons) {
            daemon.descendants().forEach(ProcessHandle::destroyForcibly);
            daemon.destroyForcibly().waitFor();
        }
    }

    @Test
    void onlyTheirOwnerIsServedAndNoPasswordIsJournaled() throws Exception {
        int port = ReservedPorts.next();
        String zooKeeper = "-D rondo.replication=1 -D rondo.zookeeper=127.0.0.1:" + port;
        // All three make the secrets at once.
        Process server = daemon(ZooKeeperCommand.class.getName(), "--data zookeeper --port " + port);
        Process node = daemon(StorageCommand.class.getName(), "--data storage " + zooKeeper);
        Process master = daemon(JobMasterCommand.class.getName(), zooKeeper);
        address(server);
        address(node);
        String cluster = "--cluster " + address(master);
        address(daemon(WorkerCommand.class.getName(), cluster + " --scratch worker"));
        String job = cluster + " --overwrite examples pi 1 10 rondo:/pi";
        assertPrints(0, "succeeded", "owner", SubmitCommand.class.getName(), job);

        assertPrints(2, "client.secret", "stranger", JOBS, cluster + " list");
        assertPrints(
                2, "zookeeper.secret", "stranger", JobMasterCommand.class.getName(), "--metrics-port off " + zooKeeper);
        assertPrints(2, "client.secret", "stranger", JOBS, cluster + " list"); // with secrets of its own
        Path copy = Files.createDirectory(directory.resolve("copy"));
        Files.copy(directory.resolve("owner/loopback-secrets/client.secret"), copy.resolve("client.secret"));
        assertPrints(0, "j1-1", "stranger", JOBS, cluster + " -D rondo.secrets=" + copy + " list");

        for (String option : List.of("-D db.password=sesame", "-D rondo.task-java-options=-Ddb.password=sesame")) {
            String refusal =
                    assertPrints(2, "password-exposed", "owner", SubmitCommand.class.getName(), option + " " + job);
            assertFalse(refusal.contains("sesame"), refusal);
        }
        try (Stream<Path> files = Files.walk(directory.resolve("zookeeper"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertFalse(Files.readString(file, StandardCharsets.ISO_8859_1).contains("sesame"), file::toString);
            }
        }
        assertPrints(
                0, "succeeded", "owner", SubmitCommand.class.getName(), "--accept password-exposed -D a.pwd=x " + job);
    }

    @Test
    void aWorkerWithACertificateNeedsTaskUsersOrTheWordThatItHasNone() throws Exception {
        assertPrints(0, "", "owner", SECRETS, "init");
        assertPrints(0, "", "owner", SECRETS, "daemon localhost");
        Path bundle = Authority.bundle(directory.resolve("owner/authority"), "localhost");
        assertPrints(
                2,
                "rondo.task-users=none",
                "owner",
                WorkerCommand.class.getName(),
                "--metrics-port off --scratch worker -D rondo.bind=localhost -D rondo.secrets=" + bundle
                        + " --cluster localhost:" + ReservedPorts.next());
    }
}
