package io.rondo.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.security.PrivateFiles;
import io.rondo.engine.data.storage.BucketGrant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Makes no client, and sends no request. */
class GrantsTest {
    private static final String ENDPOINT = "http://127.0.0.1:1";

    @TempDir
    Path directory;

    private BucketGrant ofFile(String text) throws IOException {
        PrivateFiles.write(directory.resolve("key"), text);
        return new S3Grants().ofFile(ENDPOINT, "here", directory.resolve("key"));
    }

    @Test
    void aKeyIsAskedForAgainOnlyWhenItsGrantSaysSo() {
        Iterator<BucketGrant> grants = List.of(
                        new BucketGrant(ENDPOINT, "here", "first", "secret", "", 0),
                        new BucketGrant(ENDPOINT, "here", "second", "secret", "token", Long.MAX_VALUE))
                .iterator();
        Access access = GrantedKey.access(bucket -> grants.next(), "sales");
        assertEquals("second", access.credentials().resolveCredentials().accessKeyId());
        assertEquals("second", access.credentials().resolveCredentials().accessKeyId());
    }

    @Test
    void aKeyThatExpiresIsRenewedBefore() throws IOException {
        Duration life = Duration.ofMinutes(4);
        Path answer = Files.writeString(
                directory.resolve("answer"), """
                {"Version": 1, "AccessKeyId": "id", "SecretAccessKey": "swordfish", "SessionToken": "token", "Expiration": "%s"}
                """.formatted(Instant.now().plus(life)));
        BucketGrant grant = ofFile("[default]\ncredential_process = cat " + answer + "\n");
        assertEquals("token", grant.sessionToken());
        assertTrue(grant.renewAfterMillis() <= life.toMillis() / 2);
        assertFalse(grant.toString().contains("swordfish"));
    }

    @Test
    void aDamagedOrOpenFileIsRefusedWithoutItsText() throws IOException {
        IOException damaged = assertThrows(IOException.class, () -> ofFile("[default]\nswordfish\n"));
        assertFalse(damaged.getMessage().contains("swordfish"));

        Path open =
                Files.setPosixFilePermissions(directory.resolve("key"), PosixFilePermissions.fromString("rw-r--r--"));
        IOException refused = assertThrows(IOException.class, () -> new S3Grants().ofFile(ENDPOINT, "here", open));
        assertTrue(refused.getMessage().contains("other users have access"), refused.getMessage());
    }
}
