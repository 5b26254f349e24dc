package io.rondo.authority;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Closer;
import io.rondo.base.net.Tls;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.Principal;
import io.rondo.base.security.Bundle;
import io.rondo.base.security.Certificates;
import io.rondo.base.security.CertifiedKey;
import io.rondo.base.security.PrivateFiles;
import io.rondo.base.security.Secrets;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What RPC and bulk transfer both do with the certificates of a real authority, over real sockets. */
abstract class TlsContract {
    private static final Duration YEAR = Authority.DEFAULT_LIFETIME;
    private static final String MESSAGE = "confidential ".repeat(4_000);
    private static final Holder HOST =
            Holder.host(List.of("127.0.0.1"), Set.of(PeerRole.STORAGE, PeerRole.MASTER, PeerRole.WEB), false);

    @TempDir
    Path directory;

    final Closer closer = new Closer();
    final List<String> served = new CopyOnWriteArrayList<>();
    Authority authority;
    private Secrets host;
    Address server;

    /** Starts a server that echoes, and notes each caller in {@link #served}. */
    abstract Address serve(PeerRole role, Secrets secrets, String bind, String announced);

    Address serve(PeerRole role, Secrets secrets) {
        return serve(role, secrets, "127.0.0.1", "");
    }

    /** Returns a function that sends a text and returns the echo. It keeps its connections. */
    abstract Echo client(PeerRole role, Secrets secrets);

    interface Echo {
        String send(Address to, String text) throws IOException;
    }

    @BeforeEach
    void start() throws Exception {
        authority = authority("ours");
        host = Secrets.load(authority.renew(HOST, YEAR));
        server = serve(PeerRole.STORAGE, host);
    }

    @AfterEach
    void stop() {
        closer.close();
    }

    Authority authority(String name) throws Exception {
        Authority.create(directory.resolve(name));
        return closer.add(Authority.open(directory.resolve(name)));
    }

    Echo person(String name) throws Exception {
        return client(PeerRole.CLIENT, Secrets.load(authority.renew(Holder.person(name), YEAR)));
    }

    private Certificates.Version ofHost(PeerRole role) {
        return host.certificates(role).orElseThrow().current();
    }

    private Secrets issuedBy(PeerRole issuer, Principal holder, Duration lifetime) throws Exception {
        CertifiedKey key = new CertificateIssuer(ofHost(issuer).own())
                .issue(holder, List.of(), Instant.now().plus(lifetime));
        return Secrets.of(new Bundle.Text(key.pem(), ofHost(issuer).text().authorities(), ""));
    }

    void assertRefused(String why, Echo client, Address to) {
        int before = served.size();
        Exception refusal = assertThrows(Exception.class, () -> client.send(to, MESSAGE));
        assertTrue(String.valueOf(refusal.getMessage()).contains(why), refusal::toString);
        assertEquals(before, served.size());
    }

    @Test
    void theServerLearnsTheCallersNameAndTheNetworkNothing() throws Exception {
        Wiretap tap = closer.add(new Wiretap(server, Wiretap.Damage.NONE));
        assertEquals(MESSAGE, person("annabelle").send(tap.address(), MESSAGE));
        assertEquals(List.of("client annabelle"), served);
        String wire = new String(tap.sent(), StandardCharsets.ISO_8859_1);
        assertTrue(wire.startsWith("\026\003"));
        assertFalse(wire.contains("confidential") || wire.contains("annabelle"));
    }

    @Test
    void aReplayedConnectionDoesNothing() throws Exception {
        Wiretap tap = closer.add(new Wiretap(server, Wiretap.Damage.NONE));
        person("ann").send(tap.address(), MESSAGE);
        try (Socket replay = new Socket(server.host(), server.port())) {
            replay.getOutputStream().write(tap.sent());
            replay.getInputStream().readAllBytes();
        } catch (SocketException reset) { // the server has hung up before it read everything
        }
        assertEquals(1, served.size());
    }

    @Test
    void aChangedOrCutMessageDoesNothing() throws Exception {
        assertRefused(
                "",
                person("ann"),
                closer.add(new Wiretap(server, Wiretap.Damage.CHANGE)).address());
        assertRefused(
                "",
                person("ann"),
                closer.add(new Wiretap(server, Wiretap.Damage.CUT)).address());
    }

    @Test
    void aCallerWithoutCertificateIsRefusedAndCanFindOutWhy() {
        assertRefused("", client(PeerRole.CLIENT, Secrets.none()), server);
        assertTrue(Tls.isSpokenAt(server));
        assertFalse(Tls.isSpokenAt(serve(PeerRole.STORAGE, Secrets.none())));
    }

    @Test
    void anotherAuthorityIsRefusedByBothSides() throws Exception {
        Path foreign = authority("theirs").renew(Holder.person("ann"), YEAR);
        assertRefused("another authority", client(PeerRole.CLIENT, Secrets.load(foreign)), server);
        PrivateFiles.write(
                foreign.resolve(Bundle.AUTHORITY),
                ofHost(PeerRole.STORAGE).text().authorities());
        assertRefused("", client(PeerRole.CLIENT, Secrets.load(foreign)), server);
    }

    @Test
    void anExpiredCertificateIsNamedAsSuch() throws Exception {
        assertRefused(
                "expired at",
                client(
                        PeerRole.TASK,
                        issuedBy(PeerRole.MASTER, new Principal(PeerRole.TASK, "ann", "j1-1"), Duration.ofMinutes(-1))),
                server);
    }

    @Test
    void aRevokedCertificateIsRefusedAndTheNextOfThatPersonServed() throws Exception {
        Echo lost = person("ann");
        authority.revoke("ann");
        host.certificates(PeerRole.STORAGE)
                .orElseThrow()
                .offerRevocations(Files.readString(directory.resolve("ours").resolve(Bundle.REVOKED)));
        assertRefused("was revoked", lost, server);
        assertEquals("hello", person("ann").send(server, "hello"));
    }

    @Test
    void aServerMustHaveTheRightNameAndRoleAndNotBeRevoked() throws Exception {
        assertRefused("not trusted", person("ann"), new Address("localhost", server.port()));
        assertRefused("certificate of the web", person("ann"), serve(PeerRole.WEB, host));
        authority.revoke(HOST.name());
        assertRefused("was revoked", person("ann"), server);
    }

    @Test
    void aServerAnnouncesItsHostWhereverItListens() throws Exception {
        Secrets named = Secrets.load(
                authority.renew(Holder.host(List.of("other", "localhost"), Set.of(PeerRole.STORAGE), false), YEAR));

        Address announced = serve(PeerRole.STORAGE, named, "127.0.0.1", "localhost");

        assertEquals("localhost", announced.host());
        assertEquals("hello", person("ann").send(announced, "hello"));
        String why = assertThrows(RondoException.class, () -> serve(PeerRole.STORAGE, host, "127.0.0.1", "b"))
                .getMessage();
        assertTrue(why.contains("rondo.host is b") && why.contains("bin/secrets daemon b"), why);
    }

    @Test
    void anIpv6AddressFitsHoweverItIsWritten() throws Exception {
        assumeTrue(NetworkInterface.getByInetAddress(InetAddress.getByName("::1")) != null, "no IPv6");
        Secrets six = Secrets.load(
                authority.renew(Holder.host(List.of("0:0:0:0:0:0:0:01"), Set.of(PeerRole.STORAGE), false), YEAR));

        Address announced = serve(PeerRole.STORAGE, six, "[::1]", "0::1");

        assertEquals("[::1]:" + announced.port(), announced.toString());
        assertEquals("hello", person("ann").send(Address.parse(announced.toString()), "hello"));
    }

    @Test
    void aPoolCannotPoseAsMasterOrStorageNode() throws Exception {
        Path pool = authority.renew(Holder.pool("localhost"), YEAR);
        Files.copy(pool.resolve("worker.pem"), pool.resolve("storage.pem"));

        Address posing = serve(PeerRole.STORAGE, Secrets.load(pool), "127.0.0.1", "localhost");

        assertRefused("not trusted", person("ann"), posing);
    }

    @Test
    void onlyMastersIssueCertificatesAndOnlyForTasks() throws Exception {
        Principal task = new Principal(PeerRole.TASK, "ann", "j1-1");
        client(PeerRole.TASK, issuedBy(PeerRole.MASTER, task, YEAR)).send(server, "hello");
        assertEquals(List.of("task ann of j1-1"), served);
        assertRefused("", client(PeerRole.TASK, issuedBy(PeerRole.STORAGE, task, YEAR)), server);
        assertRefused(
                "may not issue",
                client(PeerRole.CLIENT, issuedBy(PeerRole.MASTER, new Principal(PeerRole.CLIENT, "ann"), YEAR)),
                server);
    }

    @Test
    void aTasksCertificateIsRevokedWithThatOfItsSubmitter() throws Exception {
        Path ann = authority.renew(Holder.person("ann"), YEAR);
        String serial = CertifiedKey.parse(Files.readString(ann.resolve("client.pem")))
                .certificate()
                .getSerialNumber()
                .toString(16);
        Secrets task = issuedBy(PeerRole.MASTER, new Principal(PeerRole.TASK, "ann", "j1-1", serial), YEAR);
        assertEquals("hello", client(PeerRole.TASK, task).send(server, "hello"));

        authority.revoke("ann");
        host.certificates(PeerRole.STORAGE)
                .orElseThrow()
                .offerRevocations(Files.readString(directory.resolve("ours").resolve(Bundle.REVOKED)));

        assertRefused("job's submitter", client(PeerRole.TASK, task), server);
    }
}
