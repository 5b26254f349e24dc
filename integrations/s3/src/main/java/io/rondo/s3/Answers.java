package io.rondo.s3;

import java.io.IOException;

/** The SDK takes some errors within a 200 for a success whose fields are all missing. */
final class Answers {
    private Answers() {}

    /** Throws for a missing field, so that the request is sent again. */
    static <T> T present(T field) throws IOException {
        if (field == null) {
            throw new IOException("an answer that lacks what was asked for");
        }
        return field;
    }
}
