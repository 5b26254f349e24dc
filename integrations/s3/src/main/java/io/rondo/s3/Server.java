package io.rondo.s3;

import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.BoundedWait;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.LegacyMd5Plugin;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.Lazy;

/** Sends requests with one {@link Access}, repeats them while they may yet succeed, and words their failure. */
final class Server {
    /** The socket's timeout does not cover writing. This is enough for 16 MiB at 30 kB/s. */
    private static final Duration LONGEST_TRY = Duration.ofMinutes(10);

    private static final Map<Access, Server> KNOWN = new ConcurrentHashMap<>();

    /** It may be sent several times. */
    interface Request<C, T> {
        T send(C client) throws IOException;
    }

    private final Access access;
    private final Optional<DirectReads> direct;
    private final Lazy<S3Client> client = new Lazy<>(this::newClient);
    private volatile boolean hasAnswered;

    static Server of(Location location) {
        return KNOWN.computeIfAbsent(location.access().to(location.bucket()), Server::new);
    }

    private Server(Access access) {
        this.access = access;
        this.direct = DirectReads.of(access);
    }

    private Reads reads(Location location) {
        return direct.isPresent() && DirectReads.canName(location.bucket())
                ? direct.get()
                : new ClientReads(client.getValue());
    }

    private S3Client newClient() {
        S3ClientBuilder builder = S3Client.builder()
                .httpClient(SharedHttpClient.to(access))
                .credentialsProvider(access::key)
                .region(access.region().map(Region::of).orElse(Region.US_EAST_1))
                .crossRegionAccessEnabled(isAmazon() && access.region().isEmpty())
                // Other servers lack the SDK's newer checksums and its chunked bodies. All know Content-MD5.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
                .addPlugin(LegacyMd5Plugin.create())
                .overrideConfiguration(all -> all.retryStrategy(AwsRetryStrategy.doNotRetry())
                        .apiCallAttemptTimeout(LONGEST_TRY)
                        .addExecutionInterceptor(new WithoutEchoedPrefix()));
        access.endpoint()
                .ifPresent(endpoint -> builder.endpointOverride(endpoint).forcePathStyle(true));
        return builder.build();
    }

    boolean isAmazon() {
        return access.endpoint().isEmpty();
    }

    /**
     * For a request that may be a command's first. If the server has never answered, the endpoint is probably wrong,
     * and the user is soon told.
     *
     * @param verb completes "cannot be", such as "listed"
     */
    <T> T ask(Location location, String verb, Request<S3Client, T> request) throws IOException {
        return send(location, verb, client.getValue(), request, true);
    }

    /** For a request of a running job, whose endpoint is known to be right. */
    <T> T call(Location location, String verb, Request<S3Client, T> request) throws IOException {
        return send(location, verb, client.getValue(), request, false);
    }

    <T> T askToRead(Location location, String verb, Request<Reads, T> request) throws IOException {
        return send(location, verb, reads(location), request, true);
    }

    <T> T read(Location location, Request<Reads, T> request) throws IOException {
        return send(location, "read", reads(location), request, false);
    }

    private <C, T> T send(Location location, String verb, C sender, Request<C, T> request, boolean mayBeFirst)
            throws IOException {
        BoundedWait wait = new BoundedWait();
        try (wait) {
            return repeat(location, verb, sender, request, mayBeFirst);
        }
    }

    private <C, T> T repeat(Location location, String verb, C sender, Request<C, T> request, boolean mayBeFirst)
            throws IOException {
        RetryPolicy retries = new RetryPolicy();
        while (true) {
            try {
                T result = request.send(sender);
                hasAnswered = true;
                return result;
            } catch (SdkException | IOException e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new InterruptedIOException("interrupted while " + location + " was " + verb);
                }
                for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                    if (cause instanceof RondoException worded) {
                        throw worded;
                    }
                }
                if (e instanceof S3Exception answer) {
                    hasAnswered = true;
                    if (!Refusals.isTemporary(answer)) {
                        throw access.advised(Refusals.of(answer, access, location, verb));
                    }
                }
                if (mayBeFirst
                        && !hasAnswered
                        && (Refusals.isTimeout(e) || Refusals.isUnreachable(e))
                        && retries.hasLasted(RetryPolicy.AT_FIRST)) {
                    throw access.advised(Refusals.unreachable(e, access, location, verb));
                }
                if (retries.hasLasted(RetryPolicy.LONGEST)) {
                    throw new IOException(location + " cannot be " + verb + ": " + access.server() + " has failed for "
                            + RetryPolicy.LONGEST.toMinutes() + " minutes, at last with " + Refusals.reason(e));
                }
                retries.pause();
            }
        }
    }
}
