package io.rondo.base.security;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.base.error.RondoException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Passes that are not valid are refused. */
class AuthenticatorTest {
    @TempDir
    Path directory;

    private Authenticator master;
    private Authenticator worker;

    @BeforeEach
    void generate() {
        Secrets.generate(directory.resolve("all"), List.of("worker", "master"));
        Secrets.share(directory.resolve("all"), directory.resolve("worker"), List.of("worker"));
        master = new Authenticator(Secrets.load(directory.resolve("all")), "master");
        worker = new Authenticator(Secrets.load(directory.resolve("worker")), "worker");
    }

    private void isRefused(String purpose, String pass) {
        RondoException refused = assertThrows(RondoException.class, () -> master.check(purpose, pass), pass);
        assertEquals("not-authenticated", refused.code());
    }

    @Test
    void aPassIsValidOnceForOnePurpose() {
        String pass = worker.pass("jobs/poll");
        isRefused("jobs/kill", pass);
        assertEquals(new Authenticator.Proof("worker", ""), master.check("jobs/poll", pass));
        isRefused("jobs/poll", pass);
    }

    @Test
    void aServerWithoutSecretsBelievesNobody() {
        String unsigned = new Authenticator(Secrets.none(), "worker").pass("p");
        isRefused("p", unsigned);
        master = new Authenticator(Secrets.none(), "master");
        isRefused("p", unsigned);
    }

    @Test
    void missingAndMalformedPassesAreRefused() {
        for (String pass :
                new String[] {null, "", "worker", "worker.1.2.3.4", "....", "worker.x.y.z.w", "\u0000.1.2.3.4"}) {
            isRefused("p", pass);
        }
    }

    @Test
    void everyChangedCharacterIsDetected() {
        String pass = worker.pass("p");
        for (int i = 0; i < pass.length(); i++) {
            char other = pass.charAt(i) == '1' ? '2' : '1';
            isRefused("p", pass.substring(0, i) + other + pass.substring(i + 1));
        }
    }

    @Test
    void aWorkerCannotPretendToBeAMaster() {
        Authenticator pretender = new Authenticator(Secrets.load(directory.resolve("worker")), "master");
        assertEquals(
                "bad-secrets",
                assertThrows(RondoException.class, () -> pretender.pass("p")).code());
        isRefused("p", worker.pass("p").replaceFirst("worker", "master"));
    }

    @Test
    void aPassOfAnotherClusterIsRefused() {
        Secrets.generate(directory.resolve("other"), List.of("worker"));
        isRefused("p", new Authenticator(Secrets.load(directory.resolve("other")), "worker").pass("p"));
    }

    @Test
    void anExpiredPassIsRefused() {
        byte[] secret = Secrets.load(directory.resolve("worker")).of("worker");
        for (long minutes : new long[] {-6, 6}) {
            String head = "worker." + (System.currentTimeMillis() + minutes * 60_000) + ".abc.1";
            isRefused("p", head + "." + HexFormat.of().formatHex(Authenticator.hmac(secret, "p", head)));
        }
    }

    /** A busy client makes hundreds of thousands of calls within a few minutes. */
    @Test
    @Tag("full")
    void theNumberOfCallsIsNotLimited() {
        for (int i = 0; i < 250_000; i++) {
            master.check("p", worker.pass("p"));
        }
    }

    @Test
    void passesMayArriveInAnyOrderAndAreValidOnce() {
        List<String> passes = new ArrayList<>();
        for (int i = 0; i < 2_000; i++) {
            passes.add(worker.pass("p"));
        }
        Collections.shuffle(passes, new Random(4));
        passes.forEach(pass -> master.check("p", pass));
        passes.forEach(pass -> isRefused("p", pass));
    }

    @Test
    void aPassThatIsFarBehindIsRefused() {
        String slow = worker.pass("p");
        for (int i = 0; i < ReplayWindow.WIDTH; i++) {
            master.check("p", worker.pass("p"));
        }
        isRefused("p", slow);
    }

    @Test
    void withoutCertificatesOnlyLoopbackIsAccepted() {

        assertDoesNotThrow(() -> Secrets.requireLoopback("127.0.0.1"));
        assertDoesNotThrow(() -> Secrets.requireLoopback("localhost"));
        for (String host : new String[] {"0.0.0.0", "::", "10.1.2.3", "example.org", "127.example.org"}) {
            RondoException refused = assertThrows(RondoException.class, () -> Secrets.requireLoopback(host), host);
            assertEquals("insecure-bind", refused.code());
        }
    }
}
