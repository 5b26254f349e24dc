package io.rondo.base.transfer;

import java.io.IOException;

/** Data does not match its checksum. It was damaged on its way or on disk. */
public final class ChecksumMismatch extends IOException {
    private static final long serialVersionUID = 1L;

    public ChecksumMismatch(String message) {
        super(message);
    }
}
