package io.rondo.base.security;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.Principal;
import io.rondo.base.text.Excerpt;
import io.rondo.base.text.Json;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.cert.CRLException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Decides which certificates are accepted: by the JDK's validation of chains (RFC 5280), and by one revocation list.
 * Serial numbers are random, so that list serves all authorities. Thread-safe.
 */
public final class Trust {
    private static final int MAX_REMEMBERED = 10_000;

    private final List<X509Certificate> authorities;
    private final Optional<X509CRL> revocations;
    private final X509ExtendedTrustManager validator;
    /** The digests of chains whose signatures are right, since each call is checked. */
    private final Set<ByteBuffer> verified = ConcurrentHashMap.newKeySet();

    /** Throws if no authority has signed the list. */
    Trust(String authorityPem, String revocationPem) throws GeneralSecurityException, IOException {
        authorities = Pem.certificates(authorityPem);
        revocations = revocationPem.isEmpty() ? Optional.empty() : Optional.of(Pem.revocations(revocationPem));
        if (revocations.isPresent() && !isSigned(revocations.get())) {
            throw new CRLException("the revocation list is from another authority");
        }
        KeyStore anchors = KeyStore.getInstance("JKS");
        anchors.load(null, null);
        for (X509Certificate authority : authorities) {
            anchors.setCertificateEntry(authority.getSerialNumber().toString(), authority);
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(anchors);
        validator = (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    }

    private boolean isSigned(X509CRL list) {
        return authorities.stream().anyMatch(authority -> {
            try {
                list.verify(authority.getPublicKey());
                return true;
            } catch (GeneralSecurityException e) {
                return false;
            }
        });
    }

    /**
     * Whether a text is a later revocation list of a trusted authority. Each list has a later date than the one before.
     */
    boolean isSupersededBy(String revocationPem) {
        try {
            X509CRL list = Pem.revocations(revocationPem);
            return revocations.map(known -> issued(list).isAfter(issued(known))).orElse(true) && isSigned(list);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private static Instant issued(X509CRL list) {
        return list.getThisUpdate().toInstant();
    }

    /** Checks chains and host names in a handshake. It knows nothing of revocations and roles. */
    public X509ExtendedTrustManager validator() {
        return validator;
    }

    /**
     * Checks the chain of a peer that has proved in a handshake that it has the key. Throws USER {@code
     * not-authenticated} with the reason.
     */
    public void check(List<X509Certificate> chain) {
        if (chain.isEmpty()) {
            throw RondoException.user(
                    ErrorCode.NOT_AUTHENTICATED,
                    "The caller has shown no certificate. An administrator makes one with bin/secrets user NAME.");
        }
        for (X509Certificate certificate : chain) {
            requireCurrent(certificate);
            if (isRevoked(certificate.getSerialNumber())) {
                throw refused(certificate, "was revoked. Ask an administrator for a new one");
            }
        }
        ByteBuffer digest = digest(chain);
        if (!verified.contains(digest)) {
            verify(chain);
            if (verified.size() >= MAX_REMEMBERED) {
                verified.clear();
            }
            verified.add(digest);
        }
    }

    /**
     * Unlike a trust manager, this takes the chain in its order, so the second certificate is the issuer of the first.
     */
    private void verify(List<X509Certificate> chain) {
        try {
            PKIXParameters parameters = new PKIXParameters(authorities.stream()
                    .map(authority -> new TrustAnchor(authority, null))
                    .collect(Collectors.toSet()));
            parameters.setRevocationEnabled(false);
            List<X509Certificate> path = belowAuthority(chain);
            CertPathValidator.getInstance("PKIX")
                    .validate(CertificateFactory.getInstance("X.509").generateCertPath(path), parameters);
        } catch (GeneralSecurityException e) {
            throw refused(
                    chain.get(0),
                    "is from another authority than this bundle's. Both sides need current bundles of the"
                            + " same cluster");
        }
    }

    private static ByteBuffer digest(List<X509Certificate> chain) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (X509Certificate certificate : chain) {
                digest.update(certificate.getEncoded());
            }
            return ByteBuffer.wrap(digest.digest());
        } catch (GeneralSecurityException e) {
            throw refused(chain.get(0), "cannot be read");
        }
    }

    /** Some clients, such as curl, send the authority's certificate too. */
    private List<X509Certificate> belowAuthority(List<X509Certificate> chain) {
        int last = chain.size() - 1;
        return last > 0 && authorities.contains(chain.get(last)) ? chain.subList(0, last) : chain;
    }

    /**
     * Like {@link #check}, and returns the holder. Masters issue the certificates of tasks, and no others. These are
     * revoked with their submitter's.
     */
    public Principal identify(List<X509Certificate> chain) {
        check(chain);
        List<X509Certificate> path = belowAuthority(chain);
        Principal holder = holder(path.get(0));
        boolean rightIssuer = holder.role() == PeerRole.TASK
                ? path.size() == 2 && holder(path.get(1)).role() == PeerRole.MASTER
                : path.size() == 1;
        if (!rightIssuer) {
            throw refused(path.get(0), "has an issuer that may not issue it");
        }
        if (isRevoked(holder.submitterSerial())) {
            throw refused(path.get(0), "was revoked with that of the job's submitter");
        }
        return holder;
    }

    /** @param serial in hexadecimal, or empty */
    public boolean isRevoked(String serial) {
        return !serial.isEmpty() && isRevoked(new BigInteger(serial, 16));
    }

    private boolean isRevoked(BigInteger serial) {
        return revocations.isPresent() && revocations.get().getRevokedCertificate(serial) != null;
    }

    private static Principal holder(X509Certificate certificate) {
        try {
            return Principal.of(certificate.getSubjectX500Principal());
        } catch (IllegalArgumentException e) {
            throw refused(certificate, "names no role of Rondo");
        }
    }

    static void requireCurrent(X509Certificate certificate) {
        try {
            certificate.checkValidity();
        } catch (CertificateExpiredException e) {
            throw refused(
                    certificate,
                    "expired at " + certificate.getNotAfter().toInstant()
                            + ". An administrator renews it with bin/secrets renew");
        } catch (CertificateNotYetValidException e) {
            throw refused(
                    certificate,
                    "is not valid before " + certificate.getNotBefore().toInstant() + ". Check the clocks");
        }
    }

    private static RondoException refused(X509Certificate certificate, String why) {
        String subject = Json.quote(
                Excerpt.shortened(certificate.getSubjectX500Principal().getName(), 200));
        return RondoException.user(ErrorCode.NOT_AUTHENTICATED, "The certificate " + subject + " " + why + ".");
    }
}
