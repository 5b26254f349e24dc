package io.rondo.s3;

import java.net.URI;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;

/**
 * Where a bucket is, and who asks for it.
 *
 * @param endpoint empty for Amazon's own service
 * @param region empty if none is configured
 * @param credentials asked before each request, so it can renew them
 */
record Access(Optional<URI> endpoint, Optional<String> region, AwsCredentialsProvider credentials) {
    /** Buckets with equal answers share a client. It is called for each use of a path, so it must keep its answers. */
    static Access to(String bucket) {
        return AwsConfiguration.ofThisProcess();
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
