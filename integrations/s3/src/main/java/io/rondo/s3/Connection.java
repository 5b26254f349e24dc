package io.rondo.s3;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;

/** A socket that takes one request at a time. As a stream, it has the bytes after the head of the answer. */
final class Connection extends InputStream {
    private final Socket tcp;
    private final InputStream in;
    private final OutputStream out;

    /** Holds a head, and may hold the start of its body. The bytes from {@link #next} to {@link #end} are unread. */
    private final byte[] buffer = new byte[4 << 10];

    private int next;
    private int end;

    /** @param data the same socket, or the one that speaks TLS through it */
    Connection(Socket tcp, Socket data) throws IOException {
        this.tcp = tcp;
        this.in = data.getInputStream();
        this.out = data.getOutputStream();
    }

    ResponseHead send(RequestHead request) throws IOException {
        out.write(request.bytes());
        return ResponseHead.read(this::line);
    }

    private String line() throws IOException {
        for (String line = ""; line.length() <= ResponseHead.LONGEST_LINE; fill()) {
            int start = next;
            int stop = start;
            while (stop < end && buffer[stop] != '\n') {
                stop++;
            }
            line = line.concat(new String(buffer, start, stop - start, ISO_8859_1));
            if (stop < end) {
                next = stop + 1;
                return line.endsWith("\r") ? line.substring(0, line.length() - 1) : line;
            }
        }
        throw ResponseHead.notHttp();
    }

    private void fill() throws IOException {
        int count = in.read(buffer);
        if (count < 0) {
            throw new EOFException("a connection that was closed before its answer");
        }
        next = 0;
        end = count;
    }

    boolean hasUnreadBytes() {
        return next < end;
    }

    @Override
    public int read() throws IOException {
        return hasUnreadBytes() ? Byte.toUnsignedInt(buffer[next++]) : in.read();
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (!hasUnreadBytes()) {
            return in.read(target, offset, length);
        }
        int count = Math.min(length, end - next);
        System.arraycopy(buffer, next, target, offset, count);
        next += count;
        return count;
    }

    /** At once: closing the socket for TLS could wait for the server. */
    @Override
    public void close() {
        try {
            tcp.close();
        } catch (IOException e) {
            // Nothing more is wanted of it.
        }
    }
}
