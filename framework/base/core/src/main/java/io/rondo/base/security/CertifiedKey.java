package io.rondo.base.security;

import io.rondo.base.rpc.Address;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;

/** A private key and its chain of certificates, its own first. */
public record CertifiedKey(PrivateKey key, List<X509Certificate> chain) {
    public static CertifiedKey parse(String pem) throws GeneralSecurityException {
        return new CertifiedKey(Pem.key(pem), Pem.certificates(pem));
    }

    public X509Certificate certificate() {
        return chain.get(0);
    }

    public Instant expiry() {
        return certificate().getNotAfter().toInstant();
    }

    public String pem() throws CertificateException {
        return Pem.of(key) + Pem.of(chain);
    }

    /** The names and addresses for which a server may show this certificate. */
    public List<String> hosts() {
        return hosts(certificate());
    }

    static List<String> hosts(X509Certificate certificate) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names == null
                    ? List.of()
                    : names.stream()
                            .map(name -> Address.canonical(name.get(1).toString()))
                            .toList();
        } catch (CertificateParsingException e) {
            throw new IllegalStateException("the certificate was parsed before", e);
        }
    }

    /** A key store in memory with this entry alone. */
    public KeyStore keyStore(String type, char[] password) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        store.setKeyEntry("rondo", key, password, chain.toArray(X509Certificate[]::new));
        return store;
    }

    /** The subject, never the key. */
    @Override
    public String toString() {
        return certificate().getSubjectX500Principal().getName();
    }
}
