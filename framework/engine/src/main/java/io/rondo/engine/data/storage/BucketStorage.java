package io.rondo.engine.data.storage;

import io.rondo.api.io.OutputFile;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A {@link Storage} of objects, which has no rename. It can hold outputs by two other means: writes with a condition,
 * and uploads that no reader sees until they are completed. An entry's identity is its object's ETag.
 */
public interface BucketStorage extends Storage {
    /** The content of a small object, and its identity. */
    interface Content {
        byte[] bytes();

        String identity();
    }

    /** An upload that is neither completed nor aborted. */
    record Upload(String uri, String id) {}

    /** Closing it sends the last part and leaves the upload pending. */
    interface PendingFile extends OutputFile {
        Upload upload();

        /** The ETags of the parts in their order, once it is closed. An empty file has one part. */
        List<String> parts();
    }

    /**
     * This storage with the endpoint and keys that the settings of Hadoop's S3A name, unless it is limited to grants.
     *
     * @param hadoop gives a setting's value, or null
     */
    default BucketStorage withS3aSettings(UnaryOperator<String> hadoop) {
        return this;
    }

    /** This storage with the {@link BucketOptions#encryption} and the key for new objects. */
    BucketStorage encrypting(String algorithm, String kmsKey);

    /**
     * Signs with the key that this storage has for any bucket. A worker's grants have none, and refuse.
     *
     * @param region empty for that of the storage
     */
    RequestSigner signer(String service, String region);

    /** Whether a path has a bucket's scheme. It loads no integration. */
    static boolean isInBucket(String path) {
        return path.startsWith("s3:/") || path.startsWith("s3a:/");
    }

    /** Does ahead what makes the first use of a path slow. It sends nothing, and asks for no credentials. */
    default void warmUp(String uri) {}

    /** The URI of a relative path, which is not escaped, within a directory. */
    String resolve(String directory, String path);

    /** All objects below a directory, at any depth, sorted by URI. */
    List<Entry> listTree(String directory) throws IOException;

    Optional<Content> get(String uri) throws IOException;

    void put(String uri, byte[] content) throws IOException;

    /** Returns false if the object exists, which may be the work of an earlier try of this very call. */
    boolean putIfAbsent(String uri, byte[] content) throws IOException;

    /** Returns false if the object has another identity, which may be the work of an earlier try of this very call. */
    boolean putIfMatch(String uri, String identity, byte[] content) throws IOException;

    /** Writes an object of any size. It appears when the file is closed. */
    OutputFile create(String uri) throws IOException;

    /** Deletes those of the objects that exist. */
    void delete(List<String> uris) throws IOException;

    PendingFile beginUpload(String uri) throws IOException;

    /** The ETags of an upload's parts; empty if it is not pending. */
    Optional<List<String>> partsOf(Upload upload) throws IOException;

    /** Makes the object appear. Returns false if the upload is not pending: it has been completed or aborted. */
    boolean complete(Upload upload, List<String> parts) throws IOException;

    /** The same, but it also returns false, and leaves the object alone, if the key is taken. */
    boolean completeIfAbsent(Upload upload, List<String> parts) throws IOException;

    /** Does nothing if the upload is not pending. */
    void abort(Upload upload) throws IOException;

    /** The pending uploads below a directory, at any depth. */
    List<Upload> uploadsIn(String directory) throws IOException;
}
