package io.rondo.base.security;

import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.Principal;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * The mark of a certificate that workers on any host share. Its role is that of a worker, and its only name is {@code
 * NAME.pool.invalid}. No host has such a name (RFC 2606), so whoever compares names refuses it. Only a caller that
 * expects a worker skips that comparison.
 */
public final class WorkerPool {
    public static final String DOMAIN = ".pool.invalid";

    private WorkerPool() {}

    public static boolean holds(X509Certificate certificate) {
        List<String> hosts = CertifiedKey.hosts(certificate);
        if (hosts.size() != 1 || !hosts.get(0).endsWith(DOMAIN)) {
            return false;
        }
        Principal holder = Principal.of(certificate.getSubjectX500Principal());
        return holder.role() == PeerRole.WORKER && hosts.get(0).equals(holder.name() + DOMAIN);
    }
}
