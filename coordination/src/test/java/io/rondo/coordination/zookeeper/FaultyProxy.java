package io.rondo.coordination.zookeeper;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.rondo.base.lifecycle.DaemonThreads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Forwards bytes in both directions. On request it drops the server's replies, or breaks a connection in the middle
 * of one.
 */
final class FaultyProxy implements AutoCloseable {
    /** In a request, after its length and its number. */
    private static final int TYPE_AT = 2 * Integer.BYTES;

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final DaemonThreads threads = new DaemonThreads("proxy");
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final int serverPort;
    private final AtomicLong bytesToBreak = new AtomicLong(Long.MAX_VALUE);
    private volatile boolean dropping;
    private volatile String trigger;
    private volatile boolean broken;
    private volatile int firstUnknown = Integer.MAX_VALUE;

    FaultyProxy(int serverPort) throws IOException {
        this.serverPort = serverPort;
        threads.newThread(this::accept).start();
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
                open.add(client);
                open.add(server);
                threads.newThread(() -> pump(client, server, false)).start();
                threads.newThread(() -> pump(server, client, true)).start();
            } catch (IOException e) {
                return;
            }
        }
    }

    private void pump(Socket from, Socket to, boolean replies) {
        byte[] buffer = new byte[1 << 16];
        try (from;
                to) {
            for (int n = from.getInputStream().read(buffer);
                    n >= 0;
                    n = from.getInputStream().read(buffer)) {
                String text = trigger;
                if (!replies && text != null && new String(buffer, 0, n, ISO_8859_1).contains(text)) {
                    trigger = null;
                    dropping = true;
                }
                if (!replies && firstUnknown < Integer.MAX_VALUE) {
                    hideRequests(ByteBuffer.wrap(buffer, 0, n));
                }
                if (!(replies && dropping)) {
                    to.getOutputStream().write(buffer, 0, n);
                }
                if (replies && bytesToBreak.addAndGet(-n) < 0) {
                    bytesToBreak.set(Long.MAX_VALUE);
                    broken = true;
                    return;
                }
            }
        } catch (IOException e) {
            open.remove(from); // cut
        }
    }

    /** One read can hold several requests. */
    private void hideRequests(ByteBuffer requests) {
        for (int at = 0; at + TYPE_AT + Integer.BYTES <= requests.limit(); at += Integer.BYTES + requests.getInt(at)) {
            if (requests.getInt(at + TYPE_AT) >= firstUnknown) {
                requests.putInt(at + TYPE_AT, Integer.MAX_VALUE);
            }
        }
    }

    /** Makes the server answer as an older one, which knows no requests of this type or a higher one. For small requests only. */
    void hideRequestsFrom(int type) {
        firstUnknown = type;
    }

    void dropReplies() {
        dropping = true;
    }

    /** Drops replies from the request on that contains this text. */
    void dropRepliesFrom(String text) {
        trigger = text;
    }

    /** Breaks one connection after the server has sent this many more bytes. */
    void breakAfter(long bytes) {
        bytesToBreak.set(bytes);
    }

    boolean hasBroken() {
        return broken;
    }

    /** Closes all connections. New ones get replies again. */
    void cut() throws IOException {
        dropping = false;
        for (Socket socket : open) {
            socket.close();
        }
    }

    int port() {
        return listener.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        cut();
    }
}
