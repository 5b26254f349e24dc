package io.rondo.s3;

/** The same buckets under Hadoop's scheme, {@code s3a}. */
public final class S3aStorage extends S3Storage {
    @Override
    public String scheme() {
        return "s3a";
    }
}
