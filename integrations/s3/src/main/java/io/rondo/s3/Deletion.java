package io.rondo.s3;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.s3.model.DeleteObjectsRequest;
import software.amazon.awssdk.services.s3.model.DeletedObject;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Deletes objects of one bucket, many with each request. */
final class Deletion {
    private static final int KEYS_A_REQUEST = 1000;

    private final Location bucket;
    private final Server server;

    Deletion(Location bucket) {
        this.bucket = bucket;
        this.server = Server.of(bucket);
    }

    void delete(List<String> keys) throws IOException {
        for (int from = 0; from < keys.size(); from += KEYS_A_REQUEST) {
            deleteTogether(keys.subList(from, Math.min(keys.size(), from + KEYS_A_REQUEST)));
        }
    }

    private void deleteTogether(List<String> keys) throws IOException {
        List<ObjectIdentifier> objects = keys.stream()
                .map(key -> ObjectIdentifier.builder().key(key).build())
                .toList();
        DeleteObjectsRequest request = DeleteObjectsRequest.builder()
                .bucket(bucket.bucket())
                .delete(delete -> delete.objects(objects).quiet(false))
                .build();
        Set<String> deleted = server.ask(
                bucket.withKey(keys.get(0)),
                Operation.DELETE,
                client -> client.deleteObjects(request).deleted().stream()
                        .map(DeletedObject::key)
                        .collect(Collectors.toSet()));
        // The answer is 200 also if keys remain. Alone, each is tried again, or refused with its reason.
        for (String key : keys) {
            if (!deleted.contains(key)) {
                deleteAlone(key);
            }
        }
    }

    private void deleteAlone(String key) throws IOException {
        Location object = bucket.withKey(key);
        server.ask(object, Operation.DELETE, client -> {
            try {
                var answer = client.deleteObject(
                        request -> request.bucket(bucket.bucket()).key(key));
                if (answer.sdkHttpResponse().statusCode() != Answers.NO_CONTENT && new Listing(object).isObject()) {
                    throw new IOException("an HTTP 200 that has left the object in place");
                }
                return answer;
            } catch (S3Exception e) {
                if (Refusals.isMissing(e)) {
                    return null;
                }
                throw e;
            }
        });
    }
}
