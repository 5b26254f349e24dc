package io.rondo.s3;

import io.rondo.engine.data.storage.BucketStorage.Upload;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import software.amazon.awssdk.services.s3.model.ChecksumAlgorithm;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.ListMultipartUploadsRequest;
import software.amazon.awssdk.services.s3.model.ListMultipartUploadsResponse;
import software.amazon.awssdk.services.s3.model.ListPartsRequest;
import software.amazon.awssdk.services.s3.model.ListPartsResponse;
import software.amazon.awssdk.services.s3.model.Part;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.UploadPartRequest;

/** The requests of multipart uploads at a location. */
final class Uploads {
    private final Location location;
    private final Server server;

    Uploads(Location location) {
        this.location = location;
        this.server = Server.of(location);
    }

    /** Returns the upload's id. A try whose answer is lost leaves an empty upload, which a listing finds. */
    String begin() throws IOException {
        return server.call(
                location,
                Operation.WRITE,
                client -> Answers.present(client.createMultipartUpload(request -> request.bucket(location.bucket())
                                .key(location.key())
                                .serverSideEncryption(server.encryption())
                                .ssekmsKeyId(server.kmsKey())
                                .checksumAlgorithm(location.isInDirectoryBucket() ? ChecksumAlgorithm.CRC32 : null))
                        .uploadId()));
    }

    /** Returns the part's ETag. Numbers begin at 1. */
    String send(String id, int number, PartBuffer part) throws IOException {
        UploadPartRequest request = UploadPartRequest.builder()
                .bucket(location.bucket())
                .key(location.key())
                .uploadId(id)
                .partNumber(number)
                .contentMD5(location.isInDirectoryBucket() ? null : part.md5())
                .checksumCRC32(location.isInDirectoryBucket() ? part.crc32() : null)
                .build();
        return whilePending(
                        Operation.WRITE,
                        client -> Answers.eTag(
                                client.uploadPart(request, part.body()).eTag()))
                .orElseThrow(() -> new IOException("the upload of " + location + " was aborted while it was written"));
    }

    Optional<List<String>> parts(String id) throws IOException {
        return listParts(id)
                .map(parts -> parts.values().stream()
                        .map(part -> ETags.bare(part.eTag()))
                        .toList());
    }

    /** By their numbers. */
    private Optional<SortedMap<Integer, Part>> listParts(String id) throws IOException {
        SortedMap<Integer, Part> parts = new TreeMap<>();
        Integer marker = null;
        do {
            ListPartsRequest request = ListPartsRequest.builder()
                    .bucket(location.bucket())
                    .key(location.key())
                    .uploadId(id)
                    .partNumberMarker(marker)
                    .build();
            Optional<ListPartsResponse> page = whilePending(Operation.LIST_PARTS, client -> {
                ListPartsResponse answer = client.listParts(request);
                Answers.present(answer.isTruncated());
                return answer;
            });
            if (page.isEmpty()) {
                return Optional.empty();
            }
            page.get().parts().forEach(part -> parts.put(part.partNumber(), part));
            marker = page.get().isTruncated() ? parts.lastKey() : null;
        } while (marker != null);
        // SeaweedFS lists no parts, instead of an error, for an upload that is gone.
        if (parts.isEmpty()
                && !location.isInDirectoryBucket()
                && !pending(location.key(), location.key()).contains(new Upload(location.toString(), id))) {
            return Optional.empty();
        }
        return Optional.of(parts);
    }

    /** Returns true only for an ETag, and false if the upload is not pending. */
    boolean complete(String id, List<String> tags) throws IOException {
        return complete(id, tags, false);
    }

    /** @param ifAbsent whether to return false if the key is taken. A server that lacks this condition completes the upload without it. */
    boolean complete(String id, List<String> tags, boolean ifAbsent) throws IOException {
        // A directory bucket wants the parts' checksums again, which a job does not keep.
        Optional<SortedMap<Integer, Part>> listed =
                location.isInDirectoryBucket() ? listParts(id) : Optional.of(new TreeMap<>());
        if (listed.isEmpty()) {
            return false;
        }
        List<CompletedPart> parts = new ArrayList<>();
        for (String tag : tags) {
            Part known = listed.get().get(parts.size() + 1);
            parts.add(CompletedPart.builder()
                    .partNumber(parts.size() + 1)
                    .eTag(ETags.quoted(tag))
                    .checksumCRC32(known == null ? null : known.checksumCRC32())
                    .build());
        }
        return whilePending(Operation.WRITE, client -> {
                    var request = CompleteMultipartUploadRequest.builder()
                            .bucket(location.bucket())
                            .key(location.key())
                            .uploadId(id)
                            .multipartUpload(upload -> upload.parts(parts));
                    String tag;
                    try {
                        tag = client.completeMultipartUpload(request.ifNoneMatch(ifAbsent ? "*" : null)
                                        .build())
                                .eTag();
                    } catch (S3Exception e) {
                        if (ifAbsent && e.statusCode() == HttpURLConnection.HTTP_PRECON_FAILED) {
                            return false;
                        } else if (!ifAbsent || e.statusCode() != HttpURLConnection.HTTP_NOT_IMPLEMENTED) {
                            throw e;
                        }
                        tag = client.completeMultipartUpload(
                                        request.ifNoneMatch(null).build())
                                .eTag();
                    }
                    boolean completed = !ETags.bare(tag).isBlank();
                    if (!completed) {
                        requireGone(id);
                    }
                    return completed;
                })
                .orElse(false);
    }

    void abort(String id) throws IOException {
        whilePending(Operation.ABORT_UPLOAD, client -> {
            var answer = client.abortMultipartUpload(request -> request.bucket(location.bucket())
                            .key(location.key())
                            .uploadId(id))
                    .sdkHttpResponse();
            if (answer.statusCode() != Answers.NO_CONTENT) {
                requireGone(id);
            }
            return answer;
        });
    }

    /** After an answer that proves nothing. Throws so that the request is sent again. */
    private void requireGone(String id) throws IOException {
        if (parts(id).isPresent()) {
            throw new IOException("an HTTP 200 that has left the upload pending");
        }
    }

    /** Empty if the upload is not pending. */
    private <T> Optional<T> whilePending(Operation operation, Server.Request<T> request) throws IOException {
        return server.call(location, operation, client -> {
            try {
                return Optional.of(request.send(client));
            } catch (S3Exception e) {
                if (Refusals.isMissing(e) || Refusals.code(e).equals("NoSuchUpload")) {
                    return Optional.empty();
                }
                throw e;
            }
        });
    }

    List<Upload> pendingBelow() throws IOException {
        List<Upload> uploads = pending(location.prefix(), location.prefix());
        if (!uploads.isEmpty() || server.isAmazon() || location.isInDirectoryBucket()) {
            return uploads;
        }
        // MinIO finds uploads only by their whole key, or without any prefix, and then also those of other buckets.
        List<Upload> own = new ArrayList<>();
        for (Upload upload : pending(null, location.prefix())) {
            if (new Uploads(Location.of(upload.uri(), location.access()))
                    .parts(upload.id())
                    .isPresent()) {
                own.add(upload);
            }
        }
        return own;
    }

    /** Those whose keys begin with {@code wanted}, of all that the server lists for {@code prefix}. */
    private List<Upload> pending(String prefix, String wanted) throws IOException {
        Set<Upload> uploads = new LinkedHashSet<>();
        ListMultipartUploadsRequest next = ListMultipartUploadsRequest.builder()
                .bucket(location.bucket())
                .prefix(prefix)
                .build();
        while (true) {
            ListMultipartUploadsRequest request = next;
            ListMultipartUploadsResponse page = server.ask(location, Operation.LIST_UPLOADS, client -> {
                ListMultipartUploadsResponse answer = client.listMultipartUploads(request);
                Answers.present(answer.isTruncated());
                return answer;
            });
            page.uploads().stream()
                    .filter(upload -> upload.key().startsWith(wanted))
                    .forEach(upload -> uploads.add(
                            new Upload(location.withKey(upload.key()).toString(), upload.uploadId())));
            if (!page.isTruncated()) {
                return uploads.stream()
                        .sorted(Comparator.comparing(Upload::uri))
                        .toList();
            }
            next = request.toBuilder()
                    .keyMarker(page.nextKeyMarker())
                    .uploadIdMarker(page.nextUploadIdMarker())
                    .build();
            if (Objects.equals(next, request)) {
                throw new IOException("the server repeats a page of the uploads in " + location);
            }
        }
    }
}
