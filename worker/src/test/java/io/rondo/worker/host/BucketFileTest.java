package io.rondo.worker.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BucketFileTest {
    private static final String GOOD = "[sales]\nregion = eu-west-1\ncredentials = profile sales\nusers = ann, bob\n";

    @TempDir
    Path directory;

    private BucketFile parse(String text) throws IOException {
        return BucketFile.of(
                        Files.writeString(directory.resolve("buckets"), text).toString(), false)
                .orElseThrow();
    }

    private static void assertNotAllowed(BucketFile file, String user, String bucket) {
        assertEquals(
                "bucket-not-allowed",
                assertThrows(RondoException.class, () -> file.grantsOf(user).of(bucket))
                        .code());
    }

    @Test
    void withoutAFileOnlyAWorkerAmongFriendsLendsItsCredentials() {
        assertTrue(BucketFile.of("", false).isEmpty());
        assertNotAllowed(BucketFile.of("", true).orElseThrow(), "ann", "sales");
    }

    @Test
    void namesMustMatchWhole() throws IOException {
        BucketFile file = parse("\uFEFF# ours\r\n" + GOOD.replace("bob\n", "bob # , carl\r\n"));
        assertNotAllowed(file, "an", "sales");
        assertNotAllowed(file, "carl", "sales");
        assertNotAllowed(file, "*", "sales");
        assertNotAllowed(file, "ann", "sales2");
    }

    @Test
    void mistakesAreNamedAndNeverQuoted() {
        assertRefused(GOOD + "aws_secret_access_key = swordfish\n", "line 5");
        assertRefused(GOOD + "users = swordfish\n", "line 5 repeats users");
        assertRefused(GOOD + GOOD, "line 5 repeats a bucket");
        assertRefused(GOOD + "endpoint = https://id:swordfish@host\n", "the endpoint of [sales]");
        assertRefused(GOOD.replace("profile sales", "swordfish"), "the credentials of [sales]");
        assertRefused(GOOD + "server_side_encryption = swordfish\n", "in [sales], server_side_encryption");
        assertRefused(GOOD.replace("users", "#"), "[sales] lacks users");
        assertRefused("users = swordfish\n" + GOOD, "line 1");
    }

    private void assertRefused(String text, String expected) {
        String message = assertThrows(RondoException.class, () -> parse(text)).getMessage();
        assertTrue(message.contains(expected), message);
        assertFalse(message.contains("swordfish"), message);
    }
}
