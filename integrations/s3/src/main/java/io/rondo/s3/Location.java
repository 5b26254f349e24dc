package io.rondo.s3;

import io.rondo.base.error.RondoException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The parts of {@code s3://bucket/key}. Nothing in it is escaped, as for AWS's own command. */
record Location(Access.Source access, String scheme, String bucket, String key) {
    private static final Pattern URI = Pattern.compile("(s3a?)://([\\w.-]+)(?:/(.*))?", Pattern.DOTALL);

    static Location of(String uri, Access.Source access) {
        Matcher parts = URI.matcher(uri);
        if (!parts.matches()) {
            throw RondoException.user(
                    "bad-path",
                    uri.matches("s3a?://[^/@]*:.*@.*")
                            ? "A path in a bucket cannot hold a key. Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY."
                            : "The path " + uri + " names no bucket. Write it as s3://BUCKET/PATH, and give another"
                                    + " server than Amazon's in AWS_ENDPOINT_URL.");
        }
        return new Location(access, parts.group(1), parts.group(2), parts.group(3) == null ? "" : parts.group(3));
    }

    Location withKey(String other) {
        return new Location(access, scheme, bucket, other);
    }

    /** Amazon's directory buckets and their access points lack Content-MD5, and prefixes that end within a name. */
    boolean isInDirectoryBucket() {
        return bucket.endsWith("--x-s3") || bucket.endsWith("--xa-s3");
    }

    /** What the keys below this directory begin with. */
    String prefix() {
        return key.isEmpty() || key.endsWith("/") ? key : key + "/";
    }

    /** The directory of a prefix. One without a name, as in {@code a//b}, keeps its slash to differ from its parent. */
    Location directory(String prefix) {
        boolean named = prefix.length() > 1 && !prefix.endsWith("//");
        return withKey(named ? prefix.substring(0, prefix.length() - 1) : prefix);
    }

    @Override
    public String toString() {
        return scheme + "://" + bucket + (key.isEmpty() ? "" : "/" + key);
    }
}
