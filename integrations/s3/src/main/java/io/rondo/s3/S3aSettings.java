package io.rondo.s3;

import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.BucketOptions;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;

/**
 * What the settings of Hadoop's S3A say about one bucket.
 *
 * @param hadoop gives a setting's value, or null
 */
record S3aSettings(UnaryOperator<String> hadoop, String bucket) {
    /** To go on without one of these would write as somebody else, or less protected than was asked. */
    private static final List<String> UNSUPPORTED = List.of("assumed.role.arn", "encryption.context", "acl.default");

    private static final Map<String, String> ENCRYPTIONS =
            Map.of("AES256", "AES256", "SSE-KMS", "aws:kms", "DSSE-KMS", "aws:kms:dsse");

    /** Amazon's global endpoint, which Spark fills in when there is none. */
    private static final String DEFAULT_ENDPOINT = "s3.amazonaws.com";

    /** Equal for equal keys, so that the tasks of an executor share a client. */
    private record Fixed(AwsCredentials resolveCredentials) implements AwsCredentialsProvider {}

    /** @param otherwise counts for what these settings leave open */
    Access over(Access otherwise) {
        for (String name : UNSUPPORTED) {
            if (get(name).isPresent()) {
                throw unusable("Rondo uses its own client for the bucket " + bucket + ", which does not support fs.s3a."
                        + name + ". Unset it, and use an AWS profile or the bucket's own defaults instead.");
            }
        }
        return new Access(
                endpoint().or(otherwise::endpoint),
                get("endpoint.region").or(otherwise::region),
                credentials().orElse(otherwise.credentials()),
                options(otherwise.options()));
    }

    /** Without {@code path.style.access}, whose default in Hadoop would put each bucket into the host name. */
    private BucketOptions options(BucketOptions otherwise) {
        BucketOptions options = otherwise.paid(otherwise.requesterPays()
                || get("requester.pays.enabled").filter(Boolean::parseBoolean).isPresent());
        Optional<String> algorithm = get("encryption.algorithm", "server-side-encryption-algorithm");
        if (algorithm.isEmpty()) {
            return options;
        }
        String header = ENCRYPTIONS.get(algorithm.get().toUpperCase(Locale.ROOT));
        if (header == null) {
            throw unusable("Rondo uses its own client for the bucket " + bucket + ", for which"
                    + " fs.s3a.encryption.algorithm must be AES256, SSE-KMS or DSSE-KMS. Choose one, or unset it.");
        }
        Optional<String> key = get("encryption.key", "server-side-encryption.key");
        return options.encrypted(
                header, key.filter(any -> header.startsWith("aws:kms")).orElse(""));
    }

    private Optional<URI> endpoint() {
        String scheme = get("connection.ssl.enabled").orElse("true").equalsIgnoreCase("false") ? "http://" : "https://";
        return get("endpoint")
                .filter(text -> !text.equals(DEFAULT_ENDPOINT))
                .map(text -> AwsConfiguration.parse(text.contains("://") ? text : scheme + text)
                        .orElseThrow(() -> unusable("fs.s3a.endpoint is neither a host nor a URL such as"
                                + " https://HOST or http://HOST:PORT. Correct it in Spark's settings.")));
    }

    private Optional<AwsCredentialsProvider> credentials() {
        if (get("aws.credentials.provider").orElse("").matches("[\\w.]*\\.Anonymous\\w*")) {
            return Optional.of(new Fixed(AnonymousCredentialsProvider.create().resolveCredentials()));
        }
        if (get("access.key").isPresent() != get("secret.key").isPresent()) {
            throw unusable("The bucket " + bucket + " has only one of fs.s3a.access.key and fs.s3a.secret.key. Set both"
                    + " in Spark's settings, or neither.");
        }
        return get("access.key").flatMap(id -> get("secret.key").map(secret -> new Fixed(key(id, secret))));
    }

    private AwsCredentials key(String id, String secret) {
        Optional<String> token = get("session.token");
        return token.isPresent()
                ? AwsSessionCredentials.create(id, secret, token.get())
                : AwsBasicCredentials.create(id, secret);
    }

    /** The bucket's own setting wins under either of its names. */
    private Optional<String> get(String name, String older) {
        return get(hadoop.apply("fs.s3a.bucket." + bucket + "." + name) == null
                                && hadoop.apply("fs.s3a.bucket." + bucket + "." + older) != null
                        ? older
                        : name)
                .or(() -> get(older));
    }

    private Optional<String> get(String name) {
        return Stream.of("fs.s3a.bucket." + bucket + "." + name, "fs.s3a." + name)
                .map(hadoop)
                .filter(value -> value != null)
                .findFirst()
                .map(String::strip)
                .filter(value -> !value.isEmpty());
    }

    private static RondoException unusable(String message) {
        return RondoException.user("bucket-settings-unusable", message);
    }
}
