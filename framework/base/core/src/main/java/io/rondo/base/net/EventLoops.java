package io.rondo.base.net;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.DaemonThreads;
import java.util.concurrent.TimeUnit;

/**
 * The Netty threads of one network, created on first use. gRPC's own threads would live for a second after the last
 * connection and delay the end of the JVM by up to 0.3 s. These threads have ended when {@link #close} returns. They
 * use Java NIO, so no native library has to be unpacked.
 */
public final class EventLoops implements AutoCloseable {
    private static final int THREADS = Math.min(4, Runtime.getRuntime().availableProcessors());
    private static final long TIMEOUT_SECONDS = 2;

    private EventLoopGroup group;
    private boolean closed;

    /** The group's class is one that Netty 4.1 has too, since Spring Boot 3 forces that version on applications that embed Rondo. */
    @SuppressWarnings("deprecation")
    public synchronized EventLoopGroup get() {
        if (closed) {
            throw RondoException.retryable(ErrorCode.UNREACHABLE, "This process is closing its connections.");
        }
        if (group == null) {
            group = new NioEventLoopGroup(THREADS, new DaemonThreads("rpc"));
        }
        return group;
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (group != null) {
            group.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        }
    }
}
