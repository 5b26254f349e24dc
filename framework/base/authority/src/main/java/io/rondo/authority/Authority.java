package io.rondo.authority;

import io.rondo.base.disk.DataDirectory;
import io.rondo.base.disk.DirectoryKind;
import io.rondo.base.disk.Disk;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.Principal;
import io.rondo.base.security.Bundle;
import io.rondo.base.security.CertifiedKey;
import io.rondo.base.security.Pem;
import io.rondo.base.security.PrivateFiles;
import io.rondo.base.security.Secrets;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/**
 * The directory of a cluster's two authorities, one for ZooKeeper and one for everything else. It is locked while it is
 * open. Each file is replaced in one step, and {@link #renew} repairs a bundle after an interrupted command.
 *
 * <pre>
 * cluster.key, zookeeper.key  the authorities; no daemon needs them
 * zookeeper.secret            the password of the digest identity
 * issued.pem                  all certificates of the cluster's authority that have not expired
 * revoked.pem                 the revocation list
 * bundles/NAME/               the {@link Bundle} of a person or host
 * </pre>
 */
public final class Authority implements AutoCloseable {
    public static final Duration DEFAULT_LIFETIME = Duration.ofDays(365);
    /** Browsers import only files with a password. The file's mode protects it. */
    public static final String BROWSER_PASSWORD = "rondo";

    public static final String BROWSER_FILE = "browser.p12";

    private static final DirectoryKind KIND = DirectoryKind.of(
            "certificate authority",
            "(cluster|zookeeper)(-next|-previous)?\\.key|issued\\.pem",
            "bundles|revoked\\.pem|zookeeper\\.secret");
    private static final String ZOOKEEPER = "zookeeper";

    private final DataDirectory lock;
    private final Path directory;
    private final SigningKeys cluster;
    private final SigningKeys zooKeeper;

    /** A bundle, and the end of its certificates. */
    public record Issued(Holder holder, Instant expiry) {}

    private Authority(Path given) {
        lock = DataDirectory.take(given, KIND);
        directory = lock.path();
        cluster = new SigningKeys(directory, "cluster");
        zooKeeper = new SigningKeys(directory, ZOOKEEPER);
    }

    public static boolean exists(Path directory) {
        return Files.exists(directory.resolve("cluster.key"));
    }

    /** Throws USER {@code authority-exists} if there is one, and as {@link DataDirectory#take} does. */
    public static void create(Path directory) throws GeneralSecurityException, IOException {
        try (Authority authority = new Authority(directory)) {
            if (exists(directory)) {
                throw RondoException.user(
                        "authority-exists",
                        "There is an authority in " + directory
                                + " already. For another cluster, give --authority DIR.");
            }
            Secrets.generate(directory, List.of(ZOOKEEPER));
            authority.zooKeeper.create();
            authority.cluster.create(); // last, since it marks the authority as complete
        }
    }

    /** Throws USER {@code no-authority}. */
    public static Authority open(Path directory) {
        if (!exists(directory)) {
            throw RondoException.user(
                    "no-authority",
                    "There is no authority in " + directory
                            + ". Make one with bin/secrets init, or give --authority DIR.");
        }
        return new Authority(directory);
    }

    /** The bundle of a holder in an authority's directory. */
    public static Path bundle(Path authority, String name) {
        return authority.resolve("bundles").resolve(name);
    }

    public Path bundle(String name) {
        return bundle(directory, name);
    }

    /** Makes a holder's bundle anew, with new keys, and returns its directory. Earlier certificates stay valid. */
    public Path renew(Holder holder, Duration lifetime) throws GeneralSecurityException, IOException {
        Path bundle = bundle(holder.name());
        Instant expiry = Instant.now().plus(lifetime);
        for (PeerRole role : holder.roles()) {
            CertifiedKey key = cluster.issuer().issue(new Principal(role, holder.name()), holder.hosts(), expiry);
            // It is noted first, so that no certificate exists that cannot be revoked.
            PrivateFiles.write(directory.resolve("issued.pem"), Pem.of(unexpired()) + Pem.of(key.chain()));
            PrivateFiles.write(Bundle.of(bundle, role).key(), key.pem());
            if (role == PeerRole.CLIENT) {
                ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                key.keyStore("PKCS12", BROWSER_PASSWORD.toCharArray()).store(bytes, BROWSER_PASSWORD.toCharArray());
                PrivateFiles.write(bundle.resolve(BROWSER_FILE), bytes.toByteArray());
            }
        }
        if (holder.zooKeeper()) {
            X500Principal subject = new X500Principal("CN=" + holder.name() + ",OU=" + ZOOKEEPER);
            PrivateFiles.write(
                    Bundle.ofZooKeeper(bundle).key(),
                    zooKeeper
                            .issuer()
                            .issue(subject, holder.hosts(), expiry, false)
                            .pem());
            Secrets.share(directory, bundle, List.of(ZOOKEEPER));
        }
        writeTrust(holder);
        return bundle;
    }

    private void writeTrust(Holder holder) throws GeneralSecurityException, IOException {
        Path bundle = bundle(holder.name());
        PrivateFiles.write(bundle.resolve(Bundle.AUTHORITY), cluster.trusted());
        PrivateFiles.write(bundle.resolve(Bundle.REVOKED), text(Bundle.REVOKED));
        if (holder.zooKeeper()) {
            PrivateFiles.write(Bundle.ofZooKeeper(bundle).authorities(), zooKeeper.trusted());
        }
    }

    /** All bundles, sorted by name. */
    public List<Issued> bundles() throws GeneralSecurityException, IOException {
        PrivateFiles.makeDirectories(bundle(""));
        List<Issued> all = new ArrayList<>();
        try (Stream<Path> bundles = Files.list(bundle(""))) {
            for (Path bundle : bundles.sorted().toList()) {
                Set<PeerRole> roles = EnumSet.allOf(PeerRole.class);
                roles.removeIf(role -> !Files.exists(Bundle.of(bundle, role).key()));
                Path ofZooKeeper = Bundle.ofZooKeeper(bundle).key();
                Path any = roles.stream()
                        .map(role -> Bundle.of(bundle, role).key())
                        .findFirst()
                        .orElse(ofZooKeeper);
                if (Files.exists(any)) {
                    CertifiedKey key = CertifiedKey.parse(Files.readString(any));
                    all.add(new Issued(
                            new Holder(bundle.getFileName().toString(), key.hosts(), roles, Files.exists(ofZooKeeper)),
                            key.expiry()));
                }
            }
        }
        return all;
    }

    /** The revoked certificates that have not expired. */
    public List<X509Certificate> revoked() throws GeneralSecurityException, IOException {
        Optional<X509CRL> list = revocations();
        return unexpired().stream()
                .filter(certificate ->
                        list.isPresent() && list.get().getRevokedCertificate(certificate.getSerialNumber()) != null)
                .toList();
    }

    /**
     * Revokes all certificates that a person or host has ever got from the cluster's authority, and deletes the bundle.
     * Repeatable. Throws USER {@code no-such-holder}.
     */
    public void revoke(String name) throws GeneralSecurityException, IOException {
        List<X509Certificate> certificates = new ArrayList<>(unexpired());
        certificates.removeIf(certificate ->
                !Principal.of(certificate.getSubjectX500Principal()).name().equals(name));
        if (certificates.isEmpty()) {
            holder(name);
        }
        certificates.addAll(revoked());
        writeRevocations(certificates);
        Disk.deleteTree(bundle(name));
        for (Issued other : bundles()) {
            writeTrust(other.holder());
        }
    }

    /** Throws USER {@code no-such-holder} if there is no such bundle. */
    public Holder holder(String name) throws GeneralSecurityException, IOException {
        return bundles().stream()
                .map(Issued::holder)
                .filter(holder -> holder.name().equals(name))
                .findFirst()
                .orElseThrow(() -> RondoException.user(
                        "no-such-holder", "There is no bundle for " + name + ". bin/secrets list shows all."));
    }

    private void writeRevocations(List<X509Certificate> certificates) throws GeneralSecurityException, IOException {
        Instant earliest = revocations()
                .map(last -> last.getThisUpdate().toInstant().plusSeconds(1))
                .orElse(Instant.EPOCH);
        X509CRL list = cluster.issuer()
                .revocations(
                        certificates.stream()
                                .map(X509Certificate::getSerialNumber)
                                .distinct()
                                .toList(),
                        Collections.max(List.of(earliest, Instant.now())));
        PrivateFiles.write(directory.resolve(Bundle.REVOKED), Pem.of(list));
    }

    /**
     * Takes the next step of replacing an authority. The bundles must be copied to their holders before the step after
     * it.
     */
    public ReplacementStep replace(boolean ofZooKeeper, Duration lifetime)
            throws GeneralSecurityException, IOException {
        ReplacementStep step = (ofZooKeeper ? zooKeeper : cluster).advance();
        if (!ofZooKeeper) {
            writeRevocations(revoked());
        }
        for (Issued issued : bundles()) {
            Holder holder = issued.holder();
            if (step == ReplacementStep.NEW_ISSUES && (holder.zooKeeper() || !ofZooKeeper)) {
                renew(holder, lifetime);
            } else {
                writeTrust(holder);
            }
        }
        return step;
    }

    /** A certificate in memory, valid for an hour, with which to bring the revocation list to a cluster. */
    public Secrets messenger() throws GeneralSecurityException, IOException {
        CertifiedKey key = cluster.issuer()
                .issue(
                        new Principal(PeerRole.CLIENT, "(authority)"),
                        List.of(),
                        Instant.now().plus(Duration.ofHours(1)));
        return Secrets.of(new Bundle.Text(key.pem(), cluster.trusted(), text(Bundle.REVOKED)));
    }

    private Optional<X509CRL> revocations() throws GeneralSecurityException, IOException {
        String pem = text(Bundle.REVOKED);
        return pem.isEmpty() ? Optional.empty() : Optional.of(Pem.revocations(pem));
    }

    /** Includes those that expired in the last week, since clocks may be behind. */
    private List<X509Certificate> unexpired() throws GeneralSecurityException, IOException {
        String pem = text("issued.pem");
        Instant limit = Instant.now().minus(Duration.ofDays(7));
        return pem.isEmpty()
                ? List.of()
                : Pem.certificates(pem).stream()
                        .filter(certificate ->
                                certificate.getNotAfter().toInstant().isAfter(limit))
                        .toList();
    }

    private String text(String file) throws IOException {
        return Files.exists(directory.resolve(file)) ? Files.readString(directory.resolve(file)) : "";
    }

    @Override
    public void close() {
        lock.close();
    }
}
