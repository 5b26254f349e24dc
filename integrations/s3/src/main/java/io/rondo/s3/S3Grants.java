package io.rondo.s3;

import io.rondo.base.security.PrivateFiles;
import io.rondo.engine.data.storage.BucketGrant;
import io.rondo.engine.data.storage.BucketGrants;
import io.rondo.engine.data.storage.BucketStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileSupplier;

/** Both ends of a worker's grants. The SDK's errors are not passed on, since they may quote a key. */
public final class S3Grants implements BucketGrants {
    /** So that running jobs get a key that was replaced in its file. */
    private static final Duration LONGEST = Duration.ofMinutes(5);

    private static final Duration SHORTEST = Duration.ofSeconds(1);

    /** They keep the sessions of roles, and renew them. */
    private final Map<String, AwsCredentialsProvider> byProfile = new ConcurrentHashMap<>();

    @Override
    public BucketStorage storage(String scheme, BucketGrant.Source grants) {
        return remembering(scheme, bucket -> GrantedKey.access(grants, bucket));
    }

    @Override
    public BucketStorage likeS3a(String scheme, UnaryOperator<String> hadoop) {
        return remembering(
                scheme, bucket -> new S3aSettings(hadoop, bucket).over(AwsConfiguration.ofThisProcess(bucket)));
    }

    static BucketStorage remembering(String scheme, Access.Source access) {
        Map<String, Access> byBucket = new ConcurrentHashMap<>();
        return new S3Storage(bucket -> byBucket.computeIfAbsent(bucket, access::to)) {
            @Override
            public String scheme() {
                return scheme;
            }

            @Override
            public BucketStorage withS3aSettings(UnaryOperator<String> hadoop) {
                return this;
            }
        };
    }

    @Override
    public BucketGrant ofProfile(String endpoint, String region, String profile) throws IOException {
        AwsCredentials key;
        try {
            key = byProfile.computeIfAbsent(profile, S3Grants::provider).resolveCredentials();
        } catch (RuntimeException e) {
            throw new IOException("its AWS profile is missing, or gives no key");
        }
        return grant(endpoint, region, key);
    }

    private static AwsCredentialsProvider provider(String profile) {
        return ProfileCredentialsProvider.builder()
                .profileFile(ProfileFileSupplier.defaultSupplier())
                .profileName(profile)
                .build();
    }

    @Override
    public BucketGrant ofFile(String endpoint, String region, Path file) throws IOException {
        String text;
        try {
            text = PrivateFiles.read(file);
        } catch (IOException e) {
            throw new IOException(file + " cannot be used (" + e + ")", e);
        }
        AwsCredentials key;
        try (ProfileCredentialsProvider provider = ProfileCredentialsProvider.builder()
                .profileFile(ProfileFile.builder()
                        .content(text)
                        .type(ProfileFile.Type.CREDENTIALS)
                        .build())
                .profileName("default")
                .build()) {
            key = provider.resolveCredentials();
        } catch (RuntimeException e) {
            throw new IOException(file + " has no profile [default] that gives a key");
        }
        return grant(endpoint, region, key);
    }

    @Override
    public BucketGrant withoutKey(String endpoint, String region) throws IOException {
        requireOwnEndpoint(endpoint);
        return new BucketGrant(endpoint, region, "", "", "", Long.MAX_VALUE);
    }

    /** Without an endpoint the SDK takes that of its process, and would send the requests there. */
    private static void requireOwnEndpoint(String endpoint) throws IOException {
        if (endpoint.isEmpty() && AwsConfiguration.ofThisProcess("").endpoint().isPresent()) {
            throw new IOException("the bucket has no endpoint, while the worker's own settings for AWS name one");
        }
    }

    private static BucketGrant grant(String endpoint, String region, AwsCredentials key) throws IOException {
        requireOwnEndpoint(endpoint);
        Duration renewal = key.expirationTime()
                .map(end -> Duration.between(Instant.now(), end).dividedBy(2))
                .filter(half -> half.compareTo(LONGEST) < 0)
                .orElse(LONGEST);
        return new BucketGrant(
                endpoint,
                region,
                key.accessKeyId(),
                key.secretAccessKey(),
                key instanceof AwsSessionCredentials session ? session.sessionToken() : "",
                Math.max(SHORTEST.toMillis(), renewal.toMillis()));
    }
}
