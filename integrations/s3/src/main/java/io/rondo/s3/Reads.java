package io.rondo.s3;

import java.io.Closeable;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import software.amazon.awssdk.http.AbortableInputStream;

/** The requests that an input needs. Each is sent once, and a server's error is thrown as the SDK's S3Exception. */
interface Reads {
    Item head(Location object) throws IOException;

    /** The values of the two headers may be null. */
    Body get(Location object, String range, String ifMatch) throws IOException;

    /** Of the keys below a directory. The other arguments may be null. */
    Page list(Location directory, String delimiter, Integer maxKeys, String token) throws IOException;

    /** The ETag and the time may be null. */
    record Item(String key, long size, String eTag, Instant modified) {}

    /** Closing may read the rest of the bytes, unless they were aborted. */
    record Body(int status, UnaryOperator<String> headers, AbortableInputStream bytes) implements Closeable {
        /** Null if it is missing. */
        String header(String name) {
            return headers.apply(name);
        }

        @Override
        public void close() throws IOException {
            bytes.close();
        }
    }

    /** @param next the token for the next page, or null on the last */
    record Page(List<Item> objects, List<String> prefixes, String next) {
        /** Any XML parses as a page, also an error within a 200, which would end the listing early. */
        static Page of(List<Item> objects, List<String> prefixes, Boolean truncated, String token) throws IOException {
            if (truncated == null || (truncated && token == null)) {
                throw new IOException("an answer that is no page of a listing");
            }
            return new Page(objects, prefixes, truncated ? token : null);
        }
    }
}
