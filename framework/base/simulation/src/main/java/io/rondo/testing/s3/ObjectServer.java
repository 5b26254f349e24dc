package io.rondo.testing.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rondo.base.disk.Disk;
import io.rondo.base.net.ReservedPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** An object store on loopback, in a temporary directory. */
public final class ObjectServer implements Endpoint, AutoCloseable {
    public static final String ACCESS_KEY = "rondotest";
    public static final String SECRET_KEY = "rondotestsecret";
    public static final String REGION = "us-east-1";

    static final String HOST = "127.0.0.1";

    private static final Duration START = Duration.ofMinutes(2);
    private static final int MOST_STARTS = 3;
    private static final byte[] EMPTY = {};

    /** The two differ wherever S3's protocol leaves room. MinIO starts in a second, and SeaweedFS in sixteen. */
    public enum Kind {
        SEAWEEDFS("weed", "seaweedfs"),
        MINIO("minio", "minio-server");

        private final String program;
        private final String condaPackage;

        Kind(String program, String condaPackage) {
            this.program = program;
            this.condaPackage = condaPackage;
        }
    }

    private final Kind kind;
    private final Path program;
    private final Path directory;

    private final List<Path> socketFiles = new ArrayList<>();
    private final AtomicInteger buckets = new AtomicInteger();
    private final Thread hook = new Thread(this::end);
    private volatile Process server;
    private int port;
    private int catalogPort;

    /** Skips the test if the program is not on the PATH, unless {@code RONDO_NEEDS_S3} is set. */
    public ObjectServer(Kind kind) throws IOException {
        this.kind = kind;
        program = find(kind);
        directory = Files.createTempDirectory("rondo-objects");
        Runtime.getRuntime().addShutdownHook(hook);
        // Another process may take a port before the server binds it.
        for (int starts = 1; !start(Files.createDirectory(directory.resolve("data" + starts))); starts++) {
            if (starts == MOST_STARTS || server.isAlive()) {
                String log = Files.readString(directory.resolve("log"));
                close();
                throw new AssertionError(kind.program + " did not start:\n" + log);
            }
        }
    }

    private static Path find(Kind kind) {
        Optional<Path> found = Stream.of(System.getenv("PATH").split(":"))
                .map(bin -> Path.of(bin, kind.program).toAbsolutePath())
                .filter(Files::isExecutable)
                .findFirst();
        String advice = kind.program + " is not installed: micromamba install -c conda-forge " + kind.condaPackage;
        Assumptions.assumeTrue(found.isPresent() || System.getenv("RONDO_NEEDS_S3") != null, advice);
        return found.orElseThrow(() -> new AssertionError(advice));
    }

    private boolean start(Path data) throws IOException {
        port = ReservedPorts.next();
        ProcessBuilder builder = new ProcessBuilder(program.toString(), "server")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile());
        // The server sees neither the developer's keys nor their settings.
        builder.environment().clear();
        builder.environment().putAll(Map.of("HOME", directory.toString(), "TMPDIR", directory.toString()));
        switch (kind) {
            case SEAWEEDFS -> configureSeaweed(builder, data);
            case MINIO -> configureMinio(builder, data);
        }
        server = builder.start();
        for (long end = System.nanoTime() + START.toNanos();
                server.isAlive() && System.nanoTime() < end;
                LockSupport.parkNanos(100_000_000)) {
            if (storesObjects()) {
                return true;
            }
        }
        return false;
    }

    private void configureSeaweed(ProcessBuilder builder, Path data) throws IOException {
        builder.environment().putAll(Map.of("AWS_ACCESS_KEY_ID", ACCESS_KEY, "AWS_SECRET_ACCESS_KEY", SECRET_KEY));
        // Each bucket has volumes of its own, seven at a time by default.
        builder.environment().put("WEED_MASTER_VOLUME_GROWTH_COPY_1", "1");
        catalogPort = ReservedPorts.next();
        List<String> words = builder.command();
        words.addAll(List.of("-dir=" + data, "-ip=" + HOST, "-ip.bind=" + HOST));
        words.addAll(List.of("-master.telemetry=false", "-master.peers=none", "-master.volumeSizeLimitMB=256"));
        words.addAll(List.of("-volume.max=5000", "-volume.preStopSeconds=0", "-volume.minFreeSpace=0"));
        words.addAll(List.of("-s3", "-s3.port=" + port, "-s3.port.iceberg=" + catalogPort));
        words.addAll(List.of("-s3.localSocket=s3.sock", "-filer.localSocket=filer.sock"));
        for (String part : List.of("master", "volume", "filer")) {
            words.add("-" + part + ".port=" + ReservedPorts.next());
        }
        for (String part : List.of("master", "volume", "filer", "s3")) {
            int grpcPort = ReservedPorts.next();
            words.add("-" + part + ".port.grpc=" + grpcPort);
            socketFiles.add(Path.of("/tmp/seaweedfs-" + part + "-grpc-" + grpcPort + ".sock")); // whatever TMPDIR is
        }
    }

    private void configureMinio(ProcessBuilder builder, Path data) {
        builder.environment().putAll(Map.of("MINIO_ROOT_USER", ACCESS_KEY, "MINIO_ROOT_PASSWORD", SECRET_KEY));
        for (String feature : List.of("MINIO_UPDATE", "MINIO_BROWSER", "MINIO_CALLHOME_ENABLE")) {
            builder.environment().put(feature, "off");
        }
        builder.command()
                .addAll(List.of("--quiet", "--certs-dir", "certs", "--address", HOST + ":" + port, data.toString()));
    }

    /** SeaweedFS answers before it has a volume, and holds up its second write until it is 15 seconds old. */
    private boolean storesObjects() {
        try {
            return Stream.of("/ready-1", "/ready-2").allMatch(bucket -> {
                send("PUT", bucket, Map.of(), EMPTY);
                return send("PUT", bucket + "/object", Map.of(), new byte[1]).status() == 200;
            });
        } catch (UncheckedIOException notYet) {
            return false;
        }
    }

    public Kind kind() {
        return kind;
    }

    @Override
    public URI endpoint() {
        return URI.create("http://" + HOST + ":" + port);
    }

    /** Readies SeaweedFS's REST catalog, which keeps its Iceberg tables in the bucket {@code warehouse}; returns its URI. */
    public String newCatalog() {
        succeed("PUT", "/buckets", Map.of(), "{\"name\":\"warehouse\"}".getBytes(UTF_8));
        return "http://" + HOST + ":" + catalogPort;
    }

    /** Returns the system properties of a temporary key of MinIO, which may do only what the policy allows. */
    public Map<String, String> newKey(String policy) {
        String form = Signer.encodeQuery(Map.of("Action", "AssumeRole", "Version", "2011-06-15", "Policy", policy));
        Map<String, String> headers =
                Map.of("Host", HOST + ":" + port, "Content-Type", "application/x-www-form-urlencoded");
        Reply key = send(Signer.sign("sts", "POST", "/", headers, form.getBytes(UTF_8)));
        if (key.status() != 200) {
            throw new AssertionError(key.toString());
        }
        return Map.of(
                "aws.accessKeyId", key.elements("AccessKeyId").get(0),
                "aws.secretAccessKey", key.elements("SecretAccessKey").get(0),
                "aws.sessionToken", key.elements("SessionToken").get(0));
    }

    /** Makes an empty bucket, and returns its name. */
    public String newBucket() {
        return newBucket("");
    }

    public String newBucket(String suffix) {
        String bucket = "bucket-" + buckets.incrementAndGet() + suffix;
        succeed("PUT", "/" + bucket, Map.of(), EMPTY);
        return bucket;
    }

    public void put(String bucket, String key, byte[] content) {
        succeed("PUT", "/" + bucket + "/" + key, Map.of(), content);
    }

    public void put(String bucket, String key, String text) {
        put(bucket, key, text.getBytes(UTF_8));
    }

    public byte[] get(String bucket, String key) {
        return succeed("GET", "/" + bucket + "/" + key, Map.of(), EMPTY).body();
    }

    public String text(String bucket, String key) {
        return new String(get(bucket, key), UTF_8);
    }

    public void delete(String bucket, String key) {
        succeed("DELETE", "/" + bucket + "/" + key, Map.of(), EMPTY);
    }

    /** The keys of all objects, sorted. */
    public List<String> keys(String bucket) {
        return list(bucket, Map.of("list-type", "2"), Map.of("NextContinuationToken", "continuation-token"));
    }

    /** The key of each upload that is neither completed nor aborted, sorted. */
    public List<String> pendingUploads(String bucket) {
        return list(
                bucket,
                Map.of("uploads", ""),
                Map.of("NextKeyMarker", "key-marker", "NextUploadIdMarker", "upload-id-marker"));
    }

    private List<String> list(String bucket, Map<String, String> first, Map<String, String> parametersByMarker) {
        List<String> keys = new ArrayList<>();
        Map<String, String> query = new HashMap<>(first);
        while (true) {
            Reply page = succeed("GET", "/" + bucket, query, EMPTY);
            keys.addAll(page.elements("Key"));
            if (!page.elements("IsTruncated").contains("true")) {
                return keys.stream().sorted().toList();
            }
            parametersByMarker.forEach(
                    (marker, parameter) -> page.elements(marker).forEach(value -> query.put(parameter, value)));
        }
    }

    private Reply succeed(String method, String path, Map<String, String> query, byte[] body) {
        Reply reply = send(method, path, query, body);
        if (reply.status() >= 300) {
            throw new AssertionError(method + " " + path + ": " + reply);
        }
        return reply;
    }

    /** Signs and sends any request. The path is {@code /BUCKET/KEY}, not encoded. */
    public Reply send(String method, String path, Map<String, String> query, byte[] body) {
        return send(Signer.sign(method, Signer.target(path, query), Map.of("Host", HOST + ":" + port), body));
    }

    /** Sends a request as it is. One that a {@link FaultyProxy} recorded is replayed so, as if it had been late. */
    public Reply send(Request request) {
        try {
            return request.sendTo(port);
        } catch (IOException e) {
            throw new UncheckedIOException(request.toString(), e);
        }
    }

    private void end() {
        if (server != null) {
            server.destroyForcibly().onExit().join();
        }
        try {
            for (Path file : socketFiles) {
                Files.deleteIfExists(file);
            }
            Disk.deleteTree(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        if (Runtime.getRuntime().removeShutdownHook(hook)) {
            end();
        }
    }
}
