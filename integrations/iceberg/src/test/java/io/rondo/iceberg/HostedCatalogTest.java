package io.rondo.iceberg;

import static io.rondo.iceberg.TableReadingTest.items;
import static io.rondo.iceberg.TableReadingTest.refused;
import static io.rondo.iceberg.TableReadingTest.rows;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.iceberg.TableReadingTest.Item;
import io.rondo.iceberg.catalog.CatalogAddress;
import io.rondo.iceberg.catalog.OpenCatalog;
import io.rondo.iceberg.catalog.StorageIo;
import io.rondo.s3.S3Grants;
import io.rondo.s3.S3Storage;
import io.rondo.testing.Conditions;
import io.rondo.testing.s3.FaultyProxy;
import io.rondo.testing.s3.ObjectServer;
import io.rondo.testing.s3.Reply;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.iceberg.Table;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A REST catalog and a bucket on loopback that answer as Polaris, Glue and Amazon's S3 are documented to. */
@Tag("full")
@Timeout(60)
class HostedCatalogTest {
    private static final Reply DENIED = Reply.error(403, "AccessDenied");
    private static final String SESSION = "x-amz-security-token";
    private static final Pattern SIGNATURE =
            Pattern.compile("AWS4-HMAC-SHA256 Credential=(\\w+)/(\\S+), SignedHeaders=(\\S+), Signature=(\\w+)");

    private static ObjectServer server;

    private final Closer closer = new Closer();
    private FaultyProxy proxy;
    private VendingFront front;
    private String bucket;
    private Iceberg lake;

    @BeforeAll
    static void start() throws IOException {
        server = new ObjectServer(ObjectServer.Kind.MINIO);
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    @BeforeEach
    void open() throws IOException {
        bucket = server.newBucket();
        proxy = closer.add(new FaultyProxy(server));
        proxy.on(request -> true).dropHeaders(SESSION + "|x-amz-server-side-.*");
        closer.add(proxy.useInThisJvm());
        closer.add(JobStorages.use(uri -> new S3Storage()));
        front = closer.add(
                new VendingFront(closer.add(new RestFront("s3://" + bucket)).uri(), server));
        lake = Iceberg.rest(front.uri()).secret("token", () -> VendingFront.TOKEN);
        vend(Map::of);
    }

    @AfterEach
    void close() {
        closer.close();
    }

    private void vend(Supplier<Map<String, Object>> more) {
        front.additions = () -> {
            Map<String, Object> config = new HashMap<>(more.get());
            config.putAll(
                    Map.of("s3.endpoint", proxy.endpoint(), "s3.access-key-id", "vended", "s3.secret-access-key", "s"));
            return config.entrySet().stream()
                    .map(entry -> "\"" + entry.getKey() + "\": \"" + entry.getValue() + "\"")
                    .collect(Collectors.joining(", ", "\"config\": {", "}"));
        };
    }

    private void writesAndReads(Iceberg catalog) throws Exception {
        new Lake.Job<>(catalog.table("db.t").append(Item.class).creatingTable(), items(0, 3)).run();
        assertEquals(items(0, 3), rows(catalog.table("db.t").read(Item.class)));
    }

    /** As a task that reads has it: its catalog is closed. */
    private Table load() throws Exception {
        try (OpenCatalog catalog =
                OpenCatalog.toRead(CatalogAddress.rest(front.uri()).withSecret("token", () -> VendingFront.TOKEN))) {
            return catalog.catalog().loadTable(TableReadingTest.NAME);
        }
    }

    @Test
    void aKeyThatMayNotListUploadsStillCleansUp() throws Exception {
        FaultyProxy.Rule polaris = proxy.on(
                        request -> request.operation().matches("ListMultipartUploads|AbortMultipartUpload|ListParts"))
                .answer(DENIED);
        writesAndReads(lake);
        assertTrue(polaris.hits() > 0);
        assertFalse(load().properties().toString().contains("rondo.job"));
        assertEquals(
                1,
                server.keys(bucket).stream()
                        .filter(key -> key.contains("/data/"))
                        .count());
    }

    private AtomicInteger vendSessions(long lifeMillis) {
        AtomicInteger sessions = new AtomicInteger();
        vend(() -> Map.of(
                "s3.session-token",
                sessions.incrementAndGet(),
                "s3.session-token-expires-at-ms",
                System.currentTimeMillis() + lifeMillis));
        return sessions;
    }

    private void requestUntil(StorageIo files, BooleanSupplier renewed) {
        Conditions.until("the key is renewed", () -> {
            files.listTree("s3://" + bucket + "/db");
            return renewed.getAsBoolean();
        });
    }

    @Test
    void aSessionIsRenewedWhileItIsInUse() throws Exception {
        writesAndReads(lake);
        vendSessions(1000);
        StorageIo files = StorageIo.of(load());
        requestUntil(files, () -> proxy.requests().stream().anyMatch(request -> "3".equals(request.header(SESSION))));
    }

    @Test
    void anExpiredSessionFailsOnlyTheAttempt() throws Exception {
        writesAndReads(lake);
        vendSessions(0);
        StorageIo files = StorageIo.of(load());
        front.admits = (exchange, body) -> false;
        RondoException unrenewed = assertThrows(RondoException.class, () -> requestUntil(files, () -> false));
        assertEquals(ErrorKind.RETRYABLE, unrenewed.kind());
        assertTrue(unrenewed.getMessage().contains("catalog gives no new one"), unrenewed.getMessage());
        assertFalse(unrenewed.getMessage().contains(VendingFront.TOKEN));

        front.admits = (exchange, body) -> true;
        proxy.on(request -> true).answer(Reply.error(400, "ExpiredToken"));
        RondoException expired = assertThrows(RondoException.class, () -> files.stat("s3://" + bucket + "/a"));
        assertEquals(ErrorKind.RETRYABLE, expired.kind());
        assertTrue(expired.getMessage().contains("key from the table's catalog"), expired.getMessage());
    }

    @Test
    void aDenialOfAVendedKeyAdvisesOnTheCatalog() throws Exception {
        writesAndReads(lake);
        proxy.on(request -> true).answer(Reply.error(403, "InvalidAccessKeyId"));
        String message =
                refused("The table's catalog", () -> rows(lake.table("db.t").read(Item.class)));
        assertFalse(message.contains("AWS_") || message.contains("rondo.buckets"), message);
    }

    @Test
    void aKeyWithoutARegionTakesThatOfTheProcess() throws Exception {
        System.setProperty("aws.region", "eu-west-1");
        proxy.on(request -> !request.header("Authorization").matches(".*=vended/\\d+/eu-west-1/.*"))
                .answer(Reply.error(400, "AuthorizationHeaderMalformed"));
        writesAndReads(lake);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theCatalogsEncryptionCountsWithAnyKey(boolean vended) throws Exception {
        if (!vended) {
            front.additions = () -> "\"config\": {}";
        }
        proxy.on(request -> request.operation().equals("PutObject")
                        && !("aws:kms".equals(request.header("x-amz-server-side-encryption"))
                                && "alias/lake".equals(request.header("x-amz-server-side-encryption-aws-kms-key-id"))))
                .answer(DENIED);
        writesAndReads(lake.property("s3.sse.type", "kms").property("s3.sse.key", "alias/lake"));
    }

    @Test
    void requestsAreSignedWithTheJobsKeyOrAGivenOne() throws Exception {
        Iceberg glue =
                Iceberg.rest(front.uri()).property("rest.signing-name", "glue").property("warehouse", "arn:aws:a/b c");
        front.admits = (exchange, body) -> isSigned(exchange, body, ObjectServer.SECRET_KEY, "us-east-1/glue");
        writesAndReads(glue.property("rest.auth.type", "sigv4"));

        Iceberg signing = glue.property("rest.sigv4-enabled", "true").property("rest.signing-region", "eu-west-1");
        refused("rest.signing-region", () -> rows(signing.table("db.t").read(Item.class)));
        refused(
                "not both",
                () -> rows(signing.secret("token", () -> "t").table("db.t").read(Item.class)));

        closer.add(JobStorages.use(uri -> new S3Grants().storage("s3", name -> {
            throw RondoException.user("bucket-not-allowed", "as on a worker among strangers");
        })));
        refused("rest.access-key-id", () -> rows(signing.table("db.t").read(Item.class)));
        front.admits = (exchange, body) -> isSigned(exchange, body, "given", "eu-west-1/glue");
        Iceberg withKey =
                signing.secret("rest.access-key-id", () -> "id").secret("rest.secret-access-key", () -> "given");
        assertEquals(items(0, 3), rows(withKey.table("db.t").read(Item.class)));
        assertEquals(
                items(0, 3), rows(withKey.table("db.straße").read(Item.class))); // the front has one table by any name
    }

    /** By Amazon's description of Signature Version 4, from the bytes that have arrived. */
    private static boolean isSigned(HttpExchange exchange, byte[] body, String secret, String regionAndService) {
        Matcher given =
                SIGNATURE.matcher(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
        if (!given.matches() || !given.group(2).endsWith("/" + regionAndService + "/aws4_request")) {
            return false;
        }
        URI uri = exchange.getRequestURI();
        String headers = Stream.of(given.group(3).split(";"))
                .map(name -> name + ":" + exchange.getRequestHeaders().getFirst(name) + "\n")
                .collect(Collectors.joining());
        try {
            String canonical = String.join(
                    "\n",
                    exchange.getRequestMethod(),
                    uri.getRawPath().replace("%", "%25"),
                    Objects.requireNonNullElse(uri.getRawQuery(), ""),
                    headers,
                    given.group(3),
                    hash(body));
            List<String> texts = new ArrayList<>(List.of(given.group(2).split("/")));
            texts.add(String.join(
                    "\n",
                    "AWS4-HMAC-SHA256",
                    exchange.getRequestHeaders().getFirst("x-amz-date"),
                    given.group(2),
                    hash(canonical.getBytes(UTF_8))));
            byte[] key = ("AWS4" + secret).getBytes(UTF_8);
            for (String text : texts) {
                Mac mac = Mac.getInstance("HmacSHA256");
                mac.init(new SecretKeySpec(key, "HmacSHA256"));
                key = mac.doFinal(text.getBytes(UTF_8));
            }
            return HexFormat.of().formatHex(key).equals(given.group(4));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String hash(byte[] bytes) throws GeneralSecurityException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    }
}
