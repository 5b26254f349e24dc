package io.rondo.s3;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.Consumer;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.ChunkedInputStream;
import org.apache.hc.core5.http.impl.io.SessionInputBufferImpl;
import software.amazon.awssdk.http.Abortable;

/** The body of an answer. Its connection is used again only if the body was read to its end without a failure. */
final class ResponseBody extends InputStream implements Abortable {
    private final Connection connection;
    private final InputStream content;
    private final boolean counted;
    private final boolean reusable;
    private final Consumer<Connection> keep;
    private long missing;
    private boolean ended;

    /** @param keep takes the connection when it is ready for another request */
    ResponseBody(RequestHead request, ResponseHead head, Connection connection, Consumer<Connection> keep)
            throws IOException {
        long length = head.bodyLength(request);
        this.connection = connection;
        this.content = length == ResponseHead.CHUNKED ? chunksOf(connection) : connection;
        this.counted = length >= 0;
        this.reusable = length != ResponseHead.UNTIL_CLOSED && head.keepsConnection();
        this.keep = keep;
        this.missing = counted ? length : Long.MAX_VALUE;
    }

    private static InputStream chunksOf(Connection connection) {
        Http1Config limits = Http1Config.custom()
                .setMaxLineLength(ResponseHead.LONGEST_LINE)
                .setMaxHeaderCount(ResponseHead.MOST_HEADERS)
                .build();
        var buffer = new SessionInputBufferImpl(limits.getBufferSize(), limits.getMaxLineLength());
        return new ChunkedInputStream(buffer, connection, limits);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        } else if (missing == 0) {
            return -1;
        } else if (ended) {
            throw new IOException("an answer that was given up");
        }
        try {
            int count = content.read(target, offset, (int) Math.min(length, missing));
            if (count < 0 && counted) {
                throw new EOFException("an answer that ends early");
            }
            missing = count < 0 ? 0 : missing - count;
            return count;
        } catch (IOException e) {
            abort();
            throw e;
        }
    }

    /** Reads the rest, and throws if that was cut. */
    @Override
    public void close() throws IOException {
        try {
            if (!ended && reusable && missing > 0) {
                transferTo(OutputStream.nullOutputStream());
            }
            if (!ended && reusable && !connection.hasUnreadBytes()) {
                ended = true;
                keep.accept(connection);
            }
        } finally {
            abort();
        }
    }

    @Override
    public void abort() {
        if (!ended) {
            ended = true;
            connection.close();
        }
    }
}
