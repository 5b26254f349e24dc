package io.rondo.base.transfer;

import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.FileChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;

/** A TCP connection as it is. The kernel copies files to it directly. */
final class SocketLink implements Link {
    private final SocketChannel channel;
    private final Selector selector;
    private final SelectionKey key;
    private int allowedMillis;
    private long deadline;

    SocketLink(SocketChannel channel) throws IOException {
        this.channel = channel;
        channel.configureBlocking(false);
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        selector = Selector.open();
        key = channel.register(selector, 0);
    }

    /** Connects to a peer. Closes the socket if that fails. */
    static SocketLink connect(InetSocketAddress peer, int connectMillis) throws IOException {
        SocketChannel channel = SocketChannel.open();
        try {
            channel.socket().connect(peer, connectMillis);
            return new SocketLink(channel);
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    @Override
    public void allow(int millis) {
        allowedMillis = millis;
        deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    }

    @Override
    public void awaitInput() throws IOException {
        await(SelectionKey.OP_READ);
    }

    @Override
    public void read(ByteBuffer target) throws IOException {
        for (int read = channel.read(target); read <= 0; read = channel.read(target)) {
            if (read < 0) {
                throw new EOFException("the peer closed the connection");
            }
            await(SelectionKey.OP_READ);
        }
    }

    @Override
    public void write(ByteBuffer source) throws IOException {
        while (source.hasRemaining()) {
            if (channel.write(source) == 0) {
                await(SelectionKey.OP_WRITE);
            }
        }
    }

    @Override
    public void transfer(FileChannel file, long offset, int length) throws IOException {
        long end = offset + length;
        for (long position = offset; position < end; ) {
            long sent = file.transferTo(position, end - position, channel);
            if (sent == 0) {
                if (file.size() < end) {
                    throw new EOFException("a file ended early");
                }
                await(SelectionKey.OP_WRITE);
            }
            position += sent;
        }
    }

    private void await(int operation) throws IOException {
        try {
            key.interestOps(operation);
            long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
            int ready = left > 0 ? selector.select(left) : selector.selectNow();
            if (!channel.isOpen()) {
                throw new ClosedChannelException();
            }
            if (ready == 0) {
                throw Thread.currentThread().isInterrupted()
                        ? new InterruptedIOException("interrupted while it waited for the peer")
                        : new SocketTimeoutException("the peer took more than " + allowedMillis + " ms for a frame");
            }
            selector.selectedKeys().clear();
        } catch (ClosedSelectorException | CancelledKeyException e) {
            throw (IOException) new ClosedChannelException().initCause(e);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
        selector.close();
    }
}
