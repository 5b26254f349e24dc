package io.rondo.commit.output;

import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.BucketStorage.PendingFile;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Makes each kind of request of a commit once, so that a missing right or an unfit server shows before any task runs,
 * and not after the decision. What a failure leaves is removed when the output is cleaned.
 */
final class BucketRehearsal {
    private static final byte[] FIRST = {'1'};
    private static final byte[] SECOND = {'2'};
    private static final byte[] REFUSED = {'3'};

    private final BucketStorage bucket;
    private final String output;
    private final String directory;

    /** @param directory is used by nothing else */
    BucketRehearsal(BucketStorage bucket, String output, String directory) {
        this.bucket = bucket;
        this.output = output;
        this.directory = directory;
    }

    void run() throws IOException {
        String written = bucket.resolve(directory, "written");
        String completed = bucket.resolve(directory, "completed");
        try {
            conditions(written);
            uploads(completed, bucket.resolve(directory, "aborted"));
        } finally {
            bucket.delete(List.of(written, completed));
        }
    }

    /** Judges by the content, since the answer to a request that was sent twice tells nothing. */
    private void conditions(String uri) throws IOException {
        bucket.putIfAbsent(uri, FIRST);
        bucket.putIfAbsent(uri, REFUSED);
        String first = identity(uri, FIRST, "ignores the condition If-None-Match");
        bucket.putIfMatch(uri, first, SECOND);
        bucket.putIfMatch(uri, first, REFUSED);
        byte[] last = content(uri).bytes();
        require(!Arrays.equals(last, FIRST), "refuses a write whose If-Match is right, with and without quotes");
        require(Arrays.equals(last, SECOND), "ignores the condition If-Match");
    }

    private BucketStorage.Content content(String uri) throws IOException {
        return bucket.get(uri).orElseThrow(() -> new IOException(uri + " has vanished"));
    }

    private String identity(String uri, byte[] expected, String otherwise) throws IOException {
        BucketStorage.Content content = content(uri);
        require(Arrays.equals(content.bytes(), expected), otherwise);
        return content.identity();
    }

    private void uploads(String completed, String aborted) throws IOException {
        PendingFile file = upload(completed);
        require(bucket.stat(completed).isEmpty(), "shows uploads before they are completed");
        require(bucket.partsOf(file.upload()).equals(Optional.of(file.parts())), "does not list an upload's parts");
        // Cloudflare R2 lists an upload under another id each time.
        require(
                bucket.uploadsIn(directory).stream()
                        .anyMatch(listed -> listed.uri().equals(file.upload().uri())),
                "does not list pending uploads");
        bucket.complete(file.upload(), file.parts());
        identity(completed, FIRST, "does not complete uploads");
        bucket.abort(upload(aborted).upload());
    }

    private PendingFile upload(String uri) throws IOException {
        try (PendingFile file = bucket.beginUpload(uri)) {
            file.write(FIRST, 0, FIRST.length);
            return file;
        }
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            throw RondoException.user(
                    "output-unusable",
                    "The output " + output + " cannot be committed safely, since its server " + otherwise
                            + ". Write elsewhere and copy the result, or upgrade the server if it is yours."
                            + " See docs/reference/buckets.md.");
        }
    }
}
