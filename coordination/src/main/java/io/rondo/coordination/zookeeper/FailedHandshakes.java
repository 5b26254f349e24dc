package io.rondo.coordination.zookeeper;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.rondo.base.net.RefusalLog;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketAddress;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.apache.zookeeper.common.QuorumX509Util;
import org.apache.zookeeper.common.X509Exception;

/**
 * Logs why a caller's TLS handshake has failed, which ZooKeeper does not. As the handler of a listening channel, it
 * watches each connection that is accepted.
 */
final class FailedHandshakes extends ChannelInboundHandlerAdapter {
    static void log(SocketAddress caller, Throwable cause) {
        RefusalLog.refused(caller, "Its TLS handshake has failed: " + cause.getMessage());
    }

    @Override
    public void channelRead(ChannelHandlerContext listener, Object accepted) {
        ((Channel) accepted).pipeline().addFirst(new Watch());
        listener.fireChannelRead(accepted);
    }

    /**
     * For the ports of elections and followers. ZooKeeper asks a new socket for its session, which does the handshake
     * and drops its exception. So the handshake is done here first.
     */
    static final class BetweenServers extends QuorumX509Util {
        @Override
        public SSLSocket createSSLSocket(Socket accepted, byte[] alreadyRead) throws X509Exception, IOException {
            SocketAddress caller = accepted.getRemoteSocketAddress();
            SSLSocket socket = super.createSSLSocket(accepted, alreadyRead);
            try {
                socket.startHandshake();
            } catch (IOException e) {
                log(caller, e);
                socket.close();
            }
            return socket;
        }
    }

    private static final class Watch extends ChannelInboundHandlerAdapter {
        @Override
        public void channelActive(ChannelHandlerContext connection) {
            SocketAddress caller = connection.channel().remoteAddress();
            connection.pipeline().get(SslHandler.class).handshakeFuture().addListener(handshake -> {
                if (handshake.cause() instanceof SSLException cause) {
                    log(caller, cause);
                }
            });
            connection.fireChannelActive();
        }
    }
}
