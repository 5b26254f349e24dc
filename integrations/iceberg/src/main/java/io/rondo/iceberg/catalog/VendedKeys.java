package io.rondo.iceberg.catalog;

import io.rondo.api.IllegalPlan;
import io.rondo.base.error.RondoException;
import io.rondo.base.integration.Integrations;
import io.rondo.engine.data.storage.BucketGrant;
import io.rondo.engine.data.storage.BucketGrants;
import io.rondo.engine.data.storage.BucketOptions;
import io.rondo.engine.data.storage.BucketOptions.Addressing;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.planned.io.ConnectorRefusal;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.iceberg.io.StorageCredential;

/**
 * The keys for a table's buckets that its catalog has handed out, or that are among the catalog's properties. An
 * endpoint counts only with such a key, since the job's own keys must not go where a catalog says. Thread-safe.
 */
final class VendedKeys {
    static final String ENDPOINT = "s3.endpoint";
    static final String KEY_ID = "s3.access-key-id";

    private static final String TOKEN = "s3.session-token";
    private static final String EXPIRY = "s3.session-token-expires-at-ms";

    /** Not all catalogs tell when a session ends, and clocks may disagree. */
    private static final long LONGEST_MILLIS = Duration.ofMinutes(5).toMillis();

    private static final long SHORTEST_MILLIS = 1000;

    private final Map<String, String> properties;
    private final List<StorageCredential> credentials;
    private final long loadedAt = System.currentTimeMillis();
    private final Map<List<String>, BucketStorage> storages = new ConcurrentHashMap<>();

    /** Null if the keys cannot be renewed. */
    private volatile Callable<VendedKeys> reload;

    VendedKeys(Map<String, String> properties, List<StorageCredential> credentials) {
        this.properties = properties;
        this.credentials = credentials;
    }

    /** @param anew loads the table again. Every catalog can do that, while not all have an endpoint for keys alone. */
    void renewBy(Callable<VendedKeys> anew) {
        reload = anew;
    }

    /** Empty if the location is in no bucket, or there is no key for it. */
    Optional<BucketStorage> storage(String location) {
        if (grant(location).isEmpty()) {
            return Optional.empty();
        }
        String scheme = location.substring(0, location.indexOf(':'));
        String prefix = credential(location).map(StorageCredential::prefix).orElse("");
        return Optional.of(storages.computeIfAbsent(
                List.of(scheme, prefix), key -> grants().storage(scheme, new Renewing(location))));
    }

    Optional<BucketGrant> grant(String location) {
        if (!BucketStorage.isInBucket(location)) {
            return Optional.empty();
        }
        Map<String, String> config = config(location);
        if (config.getOrDefault(KEY_ID, "").isEmpty()) {
            return Optional.empty();
        }
        String inPath = config.get("s3.path-style-access");
        return Optional.of(new BucketGrant(
                config.getOrDefault(ENDPOINT, ""),
                config.getOrDefault("client.region", config.getOrDefault("s3.region", "")),
                config.get(KEY_ID),
                config.getOrDefault("s3.secret-access-key", ""),
                config.getOrDefault(TOKEN, ""),
                reload == null || config.getOrDefault(TOKEN, "").isEmpty() ? Long.MAX_VALUE : millisToRenewal(config),
                BucketOptions.NONE.addressed(
                        inPath == null
                                ? Addressing.AUTO
                                : Boolean.parseBoolean(inPath) ? Addressing.PATH : Addressing.VIRTUAL)));
    }

    /** It is due after half of the life that the key had when it came, so that a failure leaves time to try again. */
    private long millisToRenewal(Map<String, String> config) {
        long use = Math.max(SHORTEST_MILLIS, Math.min(LONGEST_MILLIS, (expiry(config) - loadedAt) / 2));
        return loadedAt + use - System.currentTimeMillis();
    }

    private static long expiry(Map<String, String> config) {
        String millis = config.getOrDefault(EXPIRY, "");
        return millis.matches("\\d{1,18}") ? Long.parseLong(millis) : Long.MAX_VALUE;
    }

    /** The catalog's properties, and over them those that came with the location's key. */
    Map<String, String> config(String location) {
        Map<String, String> config = new HashMap<>(properties);
        credential(location).ifPresent(credential -> config.putAll(credential.config()));
        return config;
    }

    private Optional<StorageCredential> credential(String location) {
        return credentials.stream()
                .filter(credential -> asS3(location).startsWith(asS3(credential.prefix())))
                .max(Comparator.comparingInt(credential -> credential.prefix().length()));
    }

    private static String asS3(String location) {
        return location.replaceFirst("^s3a:", "s3:");
    }

    static BucketGrants grants() {
        return Integrations.installed().providers(BucketGrants.class, "s3").stream()
                .findFirst()
                .or(() -> ServiceLoader.load(BucketGrants.class, VendedKeys.class.getClassLoader())
                        .findFirst())
                .orElseThrow(() -> new IllegalPlan("This installation lacks rondo-s3, the integration for buckets."));
    }

    /** The latest key for a location, and so for all that share its key. */
    private final class Renewing implements BucketGrant.Source {
        private static final long MILLIS_AFTER_FAILURE = 10_000;

        private final String location;
        private VendedKeys latest = VendedKeys.this;

        Renewing(String location) {
            this.location = location;
        }

        @Override
        public boolean isCatalog() {
            return true;
        }

        @Override
        public synchronized BucketGrant of(String bucket) {
            BucketGrant old = latest.grant(location).orElseThrow();
            if (old.renewAfterMillis() > 0) {
                return old;
            }
            try {
                VendedKeys loaded = reload.call();
                BucketGrant grant =
                        loaded.grant(location).orElseThrow(() -> new ConnectorRefusal("It hands out none."));
                latest = loaded;
                return grant;
            } catch (Exception e) {
                if (e instanceof InterruptedException) {
                    Thread.currentThread().interrupt();
                }
                long left = expiry(latest.config(location)) - System.currentTimeMillis();
                if (left <= 0) {
                    throw RondoException.retryable(
                            "bucket-key-unavailable",
                            "The key for the bucket " + bucket + " has expired, and the table's catalog gives no new"
                                    + " one. " + e.getMessage());
                }
                return new BucketGrant(
                        old.endpoint(),
                        old.region(),
                        old.keyId(),
                        old.secret(),
                        old.sessionToken(),
                        Math.min(left, MILLIS_AFTER_FAILURE),
                        old.options());
            }
        }
    }
}
