package io.rondo.base.security;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.base.config.UserHome;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcServices;
import io.rondo.base.time.Clock;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * What a daemon needs to decide and record who may do what. Without certificates it allows everything, since all
 * callers then belong to the cluster's owner.
 */
public record AccessControl(Optional<Certificates> certificates, Groups groups, AuditLog audit)
        implements AutoCloseable {
    /** The group of administrators, named as in HDFS. */
    public static final String ADMINISTRATORS = "supergroup";

    public static final AccessControl NONE =
            new AccessControl(Optional.empty(), new Groups(Optional.empty(), Clock.SYSTEM), AuditLog.NONE);

    public static AccessControl of(PeerRole role, Secrets secrets, Settings settings) {
        Optional<Certificates> certificates = secrets.certificates(role);
        if (certificates.isEmpty()) {
            return NONE;
        }
        Path audit =
                path(settings, SettingKey.AUDIT_LOG).orElse(UserHome.directory().resolve("audit"));
        return new AccessControl(
                certificates,
                new Groups(path(settings, SettingKey.GROUPS), Clock.SYSTEM),
                AuditLog.open(audit, role, AuditLog.FILE_BYTES));
    }

    private static Optional<Path> path(Settings settings, SettingKey key) {
        return Optional.of(settings.text(key)).filter(text -> !text.isEmpty()).map(Path::of);
    }

    /** New services of a server, which exchange revocation lists and record forbidden calls. */
    public RpcServices services() {
        RpcServices services = new RpcServices()
                .onForbidden(call -> audit.record(call.caller(), call.method(), List.of(), call.refusal()));
        certificates.ifPresent(own -> RevocationExchange.serve(services, own, audit));
        return services;
    }

    /** Whether the caller is a master, a storage node, or a client in the group of administrators. Does not block. */
    public CompletableFuture<Boolean> isAdministrator(Caller caller) {
        if (caller.certified() && caller.role() == PeerRole.CLIENT) {
            return groups.of(caller.name()).thenApply(names -> names.contains(ADMINISTRATORS));
        }
        return CompletableFuture.completedFuture(
                !caller.certified() || caller.role() == PeerRole.MASTER || caller.role() == PeerRole.STORAGE);
    }

    /**
     * Runs a request if the caller is an administrator, else fails with USER {@code access-denied}. Records people's
     * requests.
     */
    public <T> CompletableFuture<T> asAdministrator(
            Caller caller, String action, List<String> targets, Supplier<CompletableFuture<T>> request) {
        Supplier<CompletableFuture<T>> checked = () -> isAdministrator(caller)
                .thenCompose(may -> may
                        ? request.get()
                        : CompletableFuture.failedFuture(RondoException.user(
                                ErrorCode.ACCESS_DENIED,
                                "Permission denied: user=" + caller.name() + ". Only members of the group "
                                        + ADMINISTRATORS + " may do this.")));
        return caller.role().isClientOrTask() ? audit.around(caller, action, targets, checked) : checked.get();
    }

    @Override
    public void close() {
        audit.close();
    }
}
