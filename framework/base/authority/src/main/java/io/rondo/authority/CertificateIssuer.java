package io.rondo.authority;

import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.Principal;
import io.rondo.base.security.CertifiedKey;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.CRLReason;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v2CRLBuilder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CRLConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v2CRLBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/** Makes keys (ECDSA on P-256), and signs X.509 certificates and revocation lists (RFC 5280) with one key. */
public final class CertificateIssuer {
    private static final Duration AUTHORITY_LIFETIME = Duration.ofDays(20 * 365);
    /** Certificates are valid from this long before they were made, since clocks differ. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofHours(1);

    private static final int SERIAL_BITS = 128;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final CertifiedKey signer;

    /** @param signer an authority, or a master for the certificates of tasks */
    public CertificateIssuer(CertifiedKey signer) {
        this.signer = signer;
    }

    /** Makes a new authority. Its name ends with a random number, so that it differs from the one that it replaces. */
    public static CertifiedKey newAuthority(String purpose) throws GeneralSecurityException, IOException {
        KeyPair keys = newKeys();
        X500Principal name = new X500Principal(
                "CN=Rondo " + purpose + " authority " + HexFormat.of().toHexDigits(RANDOM.nextInt()));
        X509v3CertificateBuilder builder = builder(
                        name, name, keys, Instant.now().plus(AUTHORITY_LIFETIME))
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(1))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
        return new CertifiedKey(keys.getPrivate(), List.of(signed(builder, keys.getPrivate())));
    }

    /**
     * Makes a key and its certificate. That of a master can sign certificates in turn.
     *
     * @param hosts the names and addresses at which the holder serves; empty if it only calls
     */
    public CertifiedKey issue(Principal holder, List<String> hosts, Instant expiry)
            throws GeneralSecurityException, IOException {
        return issue(holder.subject(), hosts, expiry, holder.role() == PeerRole.MASTER);
    }

    CertifiedKey issue(X500Principal subject, List<String> hosts, Instant expiry, boolean signs)
            throws GeneralSecurityException, IOException {
        KeyPair keys = newKeys();
        X509Certificate issuer = signer.certificate();
        KeyPurposeId[] purposes = hosts.isEmpty()
                ? new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth}
                : new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth, KeyPurposeId.id_kp_serverAuth};
        X509v3CertificateBuilder builder = builder(issuer.getSubjectX500Principal(), subject, keys, expiry)
                .addExtension(
                        Extension.authorityKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(issuer.getPublicKey()))
                .addExtension(
                        Extension.basicConstraints, true, signs ? new BasicConstraints(0) : new BasicConstraints(false))
                .addExtension(
                        Extension.keyUsage,
                        true,
                        new KeyUsage(KeyUsage.digitalSignature | (signs ? KeyUsage.keyCertSign : 0)))
                .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
        if (!hosts.isEmpty()) {
            builder.addExtension(
                    Extension.subjectAlternativeName,
                    false,
                    new GeneralNames(hosts.stream()
                            .map(host -> new GeneralName(
                                    IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host))
                            .toArray(GeneralName[]::new)));
        }
        X509Certificate certificate = signed(builder, signer.key());
        boolean byAuthority = issuer.getSubjectX500Principal().equals(issuer.getIssuerX500Principal());
        return new CertifiedKey(keys.getPrivate(), byAuthority ? List.of(certificate) : List.of(certificate, issuer));
    }

    /** @param time orders the lists; it is kept in whole seconds */
    X509CRL revocations(Collection<BigInteger> serials, Instant time) throws GeneralSecurityException {
        X509v2CRLBuilder builder = new JcaX509v2CRLBuilder(signer.certificate(), Date.from(time))
                .setNextUpdate(signer.certificate().getNotAfter());
        serials.forEach(serial -> builder.addCRLEntry(serial, Date.from(time), CRLReason.unspecified));
        return new JcaX509CRLConverter().getCRL(builder.build(signature(signer.key())));
    }

    private static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    private static X509v3CertificateBuilder builder(
            X500Principal issuer, X500Principal subject, KeyPair keys, Instant expiry)
            throws GeneralSecurityException, IOException {
        return new JcaX509v3CertificateBuilder(
                        issuer,
                        new BigInteger(SERIAL_BITS, RANDOM),
                        Date.from(Instant.now().minus(CLOCK_TOLERANCE)),
                        Date.from(expiry),
                        subject,
                        keys.getPublic())
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(keys.getPublic()));
    }

    private static X509Certificate signed(X509v3CertificateBuilder builder, PrivateKey key)
            throws GeneralSecurityException {
        return new JcaX509CertificateConverter().getCertificate(builder.build(signature(key)));
    }

    private static ContentSigner signature(PrivateKey key) throws GeneralSecurityException {
        try {
            return new JcaContentSignerBuilder("SHA256withECDSA").build(key);
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException(e);
        }
    }
}
