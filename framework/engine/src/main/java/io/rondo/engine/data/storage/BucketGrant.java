package io.rondo.engine.data.storage;

/**
 * A worker's or a catalog's permission to use one bucket. It is never stored, logged or shown.
 *
 * @param endpoint empty for Amazon's own
 * @param region empty for that of the process
 * @param keyId empty for a public bucket
 * @param sessionToken empty for a key that does not expire
 * @param renewAfterMillis when to ask again, counted from now, so that clocks need not agree
 */
public record BucketGrant(
        String endpoint,
        String region,
        String keyId,
        String secret,
        String sessionToken,
        long renewAfterMillis,
        BucketOptions options) {
    public BucketGrant(
            String endpoint, String region, String keyId, String secret, String sessionToken, long renewAfterMillis) {
        this(endpoint, region, keyId, secret, sessionToken, renewAfterMillis, BucketOptions.NONE);
    }

    public BucketGrant with(BucketOptions other) {
        return new BucketGrant(endpoint, region, keyId, secret, sessionToken, renewAfterMillis, other);
    }

    /** The grants of one user. */
    public interface Source {
        /** Throws a {@code RondoException} that says why, if there is none. */
        BucketGrant of(String bucket);

        /** Whether they come from a table's catalog, and not from a worker. */
        default boolean isCatalog() {
            return false;
        }
    }

    @Override
    public String toString() {
        return "BucketGrant[" + endpoint + " " + region + "]";
    }
}
