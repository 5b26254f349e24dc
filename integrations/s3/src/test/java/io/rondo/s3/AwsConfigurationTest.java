package io.rondo.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import java.net.URI;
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
