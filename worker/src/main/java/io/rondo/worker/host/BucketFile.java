package io.rondo.worker.host;

import io.rondo.base.error.RondoException;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.data.storage.BucketGrant;
import io.rondo.engine.data.storage.BucketGrants;
import io.rondo.engine.data.storage.BucketOptions;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file {@code rondo.buckets}, which says who may use which bucket, at which endpoint and with whose key. Errors
 * never quote its lines, since somebody may have pasted a key there. Immutable.
 */
public final class BucketFile {
    private static final Pattern SECTION = Pattern.compile("\\[\\s*([\\w.-]+)\\s*]");
    private static final Pattern PROPERTY =
            Pattern.compile("(endpoint|region|credentials|users|addressing_style|server_side_encryption"
                    + "|sse_kms_key_id|request_payer)\\s*=\\s*(\\S.*)");
    private static final Pattern CREDENTIALS = Pattern.compile("profile\\s+(\\S+)|file\\s+(/.+)|none");
    private static final String EVERYBODY = "*";

    /** The credentials are a profile, a file or none; what they are not is null. */
    private record Entry(
            String endpoint, String region, String profile, String file, List<String> users, BucketOptions options) {}

    private final Map<String, Entry> byBucket;

    private BucketFile(Map<String, Entry> byBucket) {
        this.byBucket = Map.copyOf(byBucket);
    }

    /**
     * Empty if jobs find credentials as the worker's own user would.
     *
     * @param path empty if there is no file
     * @param amongStrangers whether jobs must not have the worker's rights, so that without a file they get no bucket
     */
    static Optional<BucketFile> of(String path, boolean amongStrangers) {
        if (path.isEmpty()) {
            return amongStrangers ? Optional.of(new BucketFile(Map.of())) : Optional.empty();
        }
        try {
            return Optional.of(parse(Files.readString(Path.of(path))));
        } catch (IOException | IllegalArgumentException e) {
            throw RondoException.user(
                    "setting-invalid",
                    "The file " + path + " of rondo.buckets cannot be used: "
                            + (e instanceof IOException ? e : e.getMessage()) + ".");
        }
    }

    private static BucketFile parse(String text) {
        Map<String, Map<String, String>> sections = new HashMap<>();
        Map<String, String> section = null;
        int number = 0;
        for (String raw : text.replace("\uFEFF", "").lines().toList()) {
            number++;
            String line = raw.replaceFirst("(^|\\s)[#;].*", "").strip();
            Matcher heading = SECTION.matcher(line);
            Matcher property = PROPERTY.matcher(line);
            if (heading.matches()) {
                section = new HashMap<>();
                require(sections.put(heading.group(1), section) == null, "line " + number + " repeats a bucket");
            } else if (section != null && property.matches()) {
                require(
                        section.put(property.group(1), property.group(2)) == null,
                        "line " + number + " repeats " + property.group(1));
            } else {
                require(
                        line.isEmpty(),
                        "line " + number + " is neither [BUCKET] nor, below one, endpoint, region, credentials, users"
                                + " or an option of buckets with = and a value");
            }
        }
        Map<String, Entry> entries = new HashMap<>();
        sections.forEach((bucket, properties) -> entries.put(bucket, entry("[" + bucket + "]", properties)));
        return new BucketFile(entries);
    }

    private static Entry entry(String section, Map<String, String> properties) {
        for (String needed : List.of("region", "credentials", "users")) {
            require(properties.containsKey(needed), section + " lacks " + needed);
        }
        Matcher credentials = CREDENTIALS.matcher(properties.get("credentials"));
        require(credentials.matches(), "the credentials of " + section + " are not profile NAME, file /PATH or none");
        String endpoint = properties.getOrDefault("endpoint", "");
        require(
                endpoint.isEmpty() || isEndpoint(endpoint),
                "the endpoint of " + section + " is not like https://host:port");
        return new Entry(
                endpoint,
                properties.get("region"),
                credentials.group(1),
                credentials.group(2),
                List.of(properties.get("users").split("\\s*,\\s*")),
                options(section, properties));
    }

    private static BucketOptions options(String section, Map<String, String> properties) {
        try {
            return BucketOptions.parse(properties::get);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("in " + section + ", " + e.getMessage(), e);
        }
    }

    private static BucketGrant key(Entry entry) throws IOException {
        BucketGrants grants = Storages.bucketGrants();
        if (entry.file() != null) {
            return grants.ofFile(entry.endpoint(), entry.region(), Path.of(entry.file()));
        }
        return entry.profile() == null
                ? grants.withoutKey(entry.endpoint(), entry.region())
                : grants.ofProfile(entry.endpoint(), entry.region(), entry.profile());
    }

    private static boolean isEndpoint(String text) {
        try {
            URI uri = new URI(text);
            return text.matches("https?://.*") && uri.getHost() != null && uri.getUserInfo() == null;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /** @param user the owner of a job, as the master knows it */
    public BucketGrant.Source grantsOf(String user) {
        return bucket -> grant(user, bucket);
    }

    private BucketGrant grant(String user, String bucket) {
        Entry entry = byBucket.get(bucket);
        if (entry == null
                || !(entry.users().contains(EVERYBODY) || entry.users().contains(user))) {
            throw RondoException.user(
                    "bucket-not-allowed",
                    "The jobs of " + user + " may not use the bucket " + bucket + " on this cluster. Ask an"
                            + " administrator to name " + (entry == null ? "the bucket" : "the user")
                            + " in the workers' file rondo.buckets.");
        }
        try {
            return key(entry).with(entry.options());
        } catch (IOException e) {
            throw RondoException.retryable(
                    "bucket-key-unavailable",
                    "The worker gets no key for the bucket " + bucket + ": " + e.getMessage()
                            + ". Ask an administrator to check its credentials in the file rondo.buckets.");
        }
    }
}
