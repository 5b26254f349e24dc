package io.rondo.base.net;

import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.Principal;
import io.rondo.base.security.Authenticator;
import io.rondo.base.security.Certificates;
import io.rondo.base.security.Secrets;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/** How one role of this process and its peers prove who they are: by certificates, or on loopback by passes. */
public final class Authentication {
    private final Optional<Certificates> certificates;
    private final Authenticator passes;
    private final String host;

    public Authentication(PeerRole role, Secrets secrets) {
        this(role, secrets, "");
    }

    /** @param host what the servers of this process announce; empty for the address that they listen on */
    public Authentication(PeerRole role, Secrets secrets, String host) {
        this.host = host;
        this.certificates = secrets.certificates(role);
        this.passes = new Authenticator(secrets, role.name());
    }

    public Optional<Certificates> certificates() {
        return certificates;
    }

    /**
     * Changes with the bundle. Connections that were opened with an earlier value must not be used for new requests.
     */
    public Optional<Certificates.Version> version() {
        return certificates.map(Certificates::current);
    }

    /** The host at which peers reach a server. Throws a USER error if it may not listen on this address. */
    public String advertised(String bindHost) {
        if (certificates.isPresent()) {
            return certificates.get().advertised(bindHost, host);
        }
        Secrets.requireLoopback(bindHost);
        return bindHost;
    }

    /** The pass for one request; a placeholder with certificates. */
    public String pass(String purpose) {
        certificates.ifPresent(Certificates::requireUnexpired);
        return certificates.isPresent() ? "-" : passes.pass(purpose);
    }

    /**
     * Identifies a caller, and tells the limits of its port. Throws USER {@code not-authenticated}.
     *
     * @param session null without certificates
     */
    public Caller caller(
            InetSocketAddress remote, SSLSession session, String purpose, String pass, ConnectionLimits limits) {
        try {
            return identify(remote, session, purpose, pass, limits);
        } catch (RondoException e) {
            RefusalLog.refused(remote, e.getMessage());
            throw e;
        }
    }

    private Caller identify(
            InetSocketAddress remote, SSLSession session, String purpose, String pass, ConnectionLimits limits) {
        if (certificates.isEmpty()) {
            Authenticator.Proof proof = passes.check(purpose, pass);
            Caller caller = new Caller(PeerRole.valueOf(proof.role().toUpperCase(Locale.ROOT)), proof.job());
            limits.authenticated(remote, proof.role(), () -> {});
            return caller;
        }
        List<X509Certificate> chain = Tls.peerChain(session);
        Principal principal = certificates.get().current().trust().identify(chain);
        limits.authenticated(
                remote,
                principal.account(),
                () -> certificates.get().current().trust().identify(chain));
        return Caller.of(principal, remote).showing(chain.get(0));
    }
}
