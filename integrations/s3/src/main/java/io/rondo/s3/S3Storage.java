package io.rondo.s3;

import io.rondo.api.io.ByteRange;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.OutputFile;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.BucketStorage.PendingFile;
import io.rondo.engine.data.storage.BucketStorage.Upload;
import io.rondo.engine.data.storage.RequestSigner;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Buckets of S3 and of servers like it, scheme {@code s3}. A directory is a prefix of keys.
 *
 * <p>Loaded by {@link java.util.ServiceLoader}. It names no class of the SDK, which is loaded when the first path is
 * used.
 */
public class S3Storage implements BucketStorage {
    private static final long BLOCK = 64L << 20;

    private final Access.Source access;

    /** With the endpoint, the region and the credentials of this process. */
    public S3Storage() {
        this(AwsConfiguration::ofThisProcess);
    }

    S3Storage(Access.Source access) {
        this.access = access;
    }

    @Override
    public String scheme() {
        return "s3";
    }

    @Override
    public BucketStorage withS3aSettings(UnaryOperator<String> hadoop) {
        return S3Grants.remembering(scheme(), bucket -> new S3aSettings(hadoop, bucket).over(access.to(bucket)));
    }

    @Override
    public BucketStorage encrypting(String algorithm, String kmsKey) {
        return S3Grants.remembering(scheme(), bucket -> {
            Access plain = access.to(bucket);
            return plain.with(plain.options().encrypted(algorithm, kmsKey));
        });
    }

    @Override
    public RequestSigner signer(String service, String region) {
        return ServiceSigner.of(access.to(""), service, region);
    }

    @Override
    public void warmUp(String uri) {
        Location location = Location.of(uri, access);
        SharedHttpClient.warmUp(access.to(location.bucket()));
    }

    @Override
    public String resolve(String directory, String path) {
        Location location = Location.of(directory, access);
        return location.withKey(location.prefix() + path).toString();
    }

    @Override
    public Optional<Entry> stat(String uri) throws IOException {
        return new Listing(Location.of(uri, access)).stat();
    }

    @Override
    public List<Entry> list(String uri) throws IOException {
        return new Listing(Location.of(uri, access)).children();
    }

    @Override
    public List<Entry> listTree(String directory) throws IOException {
        return new Listing(Location.of(directory, access)).tree();
    }

    @Override
    public List<FileSlice> blocks(Entry file) {
        List<FileSlice> slices = new ArrayList<>();
        for (long start = 0; start < file.length(); start += BLOCK) {
            long length = Math.min(BLOCK, file.length() - start);
            slices.add(new FileSlice(file.uri(), file.identity(), start, length, file.length(), List.of()));
        }
        return slices;
    }

    /** Sends no request for a listed file: each read checks the identity. */
    @Override
    public InputFile open(FileSlice slice) throws IOException {
        String uri = slice.uri();
        Entry file = slice.identity().isEmpty()
                ? stat(uri).filter(entry -> !entry.directory()).orElseThrow(() -> new NoSuchFileException(uri))
                : new Entry(uri, false, slice.fileLength(), slice.identity());
        S3Object object = object(uri);
        return new ReadAheadFile(
                (position, target) -> object.read(file.identity(), position, target),
                file.length(),
                new ByteRange(slice.start(), slice.start() + slice.length()));
    }

    @Override
    public Optional<Content> get(String uri) throws IOException {
        return object(uri).get();
    }

    @Override
    public void put(String uri, byte[] content) throws IOException {
        object(uri).put(PartBuffer.of(content));
    }

    @Override
    public boolean putIfAbsent(String uri, byte[] content) throws IOException {
        return object(uri).putIfAbsent(PartBuffer.of(content));
    }

    @Override
    public boolean putIfMatch(String uri, String identity, byte[] content) throws IOException {
        return object(uri).putIfMatch(identity, PartBuffer.of(content));
    }

    @Override
    public OutputFile create(String uri) {
        return PartWriter.visibleOnClose(Location.of(uri, access));
    }

    @Override
    public void delete(List<String> uris) throws IOException {
        Map<Location, List<String>> keysByBucket = new LinkedHashMap<>();
        for (String uri : uris) {
            Location location = Location.of(uri, access);
            keysByBucket
                    .computeIfAbsent(location.withKey(""), bucket -> new ArrayList<>())
                    .add(location.key());
        }
        for (Map.Entry<Location, List<String>> bucket : keysByBucket.entrySet()) {
            new Deletion(bucket.getKey()).delete(bucket.getValue());
        }
    }

    @Override
    public PendingFile beginUpload(String uri) throws IOException {
        return PartWriter.pending(Location.of(uri, access));
    }

    @Override
    public Optional<List<String>> partsOf(Upload upload) throws IOException {
        return uploads(upload.uri()).parts(upload.id());
    }

    @Override
    public boolean complete(Upload upload, List<String> parts) throws IOException {
        return uploads(upload.uri()).complete(upload.id(), parts);
    }

    @Override
    public boolean completeIfAbsent(Upload upload, List<String> parts) throws IOException {
        return uploads(upload.uri()).complete(upload.id(), parts, true);
    }

    @Override
    public void abort(Upload upload) throws IOException {
        uploads(upload.uri()).abort(upload.id());
    }

    @Override
    public List<Upload> uploadsIn(String directory) throws IOException {
        return uploads(directory).pendingBelow();
    }

    S3Object object(String uri) {
        return new S3Object(Location.of(uri, access));
    }

    private Uploads uploads(String uri) {
        return new Uploads(Location.of(uri, access));
    }
}
