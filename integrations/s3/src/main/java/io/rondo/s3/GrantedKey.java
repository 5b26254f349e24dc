package io.rondo.s3;

import io.rondo.engine.data.storage.BucketGrant;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;

/** The key of a bucket's grant, which is asked for again when the grant says so. */
final class GrantedKey implements AwsCredentialsProvider {
    /** They end with the key, of which each load of a table makes a new one. */
    final Map<Access, Server> servers = new ConcurrentHashMap<>();

    private final BucketGrant.Source grants;
    private final String bucket;
    private BucketGrant grant;
    private long askedAt;

    private GrantedKey(BucketGrant.Source grants, String bucket) {
        this.grants = grants;
        this.bucket = bucket;
    }

    static Access access(BucketGrant.Source grants, String bucket) {
        GrantedKey key = new GrantedKey(grants, bucket);
        BucketGrant first = key.current();
        return new Access(
                Optional.of(first.endpoint()).filter(text -> !text.isEmpty()).map(URI::create),
                Optional.of(first.region()).filter(text -> !text.isEmpty()).or(AwsConfiguration::regionOfThisProcess),
                key,
                first.options());
    }

    boolean isFromCatalog() {
        return grants.isCatalog();
    }

    private synchronized BucketGrant current() {
        long now = System.nanoTime();
        if (grant == null || now - askedAt >= TimeUnit.MILLISECONDS.toNanos(grant.renewAfterMillis())) {
            grant = grants.of(bucket);
            askedAt = now;
        }
        return grant;
    }

    @Override
    public AwsCredentials resolveCredentials() {
        BucketGrant key = current();
        if (key.keyId().isEmpty()) {
            return AnonymousCredentialsProvider.create().resolveCredentials();
        }
        return key.sessionToken().isEmpty()
                ? AwsBasicCredentials.create(key.keyId(), key.secret())
                : AwsSessionCredentials.create(key.keyId(), key.secret(), key.sessionToken());
    }
}
