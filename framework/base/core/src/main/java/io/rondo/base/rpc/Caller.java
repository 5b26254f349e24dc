package io.rondo.base.rpc;

import io.rondo.base.error.RondoException;
import io.rondo.base.wire.FeatureLevels;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The authenticated caller of a request.
 *
 * @param job the job of a task; empty for other roles
 * @param name the name in the caller's certificate; empty on a cluster without certificates
 * @param serial the serial number of that certificate, in hexadecimal; empty if it is not known
 * @param address the caller's IP address; empty within a process
 * @param gone whether the caller no longer waits for the reply, as it has disconnected or its deadline has passed
 * @param stamp the request's place in the caller's session; null if it has none
 * @param levels the feature levels that the caller has announced
 */
public record Caller(
        PeerRole role,
        String job,
        String name,
        String serial,
        String address,
        BooleanSupplier gone,
        RequestStamp stamp,
        FeatureLevels levels) {
    /** A caller of this version. */
    public Caller(
            PeerRole role,
            String job,
            String name,
            String serial,
            String address,
            BooleanSupplier gone,
            RequestStamp stamp) {
        this(role, job, name, serial, address, gone, stamp, FeatureLevels.PEERS);
    }

    /** A caller without a session. */
    public Caller(PeerRole role, String job, String name, String serial, String address, BooleanSupplier gone) {
        this(role, job, name, serial, address, gone, null);
    }

    /** A caller within this process. */
    public Caller(PeerRole role, String job, BooleanSupplier gone) {
        this(role, job, "", "", "", gone);
    }

    /** A caller within this process that never gives up. */
    public Caller(PeerRole role, String job) {
        this(role, job, () -> false);
    }

    public static Caller of(Principal principal, InetSocketAddress from) {
        return new Caller(
                principal.role(),
                principal.job(),
                principal.name(),
                "",
                from.getAddress().getHostAddress(),
                () -> false);
    }

    /**
     * For the audit log: the holder of a certificate that has passed the handshake and is refused now, or else nobody.
     */
    public static Caller refused(List<X509Certificate> chain, InetSocketAddress from) {
        return of(
                chain.isEmpty()
                        ? new Principal(PeerRole.CLIENT, "(unknown)")
                        : Principal.of(chain.get(0).getSubjectX500Principal()),
                from);
    }

    public Caller showing(X509Certificate certificate) {
        return new Caller(role, job, name, certificate.getSerialNumber().toString(16), address, gone, stamp, levels);
    }

    public Caller until(BooleanSupplier givesUp) {
        return new Caller(role, job, name, serial, address, givesUp, stamp, levels);
    }

    public Caller stamped(RequestStamp place) {
        return new Caller(role, job, name, serial, address, gone, place, levels);
    }

    public Caller announcing(FeatureLevels announced) {
        return new Caller(role, job, name, serial, address, gone, stamp, announced);
    }

    /** This daemon as it acts for a person, and for a job unless that is empty. */
    public Caller actingFor(String person, String ofJob) {
        return new Caller(role, ofJob, person, serial, address, gone, stamp, levels);
    }

    /** Whether a certificate proves the name. Without certificates, all callers belong to the cluster's owner. */
    public boolean certified() {
        return !name.isEmpty();
    }

    public Principal principal() {
        return new Principal(role, name, job);
    }

    /** The refusal of a request that this role may not make. */
    public RondoException forbidden(String request) {
        return RondoException.user("forbidden", "A " + role + " may not call " + request + ".");
    }
}
