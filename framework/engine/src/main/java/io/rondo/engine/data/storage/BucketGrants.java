package io.rondo.engine.data.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/** Makes and uses {@link BucketGrant}s. A service of the integration for buckets. Thread-safe. */
public interface BucketGrants {
    /** A storage that takes all from the grants, and from its surroundings only a region that they lack. */
    BucketStorage storage(String scheme, BucketGrant.Source grants);

    /**
     * A storage that prefers the settings of Hadoop's S3A to those of its surroundings.
     *
     * @param hadoop gives a setting's value, or null
     */
    BucketStorage likeS3a(String scheme, UnaryOperator<String> hadoop);

    /** A grant with the present key of a profile in this process's files for AWS. */
    BucketGrant ofProfile(String endpoint, String region, String profile) throws IOException;

    /** A grant with the present key of the default profile in a file of credentials. */
    BucketGrant ofFile(String endpoint, String region, Path file) throws IOException;

    /** A grant for a public bucket. */
    BucketGrant withoutKey(String endpoint, String region) throws IOException;
}
