package io.rondo.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.BucketOptions;
import io.rondo.engine.data.storage.BucketOptions.Addressing;
import java.net.URI;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.profiles.ProfileFile;

class AwsConfigurationTest {
    private static final ProfileFile PROFILES = ProfileFile.builder()
            .type(ProfileFile.Type.CONFIGURATION)
            .content("""
                    [profile plain]
                    region = north
                    endpoint_url = http://plain
                    [profile split]
                    endpoint_url = http://plain
                    services = own
                    [profile strict]
                    s3 =
                      addressing_style = virtual
                      server_side_encryption = AES256
                    [services own]
                    s3 =
                      endpoint_url = http://own
                    """)
            .build();

    private static AwsConfiguration with(Map<String, String> environment) {
        return new AwsConfiguration(name -> null, environment::get, PROFILES);
    }

    private static String host(Map<String, String> environment) {
        return with(environment).endpoint().map(URI::getHost).orElse("");
    }

    @Test
    void theMostSpecificSettingCounts() {
        assertEquals("", host(Map.of("AWS_ENDPOINT_URL", "")));
        assertEquals("plain", host(Map.of("AWS_PROFILE", "plain")));
        assertEquals("own", host(Map.of("AWS_PROFILE", "split")));
        assertEquals("all", host(Map.of("AWS_PROFILE", "split", "AWS_ENDPOINT_URL", "http://all")));
        assertEquals("s3", host(Map.of("AWS_ENDPOINT_URL_S3", "http://s3:9000", "AWS_ENDPOINT_URL", "http://all")));
        assertEquals(Optional.empty(), with(Map.of()).region());
        assertEquals(Optional.of("north"), with(Map.of("AWS_PROFILE", "plain")).region());
        assertEquals(
                Optional.of("south"),
                with(Map.of("AWS_PROFILE", "plain", "AWS_DEFAULT_REGION", "south"))
                        .region());
    }

    @ParameterizedTest
    @CsvSource({"AWS_PROFILE, mistyped", "AWS_ENDPOINT_URL, host:9000", "AWS_ENDPOINT_URL, http://key:hush@host"})
    void whatCannotBeMeantIsRefused(String name, String value) {
        RondoException refusal = assertThrows(RondoException.class, () -> host(Map.of(name, value)));
        assertTrue(refusal.getMessage().contains(name));
        assertFalse(refusal.getMessage().contains("hush"));
    }

    @Test
    void anOptionOfOneBucketComesBeforeThatOfAllAndThatOfTheProfile() {
        Access.Source buckets = with(Map.of(
                        "AWS_PROFILE", "strict",
                        "AWS_REQUEST_PAYER", "requester",
                        "AWS_REQUEST_PAYER_MY_SALES", "false",
                        "AWS_SERVER_SIDE_ENCRYPTION_MY_SALES", "aws:kms",
                        "AWS_SSE_KMS_KEY_ID_MY_SALES", "alias/sales",
                        "AWS_NO_SIGN_REQUEST_OPEN_DATA", "YES"))
                .buckets();
        assertEquals(
                new BucketOptions(Addressing.VIRTUAL, "aws:kms", "alias/sales", false),
                buckets.to("my-sales").options());
        assertEquals(
                new BucketOptions(Addressing.VIRTUAL, "AES256", "", true),
                buckets.to("other").options());
        assertEquals(null, buckets.to("open.data").key().accessKeyId());
        assertEquals(buckets.to("other"), buckets.to("another"));
        assertFalse(buckets.to("other").equals(buckets.to("open.data")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "addressing_style",
                "server_side_encryption",
                "sse_kms_key_id",
                "request_payer",
                "no_sign_request"
            })
    void aBadOptionIsNamed(String name) {
        Access.Source buckets =
                with(Map.of("AWS_" + name.toUpperCase(Locale.ROOT), "hush")).buckets();
        String message =
                assertThrows(RondoException.class, () -> buckets.to("sales")).getMessage();
        assertTrue(message.contains(name) && message.contains("sales") && !message.contains("hush"), message);
    }

    @Test
    void missingCredentialsAreWorded() {
        var withoutKey = ProfileCredentialsProvider.builder()
                .profileFile(PROFILES)
                .profileName("plain")
                .build();
        Access access = new Access(Optional.of(URI.create("http://plain")), Optional.empty(), withoutKey);
        RondoException refusal = assertThrows(RondoException.class, access::key);
        assertEquals("bucket-credentials-missing", refusal.code());
        assertEquals(ErrorKind.USER, refusal.kind());
        assertTrue(refusal.getMessage().startsWith("There are no credentials for http://plain. Set AWS_ACCESS_KEY_ID"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"s3:/a", "s3:///a", "s3://host:9000/a", "s3://key:hu/sh@bucket/a"})
    void aPathNeedsABucketAndHoldsNoKey(String uri) {
        RondoException refusal = assertThrows(RondoException.class, () -> new S3Storage().resolve(uri, "a"));
        assertEquals("bad-path", refusal.code());
        assertFalse(refusal.getMessage().contains("hu/sh"));
    }
}
