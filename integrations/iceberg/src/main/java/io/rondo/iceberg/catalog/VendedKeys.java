package io.rondo.iceberg.catalog;

import io.rondo.api.IllegalPlan;
import io.rondo.base.integration.Integrations;
import io.rondo.engine.data.storage.BucketGrant;
import io.rondo.engine.data.storage.BucketGrants;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.Storage;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.iceberg.io.StorageCredential;

/**
 * The keys for a table's buckets that its catalog has handed out, or that are among the catalog's properties. An
 * endpoint counts only with such a key, since the job's own keys must not go where a catalog says.
 */
final class VendedKeys {
    static final String ENDPOINT = "s3.endpoint";
    static final String KEY_ID = "s3.access-key-id";

    private final Map<String, String> properties;
    private final List<StorageCredential> credentials;
    private final Map<List<Object>, Storage> storages = new ConcurrentHashMap<>();

    VendedKeys(Map<String, String> properties, List<StorageCredential> credentials) {
        this.properties = properties;
        this.credentials = credentials;
    }

    /** Empty if the location is in no bucket, or there is no key for it. */
    Optional<Storage> storage(String location) {
        return grant(location)
                .map(grant -> storages.computeIfAbsent(
                        List.of(scheme(location), grant), key -> grants().storage(scheme(location), bucket -> grant)));
    }

    Optional<BucketGrant> grant(String location) {
        if (!BucketStorage.isInBucket(location)) {
            return Optional.empty();
        }
        Map<String, String> config = new HashMap<>(properties);
        credentials.stream()
                .filter(credential -> asS3(location).startsWith(asS3(credential.prefix())))
                .max(Comparator.comparingInt(credential -> credential.prefix().length()))
                .ifPresent(credential -> config.putAll(credential.config()));
        if (config.getOrDefault(KEY_ID, "").isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new BucketGrant(
                config.getOrDefault(ENDPOINT, ""),
                config.getOrDefault("client.region", config.getOrDefault("s3.region", "us-east-1")),
                config.get(KEY_ID),
                config.getOrDefault("s3.secret-access-key", ""),
                config.getOrDefault("s3.session-token", ""),
                Long.MAX_VALUE));
    }

    private static String asS3(String location) {
        return location.replaceFirst("^s3a:", "s3:");
    }

    private static String scheme(String location) {
        return location.substring(0, location.indexOf(':'));
    }

    private static BucketGrants grants() {
        return Integrations.installed().providers(BucketGrants.class, "s3").stream()
                .findFirst()
                .or(() -> ServiceLoader.load(BucketGrants.class, VendedKeys.class.getClassLoader())
                        .findFirst())
                .orElseThrow(() -> new IllegalPlan("This installation lacks rondo-s3, the integration for buckets."));
    }
}
