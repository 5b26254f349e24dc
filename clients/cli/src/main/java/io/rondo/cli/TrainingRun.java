package io.rondo.cli;

import io.rondo.base.lifecycle.Closer;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.rpc.RpcServices;
import io.rondo.base.rpc.grpc.GrpcNetwork;
import io.rondo.base.security.RevocationExchange;
import io.rondo.base.security.Secrets;
import io.rondo.client.JobFailed;
import io.rondo.command.ExitCode;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ThreadCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Runs small jobs in this process and another on a cluster over TCP, so that a JVM that archives its loaded classes
 * archives those that commands, daemons and tasks need first. Called by {@code bin/lib/class-archive.sh}, not by
 * people.
 */
final class TrainingRun {
    private TrainingRun() {}

    /** @param args the directory to work in */
    public static void main(String[] args)
            throws GeneralSecurityException, IOException, InterruptedException, JobFailed {
        HeadStart.begin();
        Path directory = Path.of(args[0]);
        Path input = Files.writeString(directory.resolve("in"), "some words\n");
        boolean succeeded =
                submit("-D", "rondo.cluster=", "examples", "wordcount", input.toString(), directory + "/out");
        TrainingSource.run(directory, input);
        TrainingTables.run(directory);
        succeeded &= TrainingCopies.run(directory);
        TrainingEvents.run(directory);
        TrainingState.run(directory);
        try (ThreadCluster cluster = ThreadCluster.start(MiniClusterSettings.small())) {
            String addresses = cluster.addresses();
            succeeded &= submit("--cluster", addresses, "examples", "wordcount", "file:" + input, "rondo:/out");
            succeeded &= new JobsCommand().execute(new String[] {"--cluster", addresses, "list"}) == ExitCode.SUCCEEDED;
        }
        TrainingBucket.run(directory);
        shakeHands(directory.resolve("authority"));
        System.exit((succeeded ? ExitCode.SUCCEEDED : ExitCode.FAILED).number());
    }

    static boolean submit(String... words) {
        return new SubmitCommand().execute(words) == ExitCode.SUCCEEDED;
    }

    /** Loads the classes of TLS, which each task's process on a network needs. */
    static void shakeHands(Path directory) throws GeneralSecurityException, IOException, InterruptedException {
        Address loopback = new Address("127.0.0.1", 0);
        Path bundle = directory.resolveSibling("bundle");
        int exitCode = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        TrainingAuthority.class.getName(),
                        directory.toString(),
                        loopback.host(),
                        bundle.toString())
                .inheritIO()
                .start()
                .waitFor();
        if (exitCode != 0) {
            throw new IOException("the JVM that makes certificates has ended with exit code " + exitCode);
        }
        try (Closer closer = new Closer()) {
            RpcNetwork network = closer.add(new GrpcNetwork(PeerRole.MASTER, Secrets.load(bundle)));
            RpcServices echo = new RpcServices()
                    .on(RevocationExchange.EXCHANGE, (list, caller) -> CompletableFuture.completedFuture(list));
            network.client(closer.add(network.serve(loopback, echo)).address())
                    .await(RevocationExchange.EXCHANGE, new RevocationExchange.Revocations(""), Duration.ofMinutes(1));
        }
    }
}
