package io.rondo.benchmarks;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** A bucket of MinIO on loopback, for many commands. Its data ends with it. */
final class StandingBucket implements AutoCloseable {
    static final String URI_OF_ROOT = "s3://benchmark";
    static final Duration DELAY = Duration.ofMillis(50);

    private static final String HOST = InetAddress.getLoopbackAddress().getHostAddress();
    private static final int TENTHS_OF_SECONDS_TO_START = 600;

    private final Path directory;
    private final String key = UUID.randomUUID().toString().substring(0, 18);
    private final Thread hook = new Thread(this::stop);
    private Process server;
    private int port;
    private DelayingRelay relay;

    StandingBucket(Path directory) {
        this.directory = directory;
    }

    void start() throws IOException, InterruptedException {
        PeerProgram.MINIO.require("serves its bucket");
        RowRunner.remove(directory);
        Path data = directory.resolve("data");
        Files.createDirectories(data.resolve(URI.create(URI_OF_ROOT).getHost())); // which MinIO takes for a bucket
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Path log = directory.resolveSibling("log-minio");
        ProcessBuilder builder = new ProcessBuilder(
                        "minio", "server", "--quiet", "--certs-dir", "certs", "--address", HOST + ":" + port, "data")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().clear();
        builder.environment()
                .putAll(Map.of("HOME", directory.toString(), "MINIO_ROOT_USER", key, "MINIO_ROOT_PASSWORD", key));
        List.of("MINIO_UPDATE", "MINIO_BROWSER", "MINIO_CALLHOME_ENABLE")
                .forEach(feature -> builder.environment().put(feature, "off"));
        server = builder.start();
        Runtime.getRuntime().addShutdownHook(hook);
        for (int waited = 0; !isReady(); waited++) {
            if (waited == TENTHS_OF_SECONDS_TO_START || server.waitFor(100, TimeUnit.MILLISECONDS)) {
                throw new IllegalStateException("MinIO did not start; its output is in " + log);
            }
        }
        relay = new DelayingRelay(port, DELAY);
    }

    private boolean isReady() {
        try {
            URI health = URI.create(endpoint(port) + "/minio/health/cluster");
            return ((HttpURLConnection) health.toURL().openConnection(Proxy.NO_PROXY)).getResponseCode() == 200;
        } catch (IOException notYet) {
            return false;
        }
    }

    private static String endpoint(int port) {
        return "http://" + HOST + ":" + port;
    }

    /** What a command needs in its environment to reach the bucket, and none of the user's own. */
    List<String> variables(boolean delayed) {
        return List.of(
                "AWS_ENDPOINT_URL_S3=" + endpoint(delayed ? relay.port() : port),
                "AWS_REGION=us-east-1",
                "AWS_ACCESS_KEY_ID=" + key,
                "AWS_SECRET_ACCESS_KEY=" + key,
                "AWS_SESSION_TOKEN=",
                "AWS_PROFILE=default",
                "AWS_CONFIG_FILE=/dev/null",
                "AWS_SHARED_CREDENTIALS_FILE=/dev/null",
                "AWS_EC2_METADATA_DISABLED=true",
                "NO_PROXY=" + HOST);
    }

    private void stop() {
        server.destroyForcibly().onExit().join();
    }

    @Override
    public void close() throws IOException {
        if (server != null) {
            Runtime.getRuntime().removeShutdownHook(hook);
            stop();
            RowRunner.remove(directory);
        }
        if (relay != null) {
            relay.close();
        }
    }
}
