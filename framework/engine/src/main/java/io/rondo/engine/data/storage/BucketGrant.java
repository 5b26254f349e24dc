package io.rondo.engine.data.storage;

/**
 * A worker's permission to use one bucket. It is never stored, logged or shown.
 *
 * @param endpoint empty for Amazon's own
 * @param sessionToken empty for a key that does not expire
 * @param renewAfterMillis when to ask again, counted from now, so that clocks need not agree
 */
public record BucketGrant(
        String endpoint, String region, String keyId, String secret, String sessionToken, long renewAfterMillis) {

    /** The grants of one user. */
    public interface Source {
        /** Throws a {@code RondoException} that says why, if there is none. */
        BucketGrant of(String bucket);
    }

    @Override
    public String toString() {
        return "BucketGrant[" + endpoint + " " + region + "]";
    }
}
