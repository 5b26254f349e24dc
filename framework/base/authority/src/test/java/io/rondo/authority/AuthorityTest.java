package io.rondo.authority;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.security.Bundle;
import io.rondo.base.security.Certificates;
import io.rondo.base.security.Pem;
import io.rondo.base.security.PrivateFiles;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuthorityTest {
    @TempDir
    Path directory;

    private Authority authority;

    @BeforeEach
    void create() throws Exception {
        Authority.create(directory.resolve("ours"));
        authority = Authority.open(directory.resolve("ours"));
    }

    @AfterEach
    void close() {
        authority.close();
    }

    private Certificates load(String name) {
        return Certificates.load(Bundle.of(authority.bundle(name), PeerRole.CLIENT));
    }

    private Certificates.Version person(String name) throws Exception {
        authority.renew(Holder.person(name), Authority.DEFAULT_LIFETIME);
        return load(name).current();
    }

    private static boolean accepts(Certificates.Version one, Certificates.Version other) {
        try {
            one.trust().check(other.own().chain());
            return true;
        } catch (RondoException e) {
            return false;
        }
    }

    @Test
    void aRevocationCoversTheCertificatesFromBeforeARenewal() throws Exception {
        Certificates.Version first = person("ann");
        Certificates.Version second = person("ann");
        assertTrue(accepts(person("bob"), first));
        authority.revoke("ann");
        assertFalse(accepts(load("bob").current(), first) || accepts(load("bob").current(), second));
    }

    @Test
    void onlyALaterListOfTheOwnAuthorityIsTakenAndItIsSaved() throws Exception {
        person("ann");
        person("eve");
        authority.revoke("ann");
        String earlier = person("bob").text().revocations();
        authority.revoke("eve");
        String later = load("bob").current().text().revocations();
        PrivateFiles.write(authority.bundle("bob").resolve(Bundle.REVOKED), earlier);
        Certificates bob = load("bob");
        String forged = Pem.of(new CertificateIssuer(CertificateIssuer.newAuthority("other"))
                .revocations(List.of(), Instant.now().plusSeconds(1_000)));
        for (String offered : List.of(later, earlier, forged, "", "nonsense")) {
            assertEquals(later, bob.offerRevocations(offered));
        }
        assertEquals(later, load("bob").current().text().revocations());
    }

    @Test
    void bundlesOfNeighbouringStepsOfAReplacementAcceptEachOther() throws Exception {
        Certificates.Version revoked = person("eve");
        authority.revoke("eve");
        Certificates.Version first = person("ann");
        Certificates.Version before = first;
        for (ReplacementStep step : ReplacementStep.values()) {
            assertEquals(step, authority.replace(false, Authority.DEFAULT_LIFETIME));
            Certificates.Version now = load("ann").current();
            assertTrue(accepts(now, before) && accepts(before, now), step::name);
            assertFalse(accepts(now, revoked), step::name);
            before = now;
        }
        assertFalse(accepts(before, first));
    }

    @Test
    void namesThatCouldMeanSomethingElseAreRefused() {
        for (String name : List.of("", "..", "a/b", "a,OU=master", "rondo", "-x", "a b", "a\n", "x".repeat(65))) {
            assertEquals(
                    "bad-name",
                    assertThrows(RondoException.class, () -> Holder.person(name))
                            .code());
        }
        for (String name : List.of("", "..", "*.example.org", "a:7000", "a/b")) {
            assertEquals(
                    "bad-name",
                    assertThrows(RondoException.class, () -> Holder.host(List.of(name), Set.of(), true))
                            .code());
        }
    }

    @Test
    void aChainMayEndWithTheAuthorityAndWithNothingElse() throws Exception {
        Certificates.Version ann = person("ann");
        ann.trust()
                .check(List.of(
                        ann.own().certificate(),
                        Pem.certificates(ann.text().authorities()).get(0)));
        List<X509Certificate> padded = List.of(
                ann.own().certificate(), CertificateIssuer.newAuthority("other").certificate());
        assertThrows(RondoException.class, () -> ann.trust().check(padded));
    }
}
