package io.rondo.base.security;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.RotatedFiles;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcFailures;
import io.rondo.base.text.Excerpt;
import io.rondo.base.text.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Records who did what to which path or job, refused or not, as one line of JSON each. The newest file of a role is
 * {@code ROLE-0.0.jsonl}; ten files of 64 MiB are kept. A second daemon of the role on this host writes {@code
 * ROLE-1.0.jsonl}. Thread-safe.
 */
public final class AuditLog implements AutoCloseable {
    /** Records nothing. */
    public static final AuditLog NONE = new AuditLog(Optional.empty());

    static final long FILE_BYTES = 64 << 20;

    private static final int MAX_TARGETS = 20;
    private static final int MAX_TARGET_CHARS = 1_000;

    private final Optional<RotatedFiles> files;
    /** The second in which each name was last recorded as not authenticated. */
    private final Map<String, Long> lastRefused = new ConcurrentHashMap<>();

    private AuditLog(Optional<RotatedFiles> files) {
        this.files = files;
    }

    static AuditLog open(Path directory, PeerRole role, long fileBytes) {
        try {
            PrivateFiles.makeDirectories(directory);
            return new AuditLog(Optional.of(new RotatedFiles(directory, role.label(), "jsonl", fileBytes)));
        } catch (IOException e) {
            throw new RondoException(
                    ErrorKind.USER,
                    "no-audit-log",
                    "The audit log cannot be written in " + directory + ": " + e
                            + ". Name another directory with rondo.audit-log.",
                    e);
        }
    }

    /** Runs a request and records its outcome. */
    public <T> CompletableFuture<T> around(
            Caller caller, String action, List<String> targets, Supplier<? extends CompletionStage<T>> request) {
        return CompletableFuture.completedFuture(caller)
                .thenCompose(any -> request.get())
                .whenComplete((reply, failure) -> record(caller, action, targets, failure));
    }

    /**
     * Records a request of a caller with a certificate, unless it was sent to a daemon that does not lead.
     *
     * @param failure null if the request succeeded
     */
    public void record(Caller caller, String action, List<String> targets, Throwable failure) {
        String result =
                failure == null ? "ok" : RpcFailures.toRondoException(failure).code();
        if (!caller.certified() || result.equals(ErrorCode.NOT_LEADER.text())) {
            return;
        }
        Long second = Instant.now().getEpochSecond();
        if (result.equals(ErrorCode.NOT_AUTHENTICATED.text())
                && second.equals(lastRefused.put(caller.name(), second))) {
            return; // a thief must not push the evidence out of the log
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("time", Instant.now().truncatedTo(ChronoUnit.MILLIS));
        fields.put("user", caller.name());
        fields.put("role", caller.role().label());
        if (!caller.job().isEmpty()) {
            fields.put("job", caller.job());
        }
        fields.put("address", caller.address());
        fields.put("action", action);
        fields.put(
                "targets",
                targets.stream()
                        .limit(MAX_TARGETS)
                        .map(target ->
                                Excerpt.shortened(String.valueOf(target).replaceAll("//+", "/"), MAX_TARGET_CHARS))
                        .toList());
        fields.put("result", result);
        files.ifPresent(open -> open.write(Json.of(fields)));
    }

    @Override
    public void close() {
        files.ifPresent(RotatedFiles::close);
    }
}
