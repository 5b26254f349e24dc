package io.rondo.s3;

import io.rondo.api.io.OutputFile;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.storage.BucketStorage.PendingFile;
import io.rondo.engine.data.storage.BucketStorage.Upload;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Writes an object in parts. After a failed write it never makes the object appear. */
final class PartWriter implements PendingFile {
    /** All parts but the last are equal, since some servers demand that. */
    private static final int PART = 16 << 20;

    private static final int MAX_PARTS = 10_000;

    private final Location location;
    private final Uploads uploads;
    private final boolean leavesPending;
    private final PartBuffer buffer = new PartBuffer();
    private final List<String> parts = new ArrayList<>();
    private String id;
    private boolean broken;
    private boolean closed;

    private PartWriter(Location location, boolean leavesPending) {
        this.location = location;
        this.uploads = new Uploads(location);
        this.leavesPending = leavesPending;
    }

    static PendingFile pending(Location location) throws IOException {
        PartWriter writer = new PartWriter(location, true);
        writer.id = writer.uploads.begin();
        return writer;
    }

    static OutputFile visibleOnClose(Location location) {
        return new PartWriter(location, false);
    }

    @Override
    public Upload upload() {
        return new Upload(location.toString(), id);
    }

    @Override
    public List<String> parts() {
        if (!closed || broken) {
            throw new IllegalStateException(location + " is not written to its end");
        }
        return List.copyOf(parts);
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
        if (closed || broken) {
            throw new IOException(location + " is closed, or an earlier write has failed");
        }
        broken = true;
        for (int done = 0; done < length; ) {
            if (buffer.length() == PART) {
                sendPart();
            }
            int count = (int) Math.min(length - done, PART - buffer.length());
            buffer.write(source, offset + done, count);
            done += count;
        }
        broken = false;
    }

    private void sendPart() throws IOException {
        if (parts.size() == MAX_PARTS) {
            throw RondoException.user(
                    "bucket-file-too-large",
                    location + " would be larger than " + ((long) PART * MAX_PARTS >> 30)
                            + " GiB, the limit for a file in a bucket. Write the output with more tasks.");
        }
        if (id == null) {
            id = uploads.begin();
        }
        parts.add(uploads.send(id, parts.size() + 1, buffer));
        buffer.clear();
    }

    @Override
    public void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        try (buffer) {
            if (broken) {
                throw new IOException(location + " is incomplete, since a write has failed");
            }
            broken = true;
            finish();
            broken = false;
        } catch (IOException | RuntimeException e) {
            abandon(e);
            throw e;
        }
    }

    private void finish() throws IOException {
        if (id == null) {
            new S3Object(location).put(buffer);
            return;
        }
        sendPart();
        if (!leavesPending && !uploads.complete(id, parts) && !hasAppeared()) {
            throw new IOException("the upload of " + location + " was aborted while it was written");
        }
    }

    /** A try whose answer was lost may have completed the upload. */
    private boolean hasAppeared() throws IOException {
        String identity = ETags.ofParts(parts);
        return new Listing(location)
                .stat()
                .filter(file -> file.identity().equals(identity))
                .isPresent();
    }

    /** A pending file's upload is left to its job's commit. */
    private void abandon(Exception failure) {
        try {
            if (id != null && !leavesPending) {
                uploads.abort(id);
            }
        } catch (IOException | RuntimeException e) {
            failure.addSuppressed(e);
        }
    }
}
