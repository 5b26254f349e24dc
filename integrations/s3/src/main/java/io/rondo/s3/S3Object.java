package io.rondo.s3;

import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.BucketStorage.Content;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.sync.ResponseTransformer;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Reads and writes one object. */
final class S3Object {
    private static final int PRECONDITION_FAILED = 412;
    private static final int RANGE_NOT_SATISFIABLE = 416;

    /** Whoever may write to a bucket could otherwise fill a worker's heap. */
    private static final int LONGEST_WHOLE = 256 << 20;

    private final Location location;
    private final Server server;

    S3Object(Location location) {
        this.location = location;
        this.server = Server.of(location);
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Whole(byte[] bytes, String identity) implements Content {}

    Optional<Content> get() throws IOException {
        return get(LONGEST_WHOLE);
    }

    Optional<Content> get(int longest) throws IOException {
        return server.ask(location, Operation.READ, client -> {
            try (var body = open(client, null, null)) {
                return Optional.of(new Whole(
                        readAtMost(longest, body), Answers.eTag(body.response().eTag())));
            } catch (S3Exception e) {
                if (Refusals.isMissing(e)) {
                    return Optional.empty();
                }
                throw e;
            }
        });
    }

    /** The values of the two headers may be null. */
    private ResponseInputStream<GetObjectResponse> open(S3Client client, String range, String ifMatch) {
        // The SDK's timeout for a body that nobody reads would start a lasting thread, and so end a warm process.
        return client.getObject(
                request -> request.bucket(location.bucket())
                        .key(location.key())
                        .range(range)
                        .ifMatch(ifMatch),
                ResponseTransformer.toInputStream(Duration.ZERO));
    }

    private byte[] readAtMost(int longest, ResponseInputStream<GetObjectResponse> body) throws IOException {
        Long announced = body.response().contentLength();
        if (announced == null || announced <= longest) {
            byte[] bytes = body.readNBytes(longest);
            if (body.read() < 0) {
                return bytes;
            }
        }
        body.abort(); // closing would read the rest
        throw RondoException.user(
                "bucket-refused",
                location + " cannot be read: it has more than " + longest + " bytes, too many for a job's own records."
                        + " Remove it, or choose another directory.");
    }

    /** Fills {@code target}, or throws if the object has lost that identity. */
    void read(String identity, long position, Blocks target) throws IOException {
        RangeRead range = new RangeRead(identity, position, target);
        while (target.missing() > 0) {
            if (!server.call(location, Operation.READ, range::advance)) {
                throw new IOException("the input " + location + " was replaced after the job was submitted");
            }
        }
    }

    /** Goes on where a body was cut. */
    private final class RangeRead {
        private final String identity;
        private final long start;
        private final Blocks target;

        RangeRead(String identity, long start, Blocks target) {
            this.identity = identity;
            this.start = start;
            this.target = target;
        }

        /** Gets at least one more byte. Returns false if the object was replaced or deleted. */
        boolean advance(S3Client client) throws IOException {
            int before = target.filled();
            long from = start + before;
            String range = "bytes=" + from + "-" + (from + target.missing() - 1);
            try (var body = open(client, range, identity.isEmpty() ? null : ETags.quoted(identity))) {
                try {
                    return copy(body, from);
                } finally {
                    if (target.missing() > 0) {
                        body.abort(); // closing would read the rest
                    }
                }
            } catch (S3Exception e) {
                int status = e.statusCode();
                if (status == PRECONDITION_FAILED || status == RANGE_NOT_SATISFIABLE || Refusals.isMissing(e)) {
                    return false;
                }
                throw e;
            } catch (IOException e) {
                if (target.filled() == before) {
                    throw e;
                }
                return true;
            }
        }

        /** Trusts no server to obey the condition and the range. */
        private boolean copy(ResponseInputStream<GetObjectResponse> body, long from) throws IOException {
            String tag = ETags.bare(body.response().eTag());
            if (!tag.isEmpty() && !identity.isEmpty() && !tag.equals(identity)) {
                return false;
            }
            String range = body.response().contentRange();
            boolean whole = range == null && !tag.isEmpty(); // an error within a 200 has no tag
            if (whole && from > 0) {
                throw RondoException.user(
                        "bucket-refused",
                        location
                                + " cannot be read: its server ignores ranges, and sends the whole object. Check whether"
                                + " a proxy before it drops the header Range.");
            } else if (!whole && (range == null || !range.startsWith("bytes " + from + "-"))) {
                throw new IOException("an answer that is not the range that was asked for");
            }
            while (target.missing() > 0) {
                if (Thread.currentThread().isInterrupted()) { // which a socket does not notice
                    throw new InterruptedIOException();
                }
                if (!target.fillFrom(body)) {
                    throw new EOFException("an answer that ends early");
                }
            }
            return true;
        }
    }

    void put(PartBuffer content) throws IOException {
        PutObjectRequest request = putting(content).build();
        server.ask(
                location,
                Operation.WRITE,
                client -> Answers.eTag(client.putObject(request, content.body()).eTag()));
    }

    boolean putIfAbsent(PartBuffer content) throws IOException {
        return putIf(putting(content).ifNoneMatch("*").build(), content);
    }

    boolean putIfMatch(String identity, PartBuffer content) throws IOException {
        Listing listing = new Listing(location);
        if (!listing.isObject()) { // MinIO would create it in spite of the condition
            return false;
        }
        PutObjectRequest.Builder request = putting(content);
        if (!server.wantsBareETags) {
            if (putIf(request.ifMatch(ETags.quoted(identity)).build(), content)) {
                return true;
            }
            // Ceph's gateway refuses all quoted ETags. No other server gets a bare one, which it might ignore.
            if (listing.stat()
                    .filter(object -> object.identity().equals(identity))
                    .isEmpty()) {
                return false;
            }
        }
        boolean written = putIf(request.ifMatch(identity).build(), content);
        if (written) {
            server.wantsBareETags = true;
        }
        return written;
    }

    private boolean putIf(PutObjectRequest request, PartBuffer content) throws IOException {
        return server.ask(location, Operation.WRITE, client -> {
            try {
                Answers.eTag(client.putObject(request, content.body()).eTag());
                return true;
            } catch (S3Exception e) {
                if (e.statusCode() == PRECONDITION_FAILED || (request.ifMatch() != null && Refusals.isMissing(e))) {
                    return false;
                }
                throw e;
            }
        });
    }

    private PutObjectRequest.Builder putting(PartBuffer content) {
        PutObjectRequest.Builder request = PutObjectRequest.builder()
                .bucket(location.bucket())
                .key(location.key())
                .serverSideEncryption(server.encryption())
                .ssekmsKeyId(server.kmsKey());
        return location.isInDirectoryBucket()
                ? request.checksumCRC32(content.crc32())
                : request.contentMD5(content.md5());
    }
}
