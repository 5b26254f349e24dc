package io.rondo.s3;

import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.BetweenJobs;
import io.rondo.base.lifecycle.BoundedWait;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.Lazy;

/** Sends requests with one {@link Access}, repeats them while they may yet succeed, and words their failure. */
final class Server {
    private static final Map<Access, Server> KNOWN = new ConcurrentHashMap<>();

    static {
        BetweenJobs.add(KNOWN::clear);
    }

    /** It may be sent several times. */
    interface Request<T> {
        T send(S3Client client) throws IOException;
    }

    private final Access access;
    private final Lazy<S3Client> client = new Lazy<>(() -> newClient(false));
    private final Lazy<S3Client> ofDirectoryBuckets = new Lazy<>(() -> newClient(true));
    private volatile boolean hasAnswered;

    /** Whether it has refused a write whose If-Match was right but quoted, and taken it without the quotes. */
    volatile boolean wantsBareETags;

    static Server of(Location location) {
        Access access = location.access().to(location.bucket());
        return (access.credentials() instanceof GrantedKey key ? key.servers : KNOWN)
                .computeIfAbsent(access, Server::new);
    }

    private Server(Access access) {
        this.access = access;
    }

    private S3Client client(Location location) {
        return (location.isInDirectoryBucket() ? ofDirectoryBuckets : client).getValue();
    }

    private S3Client newClient(boolean directoryBuckets) {
        return Clients.builder(access, directoryBuckets)
                .httpClient(SharedHttpClient.to(access))
                .build();
    }

    boolean isAmazon() {
        return access.isAmazon();
    }

    /** For a new object; null for the bucket's default. */
    String encryption() {
        return orNull(access.options().encryption());
    }

    /** Null for the default key. */
    String kmsKey() {
        return orNull(access.options().kmsKey());
    }

    private static String orNull(String text) {
        return text.isEmpty() ? null : text;
    }

    /**
     * For a request that may be a command's first. If the server has never answered, the endpoint is probably wrong,
     * and the user is soon told.
     */
    <T> T ask(Location location, Operation operation, Request<T> request) throws IOException {
        return send(location, operation, request, true);
    }

    /** For a request of a running job, whose endpoint is known to be right. */
    <T> T call(Location location, Operation operation, Request<T> request) throws IOException {
        return send(location, operation, request, false);
    }

    private <T> T send(Location location, Operation operation, Request<T> request, boolean mayBeFirst)
            throws IOException {
        BoundedWait wait = new BoundedWait();
        try (wait) {
            return repeat(location, operation, request, mayBeFirst);
        }
    }

    private <T> T repeat(Location location, Operation operation, Request<T> request, boolean mayBeFirst)
            throws IOException {
        S3Client sender = client(location);
        RetryPolicy retries = new RetryPolicy();
        while (true) {
            try {
                T result = request.send(sender);
                hasAnswered = true;
                return result;
            } catch (AnswerCheck.WebPage e) {
                throw Refusals.webPage(access, location);
            } catch (SdkException | IOException e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new InterruptedIOException("interrupted while " + location + " was " + operation.verb);
                }
                for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                    if (cause instanceof RondoException worded) {
                        throw worded;
                    }
                }
                if (e instanceof S3Exception answer) {
                    hasAnswered = true;
                    if (!Refusals.isTemporary(answer)) {
                        throw Refusals.of(answer, access, location, operation);
                    }
                }
                if (mayBeFirst
                        && !hasAnswered
                        && (Refusals.isTimeout(e) || Refusals.isUnreachable(e))
                        && retries.hasLasted(RetryPolicy.AT_FIRST)) {
                    throw Refusals.unreachable(e, access, location, operation);
                }
                if (retries.hasLasted(RetryPolicy.LONGEST)) {
                    throw new IOException(
                            location + " cannot be " + operation.verb + ": " + access.server() + " has failed for "
                                    + RetryPolicy.LONGEST.toMinutes() + " minutes, at last with " + Refusals.reason(e));
                }
                retries.pause();
            }
        }
    }
}
