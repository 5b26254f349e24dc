package io.rondo.engine.data.storage;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.UnaryOperator;

/**
 * What a bucket's server or policy demands of requests.
 *
 * @param encryption the value of {@code x-amz-server-side-encryption} for new objects; empty for the bucket's default
 * @param kmsKey empty for the default key
 */
public record BucketOptions(Addressing addressing, String encryption, String kmsKey, boolean requesterPays) {
    public static final BucketOptions NONE = new BucketOptions(Addressing.AUTO, "", "", false);

    /** Whether the bucket's name is in the path or in the host name. */
    public enum Addressing {
        AUTO,
        PATH,
        VIRTUAL
    }

    /**
     * Throws an {@link IllegalArgumentException} that names the option, but does not quote its value.
     *
     * @param values gives an option's value, or null
     */
    public static BucketOptions parse(UnaryOperator<String> values) {
        String style = choice(values, "addressing_style", "auto", "path", "virtual");
        String encryption = choice(values, "server_side_encryption", "AES256", "aws:kms", "aws:kms:dsse");
        String key = Objects.requireNonNullElse(values.apply("sse_kms_key_id"), "");
        if (!key.isEmpty() && !encryption.startsWith("aws:kms")) {
            throw new IllegalArgumentException("sse_kms_key_id needs the server_side_encryption aws:kms");
        }
        return new BucketOptions(
                style.isEmpty() ? Addressing.AUTO : Addressing.valueOf(style.toUpperCase(Locale.ROOT)),
                encryption,
                key,
                List.of("requester", "true").contains(choice(values, "request_payer", "requester", "true", "false")));
    }

    /** Empty if the option is not set. */
    private static String choice(UnaryOperator<String> values, String name, String... allowed) {
        String value = values.apply(name);
        if (value == null) {
            return "";
        }
        for (String each : allowed) {
            if (each.equalsIgnoreCase(value)) {
                return each;
            }
        }
        throw new IllegalArgumentException(name + " is not one of " + String.join(", ", allowed));
    }

    public BucketOptions addressed(Addressing other) {
        return new BucketOptions(other, encryption, kmsKey, requesterPays);
    }

    public BucketOptions encrypted(String algorithm, String key) {
        return new BucketOptions(addressing, algorithm, key, requesterPays);
    }

    public BucketOptions paid(boolean byRequester) {
        return new BucketOptions(addressing, encryption, kmsKey, byRequester);
    }
}
