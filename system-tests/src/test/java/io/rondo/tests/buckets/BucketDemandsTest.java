package io.rondo.tests.buckets;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.api.io.OutputFile;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.client.Rondo;
import io.rondo.testing.s3.Endpoint;
import io.rondo.testing.s3.FaultyProxy;
import io.rondo.testing.s3.ObjectServer;
import io.rondo.testing.s3.Reply;
import io.rondo.testing.s3.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole jobs on MinIO, behind a proxy that demands what other servers and policies are documented to demand. */
@Tag("full")
@Timeout(120)
class BucketDemandsTest {
    private static final Closer CLOSER = new Closer();
    private static final Reply DENIED = Reply.error(403, "AccessDenied");

    private static ObjectServer server;
    private static Rondo rondo;

    @TempDir
    Path directory;

    /** Each test has its own, since a process remembers what it has learnt of an endpoint. */
    private FaultyProxy proxy;

    private Endpoint.Restore settings;
    private String bucket;

    static final class Copy implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0))).write(Text.values(args.get(1)));
        }
    }

    @BeforeAll
    static void start() throws IOException {
        server = CLOSER.add(new ObjectServer(ObjectServer.Kind.MINIO));
        CLOSER.add(server.useInThisJvm());
        rondo = CLOSER.add(Rondo.embedded(Map.of()));
    }

    @AfterAll
    static void stop() {
        CLOSER.close();
    }

    @BeforeEach
    void open() throws IOException {
        proxy = new FaultyProxy(server);
        settings = proxy.useInThisJvm();
        newBucket("");
    }

    @AfterEach
    void close() throws IOException {
        settings.close();
        System.clearProperty("aws.sessionToken");
        proxy.close();
    }

    private void newBucket(String suffix) {
        bucket = server.newBucket(suffix);
        server.put(bucket, "in/a", "text\n");
    }

    private String at(String key) {
        return "s3://" + bucket + "/" + key;
    }

    private void useOptions(String... lines) throws IOException {
        Path profile = Files.writeString(
                directory.resolve("config"), "[default]\ns3 =\n  " + String.join("\n  ", lines) + "\n");
        System.setProperty("aws.configFile", profile.toString());
    }

    /** The second job replaces {@code _SUCCESS} on a condition, and deletes the old files. */
    private void writesAndReplaces() throws Exception {
        rondo.run(Copy.class, at("in"), at("out"));
        assertEquals(List.of("text\n"), BucketJobs.read(at("out")));
        BucketJobs.run(BucketJobs.S3, at("out"), "new", () -> {});
        assertEquals(List.of("new", "new"), BucketJobs.read(at("out")));
        assertEquals(4, server.keys(bucket).size(), () -> server.keys(bucket).toString());
        assertEquals(List.of(), server.pendingUploads(bucket));
    }

    private String refusal(String output) {
        return assertThrows(RondoException.class, () -> BucketJobs.run(BucketJobs.S3, output, "", () -> {}))
                .getMessage();
    }

    private static boolean isConditionalWrite(Request request, String start) {
        return request.method().equals("PUT")
                && request.header("If-Match") != null
                && request.header("If-Match").startsWith(start);
    }

    @Test
    void aServerThatRefusesQuotedETagsGetsBareOnes() throws Exception {
        FaultyProxy.Rule ceph =
                proxy.on(request -> isConditionalWrite(request, "\"")).answer(Reply.error(412, "PreconditionFailed"));
        writesAndReplaces();
        assertEquals(1, ceph.hits());
    }

    @Test
    void aServerMayListAnUploadUnderAnotherId() throws Exception {
        FaultyProxy.Rule r2 = proxy.on("ListMultipartUploads")
                .nth(1)
                .answer(request -> Reply.xml(
                        200,
                        proxy.replay(request)
                                .text()
                                .replaceFirst("<\\?xml[^>]*>", "")
                                .replace("<UploadId>", "<UploadId>other")));
        writesAndReplaces();
        assertEquals(1, r2.hits());
    }

    @Test
    void aServerThatRefusesAStaleETagGetsNoBareOne() throws Exception {
        writesAndReplaces();
        assertFalse(proxy.requests().stream()
                .anyMatch(request -> isConditionalWrite(request, "") && !isConditionalWrite(request, "\"")));
    }

    @Test
    void aServerThatIgnoresBareETagsOrRefusesAllIsToldApart() {
        proxy.on(request -> isConditionalWrite(request, "\"")).answer(Reply.error(412, "PreconditionFailed"));
        proxy.on(request -> isConditionalWrite(request, "")).dropConditions();
        assertTrue(refusal(at("one")).contains("ignores the condition If-Match"));
        proxy.on(request -> isConditionalWrite(request, "")).answer(Reply.error(412, "PreconditionFailed"));
        assertTrue(refusal(at("two")).contains("refuses a write whose If-Match is right"));
    }

    /** MinIO checks each CRC32, and that a completion repeats those of the parts. */
    @Test
    void aDirectoryBucketGetsASessionAndCrc32() throws Exception {
        newBucket("--use1-az4--x-s3");
        Predicate<Request> login = request -> request.query().containsKey("session");
        proxy.on(request -> true).dropHeaders("x-amz-s3session-token");
        proxy.on(login).answer(Reply.xml(200, """
                <CreateSessionResult><Credentials><SessionToken>session</SessionToken><AccessKeyId>a</AccessKeyId>
                <SecretAccessKey>s</SecretAccessKey><Expiration>2999-01-01T00:00:00Z</Expiration></Credentials>
                </CreateSessionResult>"""));
        proxy.on(login.negate().and(request -> !"session".equals(request.header("x-amz-s3session-token"))))
                .answer(DENIED);
        proxy.on(request -> request.header("Content-MD5") != null).answer(Reply.error(501, "NotImplemented"));
        proxy.on(request -> !request.query().getOrDefault("prefix", "").matches("|.*/"))
                .answer(Reply.error(400, "InvalidRequest"));
        // MinIO lists uploads only by their whole key, or without a prefix.
        proxy.on("ListMultipartUploads")
                .answer(request -> server.send("GET", "/" + bucket, Map.of("uploads", ""), new byte[0]));
        writesAndReplaces();
        byte[] twoParts = new byte[(16 << 20) + 1];
        try (OutputFile file = BucketJobs.S3.create(at("large"))) {
            file.write(twoParts, 0, twoParts.length);
        }
        assertEquals(twoParts.length, server.get(bucket, "large").length);
        for (Request request : proxy.requests()) {
            assertTrue(
                    !request.method().equals("PUT") || request.header("x-amz-checksum-crc32") != null,
                    request::toString);
        }
    }

    @Test
    void aPolicyThatDemandsEncryptionGetsItsHeaders() throws Exception {
        String header = "x-amz-server-side-encryption";
        Predicate<Request> creates = request -> request.operation().matches("PutObject|CreateMultipartUpload");
        proxy.on(request -> true).dropHeaders(header + ".*");
        proxy.on(creates.and(request -> !"aws:kms".equals(request.header(header))
                        || !"alias/sales".equals(request.header(header + "-aws-kms-key-id"))))
                .answer(DENIED);
        proxy.on(creates.negate().and(request -> request.header(header) != null))
                .answer(Reply.error(400, "InvalidArgument"));
        assertTrue(refusal(at("out")).contains("AWS_SERVER_SIDE_ENCRYPTION"));
        useOptions("server_side_encryption = aws:kms", "sse_kms_key_id = alias/sales");
        writesAndReplaces();
    }

    @Test
    void theRequesterPaysOnlyIfAskedTo() throws Exception {
        proxy.on(request -> !"requester".equals(request.header("x-amz-request-payer"))
                        || !request.header("Authorization").contains("x-amz-request-payer"))
                .answer(DENIED);
        assertTrue(refusal(at("out")).contains("AWS_REQUEST_PAYER"));
        useOptions("request_payer = requester");
        writesAndReplaces();
    }

    @Test
    void aPublicBucketIsReadWithoutAKey() throws Exception {
        String policy = """
                {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": "*",
                 "Action": ["s3:GetObject", "s3:ListBucket"], "Resource": ["arn:aws:s3:::B", "arn:aws:s3:::B/*"]}]}
                """.replace(":B", ":" + bucket);
        assertEquals(
                204,
                server.send("PUT", "/" + bucket, Map.of("policy", ""), policy.getBytes(UTF_8))
                        .status());
        useOptions("no_sign_request = true");
        assertEquals(List.of("text\n"), BucketJobs.read(at("in")));
        assertTrue(refusal(at("out")).contains("denies access"));
        proxy.requests().forEach(request -> assertEquals(null, request.header("Authorization")));
    }

    /** Takes a key that MinIO restricts to the manual's policy, without one of its permissions. */
    private void useTheManualsPolicy(String without) throws IOException {
        String manual = Files.readString(Path.of("../docs/reference/buckets.md"));
        String policy = manual.split("```json", 2)[1].split("```", 2)[0].replace(":shop", ":" + bucket);
        server.newKey(policy.replace('"' + without + '"', "\"s3:GetBucketLocation\""))
                .forEach(System::setProperty);
    }

    @Test
    void theManualsPolicySuffices() throws Exception {
        useTheManualsPolicy("");
        writesAndReplaces();
        BucketJobs.run(BucketJobs.S3, BucketJobs.FileJob.class, List.of(at("one/file")), "whole", () -> {});
        assertEquals("whole", server.text(bucket, "one/file"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "s3:ListBucket",
                "s3:ListBucketMultipartUploads",
                "s3:GetObject",
                "s3:PutObject",
                "s3:DeleteObject",
                "s3:ListMultipartUploadParts",
                "s3:AbortMultipartUpload"
            })
    void aMissingPermissionIsNamed(String permission) throws IOException {
        useTheManualsPolicy(permission);
        String message = refusal(at("out"));
        Reply left = server.send("GET", "/" + bucket, Map.of("uploads", ""), new byte[0]);
        for (int i = 0; i < left.elements("Key").size(); i++) { // MinIO would list them in each other bucket too
            Map<String, String> upload =
                    Map.of("uploadId", left.elements("UploadId").get(i));
            server.send("DELETE", "/" + bucket + "/" + left.elements("Key").get(i), upload, new byte[0]);
        }
        assertTrue(message.matches("(?s).*The request needs " + permission + "\\b.*"), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET|PUT", "PUT"})
    void aDenialAboveTheOutputNamesTheRunsRecord(String methods) throws IOException {
        proxy.on(request -> request.method().matches(methods)
                        && !request.operation().equals("ListMultipartUploads")
                        && !(request.key() + request.query().getOrDefault("prefix", "")).matches("sales(/.*)?"))
                .answer(DENIED);
        String message = refusal(at("sales"));
        assertTrue(message.contains("record one directory above") && message.contains(at("sales/out")), message);
        BucketJobs.run(BucketJobs.S3, at("sales/out"), "text", () -> {});
    }

    @Test
    void aServerThatRefusesTheBucketInThePathIsUnderstood() {
        proxy.on(request -> true).answer(Reply.error(403, "SecondLevelDomainForbidden"));
        assertTrue(refusal(at("out")).contains("AWS_ADDRESSING_STYLE=virtual"));
    }
}
