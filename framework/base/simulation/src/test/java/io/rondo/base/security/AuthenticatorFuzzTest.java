package io.rondo.base.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.base.error.RondoException;
import io.rondo.testing.fuzz.DecoderFuzz;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mutated passes are refused with the declared exceptions. */
class AuthenticatorFuzzTest {
    private static final int PASSES = 50;

    @TempDir
    Path directory;

    @Test
    void passesOfStrangers() throws Exception {
        Secrets.generate(directory, List.of("worker", "master"));
        Authenticator authenticator = new Authenticator(Secrets.load(directory), "worker");
        Set<String> real = new HashSet<>();
        while (real.size() < PASSES) {
            real.add(authenticator.pass("bulk"));
        }
        List<byte[]> good = real.stream()
                .map(pass -> pass.getBytes(StandardCharsets.ISO_8859_1))
                .toList();
        DecoderFuzz.run(
                "passes",
                good,
                bytes -> {
                    String pass = new String(bytes, StandardCharsets.ISO_8859_1);
                    authenticator.check("bulk", pass);
                    // Each pass is valid once, so this was a real one, perhaps with trailing dots, which have no
                    // meaning.
                    assertEquals(true, real.contains(pass.replaceAll("\\.+$", "")), pass);
                },
                List.of(RondoException.class));
    }
}
