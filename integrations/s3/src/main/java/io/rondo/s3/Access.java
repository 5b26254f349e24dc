package io.rondo.s3;

import io.rondo.engine.data.storage.BucketOptions;
import java.net.URI;
import java.util.Optional;
import java.util.regex.Pattern;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * Where a bucket is, and who asks for it.
 *
 * @param endpoint empty for Amazon's own service
 * @param region empty if none is configured
 * @param credentials asked before each signature, so it can renew them
 */
record Access(
        Optional<URI> endpoint, Optional<String> region, AwsCredentialsProvider credentials, BucketOptions options) {
    /** Amazon's FIPS endpoints, Alibaba's OSS and Tencent's COS refuse a bucket in the path. */
    private static final Pattern NAMES_BUCKET_IN_HOST =
            Pattern.compile("(?i)s3-fips\\..*\\.amazonaws\\.com|.*\\.(aliyuncs|myqcloud)\\.com");

    Access(Optional<URI> endpoint, Optional<String> region, AwsCredentialsProvider credentials) {
        this(endpoint, region, credentials, BucketOptions.NONE);
    }

    /** Buckets with equal answers share a client. It is called for each use of a path, so it must keep its answers. */
    interface Source {
        Access to(String bucket);
    }

    AwsCredentials key() {
        try {
            return credentials.resolveCredentials();
        } catch (SdkException | IllegalStateException | IllegalArgumentException e) {
            throw Refusals.noCredentials(this); // without the cause, which may quote what a credential process printed
        }
    }

    Access with(BucketOptions other) {
        return new Access(endpoint, region, credentials, other);
    }

    boolean isAmazon() {
        return endpoint.isEmpty();
    }

    boolean namesBucketInPath() {
        return switch (options.addressing()) {
            case PATH -> true;
            case VIRTUAL -> false;
            case AUTO ->
                endpoint.filter(uri ->
                                !NAMES_BUCKET_IN_HOST.matcher(uri.getHost()).matches())
                        .isPresent();
        };
    }

    boolean isFromCatalog() {
        return credentials instanceof GrantedKey key && key.isFromCatalog();
    }

    /** The last sentences of a refusal, given what to do if the user's own settings count. */
    String advice(String own) {
        if (isFromCatalog()) {
            return "The table's catalog, or its properties s3.* and client.region, set the endpoint, the region and the"
                    + " key. Check them, and the key's rights.";
        }
        return credentials instanceof GrantedKey
                ? own + " On this cluster, the workers' file rondo.buckets sets the endpoint, the region and the key."
                : own;
    }

    /** For messages. */
    String server() {
        return endpoint.map(
                        uri -> uri.getScheme() + "://" + uri.getHost() + (uri.getPort() < 0 ? "" : ":" + uri.getPort()))
                .orElse("Amazon S3");
    }

    @Override
    public String toString() {
        return server();
    }
}
