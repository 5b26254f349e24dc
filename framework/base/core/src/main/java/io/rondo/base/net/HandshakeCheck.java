package io.rondo.base.net;

import io.netty.handler.ssl.OpenSslCertificateException;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.Principal;
import io.rondo.base.security.Trust;
import io.rondo.base.security.WorkerPool;
import java.net.Socket;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Checks the peer's certificate in a handshake. A server must be valid, not revoked, of the expected role and named as
 * it was called, unless a worker of a pool will do. A client must be valid; its role and revocation are checked with
 * each request, which can be refused in words.
 */
final class HandshakeCheck extends X509ExtendedTrustManager {
    /** X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY */
    private static final int UNKNOWN_ISSUER = 20;
    /** Sessions keep their chain. Ours has three certificates of some 500 bytes at most. */
    private static final int MAX_CHAIN_BYTES = 4 << 10;

    private final Trust trust;
    private final Set<PeerRole> servers;
    private final boolean acceptsPools;

    HandshakeCheck(Trust trust, Set<PeerRole> servers, boolean acceptsPools) {
        this.acceptsPools = acceptsPools;
        this.trust = trust;
        this.servers = servers;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        int bytes = 0;
        for (X509Certificate certificate : chain) {
            bytes += certificate.getEncoded().length;
        }
        if (bytes > MAX_CHAIN_BYTES) {
            throw new CertificateException("The chain of certificates is too long.");
        }
        try {
            trust.validator().checkClientTrusted(chain, type, engine);
        } catch (CertificateException e) {
            try {
                trust.check(List.of(chain));
            } catch (RondoException reason) {
                RefusalLog.refused(null, reason.getMessage());
            }
            // The library chooses its alert by the exception. With BoringSSL, another authority would be an "internal
            // error".
            boolean needsCode =
                    engine instanceof ReferenceCountedOpenSslEngine && e.getCause() instanceof CertPathBuilderException;
            throw needsCode ? new OpenSslCertificateException(e, UNKNOWN_ISSUER) : e;
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        try {
            Principal server = trust.identify(List.of(chain));
            if (!servers.contains(server.role())) {
                throw new CertificateException("It has shown the certificate of the " + server + ".");
            }
            if (WorkerPool.holds(chain[0])) {
                if (!acceptsPools) {
                    throw new CertificateException("It has shown the certificate of the pool " + server.name()
                            + ", which is for workers only.");
                }
                return;
            }
        } catch (RondoException e) {
            throw new CertificateException(e.getMessage(), e);
        }
        try {
            trust.validator().checkServerTrusted(chain, type, engine);
        } catch (CertificateException e) {
            throw new CertificateException(
                    "Its certificate is not for the name " + engine.getPeerHost()
                            + ". Call it by a name that was given to bin/secrets daemon.",
                    e);
        }
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return trust.validator().getAcceptedIssuers();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw withoutEngine();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        throw withoutEngine();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw withoutEngine();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        throw withoutEngine();
    }

    private static CertificateException withoutEngine() {
        return new CertificateException("Only handshakes of an SSLEngine are checked.");
    }
}
