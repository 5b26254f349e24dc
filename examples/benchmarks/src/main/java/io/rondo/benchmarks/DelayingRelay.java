package io.rondo.benchmarks;

import io.rondo.base.lifecycle.DaemonThreads;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;

/** Passes connections on to a port of this machine, and holds up each request: the first bytes after an answer. */
final class DelayingRelay implements AutoCloseable {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final ServerSocket listener = new ServerSocket(0, 256, LOOPBACK);
    private final ExecutorService threads = Executors.newCachedThreadPool(new DaemonThreads("relay"));
    private final int target;
    private final Duration delay;

    private interface Pause {
        void take() throws InterruptedException;
    }

    DelayingRelay(int target, Duration delay) throws IOException {
        this.target = target;
        this.delay = delay;
        threads.execute(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                Socket server = new Socket(LOOPBACK, target);
                AtomicBoolean answered = new AtomicBoolean(true);
                threads.execute(() -> copy(server, client, () -> answered.set(true)));
                threads.execute(() -> copy(client, server, () -> {
                    if (answered.getAndSet(false)) {
                        Thread.sleep(delay.toMillis());
                    }
                }));
            }
        } catch (IOException closed) {
            // The relay or the server has ended.
        }
    }

    private static void copy(Socket from, Socket to, Pause beforeEachWrite) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            InputStream in = from.getInputStream();
            byte[] bytes = new byte[128 << 10];
            for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
                beforeEachWrite.take();
                to.getOutputStream().write(bytes, 0, count);
            }
        } catch (IOException | InterruptedException gone) {
            // One side has ended, and the other sees a closed connection.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
    }
}
