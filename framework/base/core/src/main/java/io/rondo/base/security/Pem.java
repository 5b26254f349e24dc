package io.rondo.base.security;

import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CRL;
import java.security.cert.CRLException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/** Reads and writes keys, certificates and revocation lists as text (RFC 7468). Text between blocks is ignored. */
public final class Pem {
    private static final String CERTIFICATE = "CERTIFICATE";
    private static final String KEY = "PRIVATE KEY";
    private static final String CRL = "X509 CRL";

    private Pem() {}

    public static List<X509Certificate> certificates(String text) throws CertificateException {
        List<X509Certificate> found = new ArrayList<>();
        for (byte[] block : blocks(CERTIFICATE, text)) {
            found.add((X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(block)));
        }
        if (found.isEmpty()) {
            throw new CertificateException("a certificate is missing");
        }
        return List.copyOf(found);
    }

    public static PrivateKey key(String text) throws GeneralSecurityException {
        return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(only(KEY, text)));
    }

    public static X509CRL revocations(String text) throws GeneralSecurityException {
        return (X509CRL) CertificateFactory.getInstance("X.509").generateCRL(new ByteArrayInputStream(only(CRL, text)));
    }

    private static byte[] only(String label, String text) throws GeneralSecurityException {
        List<byte[]> blocks = blocks(label, text);
        if (blocks.size() != 1) {
            throw new GeneralSecurityException("there must be one " + label + ", not " + blocks.size());
        }
        return blocks.get(0);
    }

    private static List<byte[]> blocks(String label, String text) throws CertificateException {
        try {
            return Pattern.compile("-----BEGIN " + label + "-----([^-]*+)-----END " + label + "-----")
                    .matcher(text)
                    .results()
                    .map(block -> Base64.getMimeDecoder().decode(block.group(1)))
                    .toList();
        } catch (IllegalArgumentException e) {
            throw new CertificateException("a " + label + " is damaged", e);
        }
    }

    public static String of(PrivateKey key) {
        return block(KEY, key.getEncoded());
    }

    public static String of(List<X509Certificate> certificates) throws CertificateException {
        StringBuilder text = new StringBuilder();
        for (X509Certificate certificate : certificates) {
            text.append(block(CERTIFICATE, certificate.getEncoded()));
        }
        return text.toString();
    }

    public static String of(X509CRL list) throws CRLException {
        return block(CRL, list.getEncoded());
    }

    private static String block(String label, byte[] bytes) {
        return "-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes) + "\n-----END " + label
                + "-----\n";
    }
}
