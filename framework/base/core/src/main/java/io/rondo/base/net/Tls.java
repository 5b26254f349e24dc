package io.rondo.base.net;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ApplicationProtocolNegotiator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.security.Certificates;
import io.rondo.base.security.WorkerPool;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * TLS 1.3 with a certificate on both sides, by Netty. It uses BoringSSL if that is on the class path, else the JDK's
 * implementation, which is slow until it has been compiled. Each new connection uses the current bundle.
 */
public final class Tls {
    private static final String PROTOCOL = "TLSv1.3";
    private static final int PROBE_MILLIS = 2_000;
    /** Each keeps its certificates, and each process of a job has others. The default is 20,480. */
    private static final int MAX_SESSIONS = 200;

    private Tls() {}

    /** The application protocols, which differ in who must show which certificate. */
    public enum Use {
        RPC,
        BULK,
        /** Bulk transfer by a caller that expects a worker, which may be one of a {@link WorkerPool}. */
        SHUFFLE,
        /** A caller may come without a certificate, for health checks and with a delegation token. */
        HTTP
    }

    public static SslContext server(Certificates certificates, Use use) {
        return new Reloading(
                certificates,
                version -> build(
                        SslContextBuilder.forServer(version.keys())
                                .clientAuth(use == Use.HTTP ? ClientAuth.OPTIONAL : ClientAuth.REQUIRE),
                        version,
                        use));
    }

    public static SslContext client(Certificates certificates, Use use) {
        return new Reloading(
                certificates,
                version -> build(
                        SslContextBuilder.forClient()
                                .keyManager(version.keys())
                                .endpointIdentificationAlgorithm("HTTPS"),
                        version,
                        use));
    }

    private static SslContext build(SslContextBuilder builder, Certificates.Version version, Use use) {
        Set<PeerRole> servers = use == Use.SHUFFLE
                ? Set.of(PeerRole.WORKER)
                : Set.of(PeerRole.STORAGE, use == Use.RPC ? PeerRole.MASTER : PeerRole.WORKER);
        builder.protocols(PROTOCOL)
                .sessionCacheSize(MAX_SESSIONS)
                .trustManager(new HandshakeCheck(version.trust(), servers, use == Use.SHUFFLE));
        if (use == Use.RPC) {
            builder.applicationProtocolConfig(new ApplicationProtocolConfig(
                    ApplicationProtocolConfig.Protocol.ALPN,
                    ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                    ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                    ApplicationProtocolNames.HTTP_2));
        }
        try {
            return builder.build();
        } catch (SSLException e) {
            throw new RondoException(ErrorKind.INTERNAL, "no-tls", "TLS cannot be set up: " + e, e);
        }
    }

    /**
     * Whether a server answers a handshake with a certificate. For explaining why a connection without TLS has failed.
     */
    public static boolean isSpokenAt(Address server) {
        try (Socket plain = new Socket(Proxy.NO_PROXY)) {
            plain.connect(new InetSocketAddress(server.host(), server.port()), PROBE_MILLIS);
            plain.setSoTimeout(PROBE_MILLIS);
            ((SSLSocket) ((SSLSocketFactory) SSLSocketFactory.getDefault())
                            .createSocket(plain, server.host(), server.port(), true))
                    .startHandshake();
            return true;
        } catch (IOException e) {
            return e.getCause() instanceof CertificateException;
        }
    }

    /**
     * Tries a handshake, to explain why a library that hides the reason cannot connect. Empty if the server is
     * unreachable or both sides accept each other.
     */
    public static Optional<RondoException> refusalAt(Address server, Certificates.Version own) {
        try (Socket plain = new Socket(Proxy.NO_PROXY)) {
            plain.connect(new InetSocketAddress(server.host(), server.port()), PROBE_MILLIS);
            plain.setSoTimeout(PROBE_MILLIS);
            SSLContext context = SSLContext.getInstance(PROTOCOL);
            context.init(
                    own.keys().getKeyManagers(), new TrustManager[] {own.trust().validator()}, null);
            SSLSocket socket =
                    (SSLSocket) context.getSocketFactory().createSocket(plain, server.host(), server.port(), true);
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            socket.getInputStream().read(); // in TLS 1.3 the server's refusal comes after the handshake
            return Optional.empty();
        } catch (GeneralSecurityException | IOException e) {
            return refusal(e, server.toString());
        }
    }

    /** The certificates that the peer has shown; empty if there are none. */
    public static List<X509Certificate> peerChain(SSLSession session) {
        try {
            return Arrays.stream(session.getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (SSLPeerUnverifiedException e) {
            return List.of();
        }
    }

    /**
     * Explains a failed handshake if a certificate was the reason; empty for other failures. The error is RETRYABLE,
     * since one server with a bad certificate must not keep callers from the others.
     */
    public static Optional<RondoException> refusal(Throwable failure, String peer) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String text = String.valueOf(cause.getMessage());
            String why = null;
            if (cause.getCause() instanceof CertPathBuilderException) {
                why = "The server at " + peer
                        + " is not trusted. Its certificate is from another authority than this bundle's.";
            } else if (cause instanceof CertificateException) {
                why = "The server at " + peer + " is not trusted. " + text;
            } else if (cause instanceof NotSslRecordException) {
                why = "The server at " + peer
                        + " does not speak TLS, but rondo.secrets names a bundle of certificates.";
            } else if (cause instanceof SSLException && text.matches("(?is).*alert.*(certificate|unknown_ca).*")) {
                why = "The server at " + peer + " refuses the certificate of this process (" + text
                        + "). Ask an administrator for a new bundle.";
            }
            if (why != null) {
                return Optional.of(new RondoException(ErrorKind.RETRYABLE, ErrorCode.HANDSHAKE_FAILED, why, failure));
            }
        }
        return Optional.empty();
    }

    /** Makes a new context for each version of the bundle, so that no session of an old certificate is resumed. */
    private static final class Reloading extends SslContext {
        private final Certificates certificates;
        private final Function<Certificates.Version, SslContext> factory;
        private Certificates.Version version;
        private SslContext context;

        Reloading(Certificates certificates, Function<Certificates.Version, SslContext> factory) {
            this.certificates = certificates;
            this.factory = factory;
        }

        private synchronized SslContext current() {
            Certificates.Version now = certificates.current();
            if (!now.equals(version)) {
                context = factory.apply(now);
                version = now;
            }
            return context;
        }

        @Override
        public boolean isClient() {
            return current().isClient();
        }

        @Override
        public List<String> cipherSuites() {
            return current().cipherSuites();
        }

        @Override
        @SuppressWarnings("deprecation") // abstract in the superclass
        public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
            return current().applicationProtocolNegotiator();
        }

        @Override
        public SSLEngine newEngine(ByteBufAllocator allocator) {
            return current().newEngine(allocator);
        }

        @Override
        public SSLEngine newEngine(ByteBufAllocator allocator, String host, int port) {
            return current().newEngine(allocator, host, port);
        }

        @Override
        public SSLSessionContext sessionContext() {
            return current().sessionContext();
        }
    }
}
