package io.rondo.tests.security;

import io.rondo.base.lifecycle.Closer;
import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.base.rpc.Address;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps 2,000 connections without credentials open at each of some ports: idle ones, slow ones and noisy ones. Closed
 * ones are replaced. Prints a line when each port has had them all, and ends with its standard input or after five
 * minutes.
 */
public final class Flood {
    private static final int CONNECTIONS = 2_000;
    private static final Duration MAX_TIME = Duration.ofMinutes(5);
    /** Connections between two pauses. On a busy machine each pause takes much longer than it should. */
    private static final int BURST = Integer.getInteger("rondo.flood-burst", 1);

    /** The header of a long TLS record. */
    private static final byte[] RECORD = {0x16, 3, 1, 0x3f, 0};

    private Flood() {}

    public static void main(String[] ports) throws Exception {
        CountDownLatch full = new CountDownLatch(ports.length);
        AtomicLong opened = new AtomicLong();
        for (String port : ports) {
            new DaemonThreads("flood")
                    .newThread(() -> flood(Address.parse(port), opened, full))
                    .start();
        }
        full.await();
        System.out.println("flooding");
        System.in.readAllBytes();
        System.out.println(opened + " connections");
    }

    private static void flood(Address port, AtomicLong opened, CountDownLatch full) {
        SocketChannel[] sockets = new SocketChannel[CONNECTIONS];
        byte[] noise = new byte[1_000];
        Random random = new Random(1);
        long end = System.nanoTime() + MAX_TIME.toNanos();
        for (int round = 0; System.nanoTime() < end; round++) {
            for (int i = 0; i < CONNECTIONS; i++) {
                try {
                    if (sockets[i] == null) {
                        sockets[i] = SocketChannel.open();
                        sockets[i].socket().connect(new InetSocketAddress(port.host(), port.port()), 20);
                        sockets[i].configureBlocking(false);
                        opened.incrementAndGet();
                        sockets[i].write(ByteBuffer.wrap(RECORD, 0, i % 3 == 1 ? RECORD.length : 0));
                    }
                    random.nextBytes(noise);
                    sockets[i].write(ByteBuffer.wrap(noise, 0, i % 3 == 2 ? noise.length : i % 3));
                    if (sockets[i].read(ByteBuffer.wrap(noise)) < 0) {
                        throw new EOFException();
                    }
                } catch (IOException closed) {
                    try (Closer closer = new Closer()) {
                        Optional.ofNullable(sockets[i]).ifPresent(closer::add);
                    }
                    sockets[i] = null;
                }
                if (i % BURST == 0) {
                    LockSupport.parkNanos(2_000_000L * BURST); // the stranger shares its processors with the cluster
                }
            }
            if (round == 0) {
                full.countDown();
            }
        }
    }
}
