package io.rondo.s3;

import io.rondo.base.lifecycle.DaemonThreads;
import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.LegacyMd5Plugin;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** How the SDK's clients are set up, but for their connections. */
final class Clients {
    /** The socket's timeout does not cover writing. This is enough for 16 MiB at 30 kB/s. */
    private static final Duration LONGEST_TRY = Duration.ofMinutes(10);

    /** Times the tries of all clients. Each would have threads of its own otherwise, and need closing. */
    private static final ScheduledThreadPoolExecutor TIMER =
            new ScheduledThreadPoolExecutor(1, new DaemonThreads("bucket-timer"));

    static {
        TIMER.setRemoveOnCancelPolicy(true);
    }

    private Clients() {}

    static S3ClientBuilder builder(Access access, boolean directoryBuckets) {
        S3ClientBuilder builder = S3Client.builder()
                .credentialsProvider(access::key)
                .region(access.region().map(Region::of).orElse(Region.US_EAST_1))
                .crossRegionAccessEnabled(access.isAmazon())
                .forcePathStyle(access.namesBucketInPath() && !directoryBuckets)
                // Other servers lack the SDK's newer checksums and its chunked bodies.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
                .overrideConfiguration(all -> {
                    all.retryStrategy(AwsRetryStrategy.doNotRetry())
                            .apiCallAttemptTimeout(LONGEST_TRY)
                            .scheduledExecutorService(TIMER)
                            .addExecutionInterceptor(new AnswerCheck())
                            .addExecutionInterceptor(new WithoutEchoedPrefix());
                    if (access.options().requesterPays()) {
                        all.putHeader("x-amz-request-payer", "requester");
                    }
                });
        if (!directoryBuckets) { // all others know Content-MD5
            builder.addPlugin(LegacyMd5Plugin.create());
        }
        access.endpoint().ifPresent(builder::endpointOverride);
        return builder;
    }
}
