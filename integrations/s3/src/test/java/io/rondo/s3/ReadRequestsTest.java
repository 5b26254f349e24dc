package io.rondo.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.testing.s3.FaultyProxy;
import io.rondo.testing.s3.ObjectServer;
import io.rondo.testing.s3.Reply;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;

/** What reads make of the answers of servers that are misconfigured, or are no servers for S3. */
@Tag("full")
class ReadRequestsTest {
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

    private static S3Storage storage() {
        Access access = new Access(Optional.of(proxy.endpoint()), Optional.of(ObjectServer.REGION), () -> KEY);
        return new S3Storage(bucket -> access);
    }

    private static String refusal() {
        return assertThrows(RondoException.class, () -> storage().stat("s3://bucket/a"))
                .getMessage();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "403 | <html><body>Forbidden<br></body></html> | denies access",
                "403 | no XML | denies access",
                "403 | <Error><Code>AccessDenied</Code><Message>User: x is not authorized to perform: kms:Decrypt on y</Message></Error> | needs kms:Decrypt",
                "405 | \"\" | answers HTTP 405",
                "400 | <Error><Code>InvalidRegion</Code><Message>expecting 'eu-1'</Message></Error> | AWS_REGION to eu-1"
            })
    void errorsAreWorded(int status, String body, String words) throws IOException {
        proxy.on(request -> true).answer(Reply.xml(status, body));
        String outcome = refusal();
        assertTrue(outcome.contains(words), outcome);
    }

    @Test
    void theBucketOfAnS3TableIsNamed() {
        proxy.on(request -> true).answer(Reply.error(405, "MethodNotAllowed"));
        String outcome = assertThrows(RondoException.class, () -> storage().list("s3://0f3a--table-s3/data"))
                .getMessage();
        assertTrue(outcome.contains("S3 Tables"), outcome);
    }

    @Test
    void aWebPageIsNoObject() throws IOException {
        Reply page = Reply.xml(200, "<html><br></html>").with("Content-Type", "text/html; charset=utf-8");
        proxy.on(request -> true).answer(page);
        S3Storage storage = storage();
        String outcome = refusal();
        assertTrue(outcome.contains("answers with a web page"), outcome);
        assertThrows(RondoException.class, () -> storage.list("s3://bucket"));

        proxy.reset();
        proxy.on(request -> true).answer(page.with("ETag", "\"stored\""));
        assertEquals("stored", storage.stat("s3://bucket/a").orElseThrow().identity());
    }

    @Test
    void aRelaysRedirectNamesItsServerAndNoRegion() throws IOException {
        proxy.on(request -> true)
                .answer(Reply.xml(301, "<html/>").with("Location", "https://127.0.0.1:1/bucket/a?token=secret"));
        String outcome = refusal();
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
        assertEquals("s3://bucket/a +", storage().list("s3://bucket").get(0).uri());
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
}
