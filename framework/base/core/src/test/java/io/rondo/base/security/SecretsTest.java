package io.rondo.base.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretsTest {
    @TempDir
    Path directory;

    @Test
    void aSecretThatOthersCanReadIsRefusedWithTheCommandToFixIt() throws IOException {
        Secrets.generate(directory, List.of("client"));
        Path file = directory.resolve("client.secret");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        RondoException refused = assertThrows(RondoException.class, () -> Secrets.load(directory));
        assertEquals("bad-secrets", refused.code());
        assertTrue(refused.getMessage().contains("chmod -R go= " + directory), refused.getMessage());
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--------"));
        assertFalse(Secrets.load(directory).isEmpty());
    }
}
