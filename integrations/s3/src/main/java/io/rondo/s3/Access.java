package io.rondo.s3;

import io.rondo.base.error.RondoException;
import java.net.URI;
import java.util.Optional;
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
record Access(Optional<URI> endpoint, Optional<String> region, AwsCredentialsProvider credentials) {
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

    /** Adds where to follow a refusal's advice, if that is not in the user's own settings. */
    RondoException advised(RondoException refusal) {
        return credentials instanceof GrantedKey
                ? new RondoException(
                        refusal.kind(),
                        refusal.code(),
                        refusal.getMessage()
                                + " On this cluster, the workers' file rondo.buckets sets the endpoint, the region and the key.")
                : refusal;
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
