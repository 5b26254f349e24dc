package io.rondo.s3;

import io.rondo.engine.data.storage.Storage.Entry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Shows the keys at a location as files and directories. */
final class Listing {
    private static final int MAX_KEY_BYTES = 1024;

    /** Answers to a prefix that no key can have, such as a list of several URIs. */
    private static final Set<String> IMPOSSIBLE_NAME =
            Set.of("KeyTooLongError", "XMinioInvalidObjectName", "XMinioInvalidResourceName");

    private final Location location;
    private final Server server;

    Listing(Location location) {
        this.location = location;
        this.server = Server.of(location);
    }

    Optional<Entry> stat() throws IOException {
        String key = location.key();
        if (key.getBytes(StandardCharsets.UTF_8).length > MAX_KEY_BYTES) {
            return Optional.empty();
        } else if (key.equals(location.prefix())) {
            return asDirectory();
        }
        return server.ask(location, Operation.READ, client -> {
            try {
                HeadObjectResponse head = client.headObject(
                        request -> request.bucket(location.bucket()).key(key));
                if (head.eTag() == null && head.lastModified() == null) { // as some servers answer for a directory
                    return Optional.of(
                            asDirectory().orElseThrow(() -> new IOException("an answer that describes no object")));
                }
                Entry file = file(key, Answers.present(head.contentLength()), head.eTag(), head.lastModified());
                // Some tools mark a directory by an empty object of its name.
                return file.length() > 0 ? Optional.of(file) : asDirectory().or(() -> Optional.of(file));
            } catch (S3Exception e) {
                if (Refusals.isTemporary(e)) {
                    throw e;
                }
                // The answer to a HEAD gives no reason, and a listing's does. A policy may also allow only the prefix.
                Optional<Entry> directory = asDirectory();
                if (directory.isEmpty() && e.statusCode() != 404 && e.statusCode() != 400) {
                    throw e;
                }
                return directory;
            }
        });
    }

    boolean isObject() throws IOException {
        return stat().filter(entry -> !entry.directory()).isPresent();
    }

    private Optional<Entry> asDirectory() throws IOException {
        boolean exists = server.ask(location, Operation.FIND, client -> {
            try {
                ListObjectsV2Response page = list(client, null, 1, null);
                return location.key().isEmpty() || !page.contents().isEmpty() || page.isTruncated();
            } catch (S3Exception e) {
                if (IMPOSSIBLE_NAME.contains(Refusals.code(e))) {
                    return false;
                }
                throw e;
            }
        });
        return exists ? Optional.of(directory(location.prefix())) : Optional.empty();
    }

    List<Entry> children() throws IOException {
        return entries("/");
    }

    List<Entry> tree() throws IOException {
        return entries(null);
    }

    private List<Entry> entries(String delimiter) throws IOException {
        List<Entry> entries = new ArrayList<>();
        Set<String> directories = new HashSet<>();
        String token = null;
        do {
            ListObjectsV2Response page = page(delimiter, token);
            for (var object : page.contents()) {
                if (!object.key().endsWith("/")) { // else it marks a directory
                    entries.add(file(object.key(), object.size(), object.eTag(), object.lastModified()));
                }
            }
            for (CommonPrefix common : page.commonPrefixes()) {
                Entry directory = directory(common.prefix());
                if (directories.add(directory.uri())) {
                    entries.add(directory);
                }
            }
            token = page.isTruncated() ? page.nextContinuationToken() : null;
        } while (token != null);
        entries.removeIf(entry -> !entry.directory() && entry.length() == 0 && directories.contains(entry.uri()));
        entries.sort(Comparator.comparing(Entry::uri));
        return entries;
    }

    private ListObjectsV2Response page(String delimiter, String token) throws IOException {
        return server.ask(location, Operation.LIST, client -> list(client, delimiter, null, token));
    }

    /** Asks once for a page of the keys below the location. All arguments but the client may be null. */
    private ListObjectsV2Response list(S3Client client, String delimiter, Integer maxKeys, String token)
            throws IOException {
        ListObjectsV2Response page = client.listObjectsV2(request -> request.bucket(location.bucket())
                .prefix(location.prefix())
                .encodingType(EncodingType.URL) // XML cannot hold all characters of a key
                .delimiter(delimiter)
                .maxKeys(maxKeys)
                .continuationToken(token));
        // Any XML parses as a page, also an error within a 200, which would end the listing early.
        if (page.isTruncated() == null
                || (page.isTruncated() && page.nextContinuationToken() == null)
                || page.contents().stream().anyMatch(object -> object.key() == null || object.size() == null)
                || page.commonPrefixes().stream().anyMatch(common -> common.prefix() == null)) {
            throw new IOException("an answer that is no page of a listing");
        }
        return page;
    }

    /** The ETag and the time may be null. */
    private Entry file(String key, long size, String eTag, Instant modified) {
        return new Entry(location.withKey(key).toString(), false, size, ETags.bare(eTag), millis(modified));
    }

    /** In whole seconds, since a HEAD tells no more, and must give the same entry as a listing. */
    private static long millis(Instant time) {
        return time == null ? 0 : time.getEpochSecond() * 1000;
    }

    private Entry directory(String prefix) {
        return new Entry(location.directory(prefix).toString(), true, 0, "");
    }
}
