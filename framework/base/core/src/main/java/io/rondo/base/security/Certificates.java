package io.rondo.base.security;

import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.Principal;
import io.rondo.base.text.ShellWords;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate of one role of this process, and the certificates that it trusts. The bundle's files are read again
 * every few seconds, so a renewed bundle needs no restart. While they cannot be used, as in the middle of a copy, the
 * last good ones stay in force. Thread-safe.
 */
public final class Certificates {
    /** A warning is logged daily when a certificate expires within this time. */
    public static final Duration EXPIRY_WARNING = Duration.ofDays(30);

    private static final Logger LOG = LoggerFactory.getLogger(Certificates.class);
    private static final long RELOAD_NANOS = Duration.ofSeconds(2).toNanos();

    /** Empty for a task, whose certificate is in memory only. */
    private final Optional<Bundle> bundle;

    private volatile Version current;
    private volatile long readAt = System.nanoTime();
    private Instant nextWarning = Instant.MIN;
    private String lastFailure = "";

    /** The contents of a bundle at one time. */
    public record Version(Bundle.Text text, CertifiedKey own, KeyManagerFactory keys, Trust trust) {
        static Version of(Bundle.Text text) throws GeneralSecurityException, IOException {
            CertifiedKey own = CertifiedKey.parse(text.key());
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(own.keyStore("JKS", new char[0]), new char[0]); // PKCS #12 would take time to derive a key
            return new Version(text, own, keys, new Trust(text.authorities(), text.revocations()));
        }

        Version withRevocations(String list) throws GeneralSecurityException, IOException {
            return of(new Bundle.Text(text.key(), text.authorities(), list));
        }
    }

    private Certificates(Optional<Bundle> bundle, Bundle.Text text) throws GeneralSecurityException, IOException {
        this.bundle = bundle;
        this.current = Version.of(text);
    }

    /** Throws USER {@code bad-secrets} if a file cannot be used, and {@code not-authenticated} after the expiry. */
    public static Certificates load(Bundle bundle) {
        try {
            Certificates loaded = new Certificates(Optional.of(bundle), bundle.read());
            loaded.requireUnexpired();
            loaded.warnOfExpiry();
            return loaded;
        } catch (NoSuchFileException e) {
            throw Secrets.badSecrets(
                    bundle.key().getParent(),
                    new IOException(
                            "there is no " + e.getFile()
                                    + ". Commands need a bundle from bin/secrets user, daemons one from "
                                    + "bin/secrets daemon with their role.",
                            e));
        } catch (GeneralSecurityException | IOException e) {
            throw Secrets.badSecrets(bundle.key().getParent(), e);
        }
    }

    static Certificates of(Bundle.Text text) {
        try {
            return new Certificates(Optional.empty(), text);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalArgumentException("the engine has made a bad certificate", e);
        }
    }

    /** Gives a task, which has no files to read again, a new certificate and what its worker trusts now. */
    public synchronized void replace(Bundle.Text text) {
        current = of(text).current;
    }

    /** Returns the same object until a file or the revocation list changes. */
    public Version current() {
        if (System.nanoTime() - readAt > RELOAD_NANOS) {
            readAt = System.nanoTime();
            bundle.ifPresent(this::reload);
        }
        return current;
    }

    public Principal principal() {
        return Principal.of(current().own().certificate().getSubjectX500Principal());
    }

    /** Throws USER {@code not-authenticated}. A peer would only break off the handshake, which tells a person less. */
    public void requireUnexpired() {
        current().own().chain().forEach(Trust::requireCurrent);
    }

    private synchronized void reload(Bundle files) {
        try {
            Bundle.Text text = files.read();
            if (!text.equals(current.text())) {
                Version read = Version.of(text);
                String known = current.text().revocations();
                boolean outdated = read.trust().isSupersededBy(known); // an older copy must not undo a revocation
                Version next = outdated ? read.withRevocations(known) : read;
                current = next.text().equals(current.text()) ? current : next;
                if (outdated) {
                    PrivateFiles.write(files.revocations(), known);
                }
            }
            lastFailure = "";
        } catch (GeneralSecurityException | IOException e) {
            if (!e.toString().equals(lastFailure)) {
                LOG.warn(
                        "The bundle in {} cannot be read or updated, so what is in memory stays in force: {}",
                        files.key().getParent(),
                        e.toString());
            }
            lastFailure = e.toString();
        }
        warnOfExpiry();
    }

    private synchronized void warnOfExpiry() {
        Instant now = Instant.now();
        if (now.isAfter(nextWarning)
                && now.plus(EXPIRY_WARNING).isAfter(current.own().expiry())) {
            nextWarning = now.plus(Duration.ofDays(1));
            LOG.warn(
                    "The certificate {} is valid until {}. An administrator renews it with bin/secrets renew.",
                    current.own(),
                    current.own().expiry());
        }
    }

    /**
     * Takes a revocation list from anybody, if a trusted authority has signed it and it is later than the known one. It
     * is saved in the bundle for the next start.
     *
     * @return the list that is in force afterwards
     */
    public synchronized String offerRevocations(String list) {
        if (!list.equals(current().text().revocations()) && current.trust().isSupersededBy(list)) {
            try {
                current = current.withRevocations(Pem.of(Pem.revocations(list))); // drops unsigned text

            } catch (GeneralSecurityException | IOException e) {
                throw new IllegalStateException("all parts were parsed before", e);
            }
            bundle.ifPresent(this::reload);
        }
        return current.text().revocations();
    }

    /** The same without {@code rondo.host}. */
    public String advertised(String bindHost) {
        return advertised(bindHost, "");
    }

    /**
     * The host at which peers reach a server that listens on an address. Throws USER {@code bad-secrets} if they would
     * refuse the certificate for it.
     *
     * @param host {@code rondo.host}; empty for the bind address or, if that is a wildcard, the certificate's first
     *     name
     */
    public String advertised(String bindHost, String host) {
        CertifiedKey own = current().own();
        List<String> hosts = own.hosts();
        boolean ofPool = WorkerPool.holds(own.certificate());
        String wanted = Address.canonical(host.isEmpty() ? bindHost : host);
        if (Address.isWildcard(wanted)) {
            if (ofPool || hosts.isEmpty()) {
                throw RondoException.user(
                        "bad-secrets",
                        "The certificate " + own
                                + " names no host. Set rondo.host to the name or address by which"
                                + " other hosts reach this one.");
            }
            return hosts.get(0);
        }
        if (!ofPool && hosts.stream().noneMatch(wanted::equalsIgnoreCase)) {
            throw RondoException.user(
                    "bad-secrets",
                    "The certificate " + own + " is for the hosts " + hosts + ", but "
                            + (host.isEmpty()
                                    ? "rondo.bind is " + wanted + ". Set it or rondo.host"
                                    : "rondo.host is " + wanted + ". Set it")
                            + " to one of them, or make a bundle with bin/secrets daemon " + ShellWords.quoted(wanted)
                            + ". Workers on any host can share one from bin/secrets pool.");
        }
        return wanted;
    }
}
