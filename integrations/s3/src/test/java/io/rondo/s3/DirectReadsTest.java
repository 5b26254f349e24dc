package io.rondo.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.testing.s3.FaultyProxy;
import io.rondo.testing.s3.ObjectServer;
import io.rondo.testing.s3.Reply;
import io.rondo.testing.s3.Request;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;

/** The SDK's client is the oracle for what is sent, and for what an answer means. */
@Tag("process")
class DirectReadsTest {
    private static final AwsCredentials KEY = AwsBasicCredentials.create("made", "up");

    private static ObjectServer server;
    private static FaultyProxy proxy;

    @BeforeAll
    static void start() throws IOException {
        server = new ObjectServer(ObjectServer.Kind.MINIO);
        proxy = new FaultyProxy(server);
    }

    @AfterAll
    static void stop() throws IOException {
        if (server != null) {
            server.close();
            proxy.close();
        }
    }

    @BeforeEach
    void heal() {
        proxy.reset();
    }

    private static S3Storage storage(String path, String region, AwsCredentials key) {
        Access access = new Access(Optional.of(URI.create(proxy.endpoint() + path)), Optional.of(region), () -> key);
        return new S3Storage(bucket -> access);
    }

    /** Returns the outcome and the requests, which are the same on both ways. */
    private static String sameAsClient(S3Storage storage, String key) throws IOException {
        List<String> traces = new ArrayList<>();
        for (String suffix : List.of("", ClientReadsTest.SUFFIX)) {
            int before = proxy.requests().size();
            StringBuilder trace = new StringBuilder();
            try {
                trace.append(storage.stat("s3://bucket" + suffix + "/" + key));
            } catch (RondoException e) {
                trace.append(e.getMessage());
            }
            for (Request request : proxy.requests().stream().skip(before).toList()) {
                assertEquals(suffix.isEmpty(), request.header("User-Agent").equals("rondo"));
                trace.append(Arrays.asList(
                        request.toString().split("\\?", 2)[0],
                        request.query(),
                        request.header("Host"),
                        request.header("X-Amz-Security-Token"),
                        String.valueOf(request.header("Authorization")).replaceAll("/\\d{8}|,.*", "")));
            }
            traces.add(trace.toString().replace(ClientReadsTest.SUFFIX, ""));
        }
        assertEquals(traces.get(1), traces.get(0));
        return traces.get(0);
    }

    private static void answerThatNothingIsThere() {
        proxy.on("ListObjectsV2").answer(Reply.xml(200, "<R><IsTruncated>false</IsTruncated></R>"));
        proxy.on(request -> request.method().equals("HEAD")).answer(Reply.error(404, "NoSuchKey"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/a", "a//b", "a/../b", "./a", "a b+c~*%2F", "a?b#c&d=e;f:g@h\\i", "日本😀\t"})
    void keysAreSentAlike(String key) throws IOException {
        answerThatNothingIsThere();
        sameAsClient(storage("", ObjectServer.REGION, KEY), key);
    }

    @Test
    void endpointsRegionsAndKeysAreSentAlike() throws IOException {
        answerThatNothingIsThere();
        proxy.on("GetObject").answer(Reply.xml(200, "<R><IsTruncated>false</IsTruncated></R>"));
        for (String path : List.of("/", "/below", "/far/below/")) {
            sameAsClient(storage(path, "eu-west-1", KEY), "a");
        }
        sameAsClient(storage("", "aws-global", KEY), "a");
        sameAsClient(storage("", "auto", AwsSessionCredentials.create("made", "up", "token")), "a");
        sameAsClient(storage("", "auto", AnonymousCredentialsProvider.create().resolveCredentials()), "a");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "403 | <html><body>Forbidden<br></body></html> | denies access",
                "403 | no XML | denies access",
                "405 | \"\" | answers HTTP 405",
                "400 | <Error><Code>InvalidRegion</Code><Message>expecting 'eu-1'</Message></Error> | AWS_REGION to eu-1"
            })
    void errorsMeanTheSame(int status, String body, String words) throws IOException {
        proxy.on(request -> true).answer(Reply.xml(status, body));
        String outcome = sameAsClient(storage("", ObjectServer.REGION, KEY), "a");
        assertTrue(outcome.contains(words), outcome);
    }

    @Test
    void aWebPageIsNoObject() throws IOException {
        Reply page = Reply.xml(200, "<html/>").with("Content-Type", "text/html; charset=utf-8");
        proxy.on(request -> true).answer(page);
        S3Storage storage = storage("", ObjectServer.REGION, KEY);
        String outcome = sameAsClient(storage, "a");
        assertTrue(outcome.contains("answers with a web page"), outcome);
        assertThrows(RondoException.class, () -> storage.list("s3://bucket"));

        proxy.reset();
        proxy.on(request -> true).answer(page.with("ETag", "\"stored\""));
        outcome = sameAsClient(storage, "a");
        assertTrue(outcome.contains("stored"), outcome);
    }

    @Test
    void aRelaysRedirectNamesItsServerAndNoRegion() throws IOException {
        proxy.on(request -> true)
                .answer(Reply.xml(301, "<html/>").with("Location", "https://127.0.0.1:1/bucket/a?token=secret"));
        String outcome = sameAsClient(storage("", ObjectServer.REGION, KEY), "a");
        assertTrue(outcome.contains("redirects to https://127.0.0.1:1. Set AWS_ENDPOINT_URL"), outcome);
    }

    @Test
    void aListingThatCannotBeReadIsAskedForAgain() throws IOException {
        List<String> objects = List.of(
                "<Size>1</Size>",
                "<Key>a</Key>",
                "<Key>%</Key><Size>1</Size>",
                "<Key>a</Key><Size>1</Size><LastModified>now</LastModified>",
                "<Key>a+%2B</Key><Size>1</Size>");
        for (int i = 0; i < objects.size(); i++) {
            proxy.on("ListObjectsV2")
                    .nth(i + 1)
                    .answer(Reply.xml(
                            200,
                            "<R><IsTruncated>false</IsTruncated><Contents>" + objects.get(i)
                                    + "</Contents><EncodingType>url</EncodingType></R>"));
        }
        assertEquals(
                "s3://bucket/a +",
                storage("", ObjectServer.REGION, KEY).list("s3://bucket").get(0).uri());
    }

    @Test
    void warmingUpSendsNothingAndAsksForNoKey() {
        Access access = new Access(Optional.of(proxy.endpoint()), Optional.of(ObjectServer.REGION), () -> {
            throw new AssertionError("asked for a key");
        });
        S3Storage storage = new S3Storage(bucket -> access);
        storage.warmUp("s3://bucket/a");
        assertThrows(RondoException.class, () -> storage.warmUp("s3:/a"));
        assertEquals(List.of(), proxy.requests());
    }

    @Test
    void anEndpointBehindAProxyIsLeftToTheClient() {
        Access access = new Access(Optional.of(proxy.endpoint()), Optional.of(ObjectServer.REGION), () -> KEY);
        Properties before = (Properties) System.getProperties().clone();
        try {
            System.setProperty("http.proxyHost", proxy.endpoint().getHost());
            System.setProperty(
                    "http.proxyPort", Integer.toString(proxy.endpoint().getPort()));
            System.setProperty("http.nonProxyHosts", "other");
            assertFalse(DirectReads.of(access).isPresent());
            System.setProperty("http.nonProxyHosts", "other|127.*");
            assertTrue(DirectReads.of(access).isPresent());
        } finally {
            System.setProperties(before);
        }
    }

    @Test
    void amazonsOwnServiceIsLeftToTheClient() {
        assertFalse(DirectReads.of(new Access(Optional.empty(), Optional.of("eu-west-1"), () -> KEY))
                .isPresent());
    }
}
