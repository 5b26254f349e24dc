package io.rondo.base.rpc;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/**
 * The holder of a certificate, as its subject says: {@code CN=name,OU=role}, and {@code UID=job} for a task.
 *
 * @param name a person's name, or a daemon's host; the submitter's name for a task
 * @param job the job of a task; empty for other roles
 * @param submitterSerial for a task, the serial number of the certificate with which its job was submitted, in
 *     hexadecimal ({@code SERIALNUMBER=}); else empty
 */
public record Principal(PeerRole role, String name, String job, String submitterSerial) {
    private static final Map<String, String> KEYWORDS = Map.of("2.5.4.5", "SERIALNUMBER");

    /** The name under which the engine owns files. No person can have it. */
    public static final String ENGINE = "rondo";

    public Principal(PeerRole role, String name, String job) {
        this(role, name, job, "");
    }

    public Principal(PeerRole role, String name) {
        this(role, name, "");
    }

    /** Throws an IllegalArgumentException if the subject has another form. */
    public static Principal of(X500Principal subject) {
        Map<String, String> parts = new HashMap<>();
        try {
            for (Rdn part : new LdapName(subject.getName(X500Principal.RFC2253, KEYWORDS)).getRdns()) {
                parts.put(part.getType(), part.getValue().toString());
            }
        } catch (InvalidNameException e) {
            throw new IllegalArgumentException(e);
        }
        Principal principal = new Principal(
                PeerRole.valueOf(parts.getOrDefault("OU", "").toUpperCase(Locale.ROOT)),
                parts.getOrDefault("CN", ""),
                parts.getOrDefault("UID", ""),
                parts.getOrDefault("SERIALNUMBER", ""));
        if (principal.name.isEmpty() || principal.job.isEmpty() == (principal.role == PeerRole.TASK)) {
            throw new IllegalArgumentException(subject + " lacks a name or a job");
        }
        return principal;
    }

    public X500Principal subject() {
        return new X500Principal("CN=" + Rdn.escapeValue(name) + ",OU=" + role.label()
                + (job.isEmpty() ? "" : ",UID=" + Rdn.escapeValue(job))
                + (submitterSerial.isEmpty() ? "" : ",SERIALNUMBER=" + Rdn.escapeValue(submitterSerial)));
    }

    /** The name under which connections and requests are counted. A person's tasks count as that person. */
    public String account() {
        return role.isClientOrTask() ? name : toString();
    }

    @Override
    public String toString() {
        return role.label() + " " + name + (job.isEmpty() ? "" : " of " + job);
    }
}
