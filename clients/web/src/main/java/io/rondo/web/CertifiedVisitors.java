package io.rondo.web;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.net.HttpListener;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.Principal;
import io.rondo.base.security.AccessControl;
import io.rondo.base.security.AuditLog;
import io.rondo.base.security.Certificates;
import io.rondo.base.time.Clock;
import io.rondo.web.pages.ClusterClients;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** People who show their certificate, or a delegation token that they got for it. Tokens are kept in memory only. */
final class CertifiedVisitors implements Visitors {
    static final Duration TOKEN_LIFETIME = Duration.ofHours(1);
    private static final int MAX_TOKENS_PER_PERSON = 100;

    private final Certificates certificates;
    private final AuditLog audit;
    private final Function<String, ClusterClients> clientsOf;
    private final Clock clock;
    private final Map<String, ClusterClients> clients = new ConcurrentHashMap<>();
    /** The oldest first. */
    private final Map<String, Delegation> delegations = new LinkedHashMap<>();

    private record Delegation(String person, List<X509Certificate> chain, long issuedNanos) {}

    /** @param clientsOf makes the clients that act for a person */
    CertifiedVisitors(AccessControl access, Function<String, ClusterClients> clientsOf, Clock clock) {
        this.certificates = access.certificates().orElseThrow();
        this.audit = access.audit();
        this.clientsOf = clientsOf;
        this.clock = clock;
    }

    @Override
    public Visitor identify(HttpListener.Request request, String token) {
        boolean delegated = request.chain().isEmpty() && !token.isEmpty();
        String action = delegated ? "VisitWithToken" : "Visit";
        List<String> page = List.of(request.target().replaceFirst("[?].*", "")); // without the token
        List<X509Certificate> chain = delegated ? chainOf(token) : request.chain();
        try {
            if (delegated && chain.isEmpty()) {
                throw refused(
                        "The delegation token is unknown or has expired. Get a new one with op=GETDELEGATIONTOKEN.");
            }
            Principal person = person(chain);
            audit.record(Caller.of(person, request.remote()), action, page, null);
            return new Visitor(
                    person.name(),
                    () -> certificates.current().trust().check(chain),
                    clients.computeIfAbsent(person.name(), clientsOf));
        } catch (HttpError e) {
            audit.record(
                    Caller.refused(chain, request.remote()),
                    action,
                    page,
                    RondoException.user(ErrorCode.NOT_AUTHENTICATED, e.getMessage()));
            throw e;
        }
    }

    private Principal person(List<X509Certificate> chain) {
        try {
            Principal holder = certificates.current().trust().identify(chain);
            if (holder.role() != PeerRole.CLIENT) {
                throw refused("These pages are for people, not for the " + holder + ".");
            }
            return holder;
        } catch (RondoException e) {
            throw refused(e.getMessage());
        }
    }

    private synchronized List<X509Certificate> chainOf(String token) {
        Delegation known = delegations.get(token);
        return known == null || hasExpired(known) ? List.of() : known.chain();
    }

    private boolean hasExpired(Delegation delegation) {
        return clock.nanos() - delegation.issuedNanos() > TOKEN_LIFETIME.toNanos();
    }

    @Override
    public synchronized String delegate(HttpListener.Request request) {
        Principal person = person(request.chain());
        delegations.values().removeIf(this::hasExpired);
        List<Delegation> own = delegations.values().stream()
                .filter(known -> known.person().equals(person.name()))
                .toList();
        if (own.size() >= MAX_TOKENS_PER_PERSON) {
            delegations.values().remove(own.get(0));
        }
        String token = UUID.randomUUID().toString(); // from a SecureRandom
        delegations.put(token, new Delegation(person.name(), request.chain(), clock.nanos()));
        audit.record(Caller.of(person, request.remote()), "GetDelegationToken", List.of(), null);
        return token;
    }

    private static HttpError refused(String why) {
        return new HttpError(403, "SecurityException", why);
    }
}
