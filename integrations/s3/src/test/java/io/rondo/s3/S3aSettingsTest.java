package io.rondo.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.BucketOptions;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;

/** Makes no client. */
class S3aSettingsTest {
    private static final Access OTHERWISE = new Access(
            Optional.of(URI.create("http://own")), Optional.of("north"), () -> AwsBasicCredentials.create("own", "s"));

    private static Access access(Map<String, String> hadoop, String bucket) {
        return new S3aSettings(hadoop::get, bucket).over(OTHERWISE);
    }

    @Test
    void theMostSpecificSettingCounts() {
        assertEquals(OTHERWISE, access(Map.of("fs.s3a.endpoint", "s3.amazonaws.com", "fs.s3a.access.key", ""), "a"));
        Map<String, String> hadoop = Map.of(
                "fs.s3a.endpoint", "all",
                "fs.s3a.access.key", "id",
                "fs.s3a.secret.key", "hush",
                "fs.s3a.bucket.b.endpoint", "b:9000",
                "fs.s3a.bucket.b.connection.ssl.enabled", "false",
                "fs.s3a.bucket.b.endpoint.region", "south");
        assertEquals("https://all", access(hadoop, "a").server());
        assertEquals("http://b:9000", access(hadoop, "b").server());
        assertEquals(Optional.of("south"), access(hadoop, "b").region());
        assertEquals(
                "id", access(hadoop, "b").credentials().resolveCredentials().accessKeyId());
        assertEquals(access(hadoop, "a"), access(hadoop, "c"));
    }

    @Test
    void encryptionAndThePayerAreFollowed() {
        Map<String, String> hadoop = Map.of(
                "fs.s3a.encryption.algorithm", "SSE-KMS",
                "fs.s3a.encryption.key", "alias/all",
                "fs.s3a.bucket.b.encryption.algorithm", "AES256",
                "fs.s3a.bucket.c.server-side-encryption.key", "alias/own",
                "fs.s3a.bucket.b.requester.pays.enabled", "true");
        assertEquals(
                BucketOptions.NONE.encrypted("aws:kms", "alias/all"),
                access(hadoop, "a").options());
        assertEquals(
                BucketOptions.NONE.encrypted("AES256", "").paid(true),
                access(hadoop, "b").options());
        assertEquals("alias/own", access(hadoop, "c").options().kmsKey());
    }

    @ParameterizedTest
    @CsvSource({
        "fs.s3a.endpoint, key:hush@host",
        "fs.s3a.encryption.algorithm, SSE-C",
        "fs.s3a.access.key, hush",
        "fs.s3a.secret.key, hush",
        "fs.s3a.assumed.role.arn, hush"
    })
    void whatCannotBeFollowedIsRefused(String name, String value) {
        RondoException refusal = assertThrows(RondoException.class, () -> access(Map.of(name, value), "a"));
        assertTrue(refusal.getMessage().contains(name));
        assertFalse(refusal.getMessage().contains("hush"));
    }
}
