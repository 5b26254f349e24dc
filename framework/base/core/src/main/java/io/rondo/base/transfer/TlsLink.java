package io.rondo.base.transfer;

import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;

/**
 * Passes a connection's bytes through an {@link SSLEngine}. No closing alert is sent: each exchange ends with a frame
 * of its own, so a cut connection is noticed without one.
 */
final class TlsLink implements Link {
    /** More than a TLS record takes, encrypted or not. */
    private static final int RECORD = 17 << 10;

    private final SocketLink socket;
    private final SSLEngine engine;
    /** Encrypted bytes from the peer, from position to limit. Null between exchanges. */
    private ByteBuffer received;
    /** Decrypted bytes for which the reader had no room, from position to limit. */
    private final ByteBuffer rest = ByteBuffer.allocate(RECORD).limit(0);

    private TlsLink(SocketLink socket, SSLEngine engine) {
        this.socket = socket;
        this.engine = engine;
    }

    /** Does the handshake within the time that the socket allows. Closes the socket if it fails. */
    static TlsLink open(SocketLink socket, SSLEngine engine) throws IOException {
        TlsLink link = new TlsLink(socket, engine);
        try {
            link.handshake();
            return link;
        } catch (IOException | RuntimeException e) {
            link.close();
            throw e;
        }
    }

    /** Uses small buffers, since the peer is still a stranger. */
    private void handshake() throws IOException {
        received = ByteBuffer.allocate(RECORD).limit(0);
        ByteBuffer out = ByteBuffer.allocate(RECORD);
        try {
            engine.beginHandshake();
            while (true) {
                switch (engine.getHandshakeStatus()) {
                    case NEED_TASK -> runTasks();
                    case NEED_WRAP -> {
                        SSLEngineResult result = engine.wrap(ByteBuffer.allocate(0), out.clear());
                        socket.write(out.flip());
                        requireOk(result);
                    }
                    case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> unwrapToRest();
                    case FINISHED, NOT_HANDSHAKING -> {
                        received = received.hasRemaining()
                                ? TransferBuffers.acquire().put(received).flip()
                                : null;
                        return;
                    }
                }
            }
        } catch (SSLException e) {
            sendAlert(out, e);
            throw e;
        }
    }

    /** Tells the peer why the handshake has failed. */
    private void sendAlert(ByteBuffer out, SSLException failure) {
        try {
            engine.wrap(ByteBuffer.allocate(0), out.clear());
            socket.write(out.flip());
        } catch (IOException e) {
            failure.addSuppressed(new IOException("the alert was not sent: " + e));
        }
    }

    private void runTasks() {
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
            task.run();
        }
    }

    SSLSession session() {
        return engine.getSession();
    }

    @Override
    public void allow(int millis) {
        socket.allow(millis);
    }

    @Override
    public void awaitInput() throws IOException {
        if (!rest.hasRemaining() && (received == null || !received.hasRemaining())) {
            socket.awaitInput();
        }
    }

    @Override
    public void read(ByteBuffer target) throws IOException {
        if (received == null) {
            received = TransferBuffers.acquire().limit(0);
        }
        for (int before = target.position(); target.position() == before; ) {
            if (rest.hasRemaining()) {
                int count = Math.min(rest.remaining(), target.remaining());
                target.put(rest.slice(rest.position(), count));
                rest.position(rest.position() + count);
            } else if (target.remaining() >= RECORD) {
                unwrap(target);
            } else {
                unwrapToRest();
            }
        }
    }

    private void unwrapToRest() throws IOException {
        unwrap(rest.compact());
        rest.flip();
    }

    /** Decrypts a record, or reads more of it. */
    private void unwrap(ByteBuffer target) throws IOException {
        SSLEngineResult result = engine.unwrap(received, target);
        if (result.getHandshakeStatus() == SSLEngineResult.HandshakeStatus.NEED_TASK) {
            runTasks();
        } else if (result.getStatus() != SSLEngineResult.Status.BUFFER_UNDERFLOW) {
            requireOk(result);
            if (result.bytesConsumed() == 0
                    && result.getHandshakeStatus() == SSLEngineResult.HandshakeStatus.NEED_WRAP) {
                write(ByteBuffer.allocate(0)); // the engine must answer first, as after an update of keys
            }
        } else if (received.remaining() == received.capacity()) {
            throw new SSLException("a TLS record is too long");
        } else {
            socket.read(received.compact());
            received.flip();
        }
    }

    @Override
    public void write(ByteBuffer source) throws IOException {
        ByteBuffer out = TransferBuffers.acquire();
        try {
            do {
                requireOk(engine.wrap(source, out));
                if (out.remaining() < 2 * RECORD || !source.hasRemaining()) {
                    socket.write(out.flip());
                    out.clear();
                }
            } while (source.hasRemaining());
        } finally {
            TransferBuffers.release(out);
        }
    }

    private static void requireOk(SSLEngineResult result) throws IOException {
        if (result.getStatus() == SSLEngineResult.Status.CLOSED) {
            throw new EOFException("the peer closed the connection");
        }
        if (result.getStatus() != SSLEngineResult.Status.OK) {
            throw new SSLException("a TLS record does not fit: " + result);
        }
    }

    /** @param length at most that of a frame */
    @Override
    public void transfer(FileChannel file, long offset, int length) throws IOException {
        ByteBuffer plain = TransferBuffers.acquire().limit(length);
        try {
            while (plain.hasRemaining()) {
                if (file.read(plain, offset + plain.position()) < 0) {
                    throw new EOFException("a file ended early");
                }
            }
            write(plain.flip());
        } finally {
            TransferBuffers.release(plain);
        }
    }

    @Override
    public void releaseBuffers() {
        if (received != null && !received.hasRemaining()) {
            TransferBuffers.release(received);
            received = null;
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
        if (engine instanceof ReferenceCountedOpenSslEngine nativeEngine) {
            nativeEngine.shutdown(); // frees its memory before a garbage collection would
        }
    }
}
