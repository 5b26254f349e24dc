package io.rondo.s3;

import java.io.IOException;

/**
 * A status of 200 proves nothing: S3 may send it before it has a result, and the SDK takes an empty body, and some
 * errors, for a success whose fields are all missing. So each request is repeated until it has its evidence:
 *
 * <pre>
 * PUT, a part, a completion   the ETag
 * the start of an upload      its id
 * GET                         the ETag, or the range; and all announced bytes
 * HEAD                        the ETag or the time
 * any listing                 IsTruncated, in a whole document
 * a deletion of many keys     each key among the deleted ones
 * DELETE, an abort            the status 204, or a second request that finds nothing
 * </pre>
 */
final class Answers {
    static final int NO_CONTENT = 204;

    private Answers() {}

    /** Returns the ETag without quotes. Throws if there is none, so that the request is sent again. */
    static String eTag(String field) throws IOException {
        String tag = ETags.bare(field);
        if (tag.isBlank()) {
            throw new IOException("an answer without an ETag");
        }
        return tag;
    }

    /** Throws for a missing field, so that the request is sent again. */
    static <T> T present(T field) throws IOException {
        if (field == null) {
            throw new IOException("an answer that lacks what was asked for");
        }
        return field;
    }
}
