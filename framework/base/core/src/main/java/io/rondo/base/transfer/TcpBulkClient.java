package io.rondo.base.transfer;

import io.rondo.base.lifecycle.Closer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;

/**
 * Sends requests to one peer. An idle connection may have been closed by the peer, which shows when it fails before
 * the first reply. Then a new connection is used.
 */
final class TcpBulkClient implements BulkClient {
    private final TcpBulkNetwork network;
    private final TcpBulkNetwork.Peer peer;

    TcpBulkClient(TcpBulkNetwork network, TcpBulkNetwork.Peer peer) {
        this.network = network;
        this.peer = peer;
    }

    @Override
    public InputStream read(byte[] request) throws IOException {
        return read(request, TcpBulkNetwork.PROGRESS_TIMEOUT);
    }

    @Override
    public InputStream read(byte[] request, Duration timeout) throws IOException {
        try {
            return startRead(network.connection(peer, false), request, timeout);
        } catch (SocketTimeoutException | ChecksumMismatch e) {
            throw e; // a new connection would not help: the peer is silent or its data is damaged
        } catch (IOException e) {
            network.closeIdle(peer);
            return startRead(network.connection(peer, true), request, timeout);
        }
    }

    private InputStream startRead(FrameChannel connection, byte[] request, Duration timeout) throws IOException {
        try {
            connection.timeout(Math.toIntExact(timeout.toMillis()));
            connection.write(BulkFrames.READ, request, 0, request.length);
            connection.flush();
            BulkFrames.Frame first = connection.read(BulkFrames.MAX_DATA);
            connection.timeout(Math.toIntExact(TcpBulkNetwork.PROGRESS_TIMEOUT.toMillis()));
            return new ReadStream(connection, first);
        } catch (IOException e) {
            connection.close();
            throw e;
        }
    }

    private final class ReadStream extends InputStream {
        private final FrameChannel connection;
        private BulkFrames.Frame frame;

        ReadStream(FrameChannel connection, BulkFrames.Frame first) throws IOException {
            this.connection = connection;
            this.frame = first;
            check();
        }

        private void check() throws IOException {
            if (frame.kind() == BulkFrames.ERROR) {
                byte[] refusal = frame.copy();
                network.release(peer, connection);
                throw BulkFrames.Refusal.WIRE.decode(refusal).exception();
            }
        }

        /** Returns false at the end. */
        private boolean hasMore() throws IOException {
            while (frame.kind() == BulkFrames.DATA && !frame.bytes().hasRemaining()) {
                frame = connection.read(BulkFrames.MAX_DATA);
                check();
            }
            return frame.kind() == BulkFrames.DATA;
        }

        @Override
        public int read() throws IOException {
            return hasMore() ? frame.bytes().get() & 0xFF : -1;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (length == 0) {
                return 0;
            }
            if (!hasMore()) {
                return -1;
            }
            int count = Math.min(length, frame.bytes().remaining());
            frame.bytes().get(target, offset, count);
            return count;
        }

        @Override
        public void close() throws IOException {
            if (frame.kind() == BulkFrames.END) {
                network.release(peer, connection);
            } else {
                connection.close(); // the remaining data is not read
            }
        }
    }

    @Override
    public BulkWriter write(byte[] request) throws IOException {
        // A write cannot be repeated, so it needs a new connection: the peer may have closed an idle one.
        FrameChannel connection = network.connection(peer, true);
        connection.write(BulkFrames.WRITE, request, 0, request.length);
        return new Writer(connection);
    }

    private final class Writer implements BulkWriter {
        private final FrameChannel connection;
        private boolean finished;

        Writer(FrameChannel connection) {
            this.connection = connection;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            connection.writeData(ByteBuffer.wrap(bytes, offset, length));
        }

        @Override
        public void write(byte[] bytes, int offset, int length, int crc) throws IOException {
            connection.write(BulkFrames.DATA, bytes, offset, length, crc);
        }

        @Override
        public byte[] finish() throws IOException {
            connection.write(BulkFrames.END, new byte[0], 0, 0);
            connection.flush();
            BulkFrames.Frame reply = connection.read(BulkFrames.MAX_DATA);
            if (reply.kind() == BulkFrames.ERROR) {
                throw BulkFrames.Refusal.WIRE.decode(reply.copy()).exception();
            }
            finished = true;
            return reply.copy();
        }

        @Override
        public void giveUp() {
            Closer closing = new Closer(); // a failure to close is only logged
            closing.add(connection);
            closing.close();
        }

        @Override
        public void close() {
            try {
                if (finished) {
                    network.release(peer, connection);
                } else {
                    connection.close();
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
