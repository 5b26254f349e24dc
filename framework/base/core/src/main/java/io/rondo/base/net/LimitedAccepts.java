package io.rondo.base.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ServerChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.net.InetSocketAddress;

/** Registers each connection that a listening channel of Netty accepts with its {@link ConnectionLimits}. */
public final class LimitedAccepts extends ChannelInboundHandlerAdapter {
    private final ConnectionLimits limits;

    public LimitedAccepts(ConnectionLimits limits) {
        this.limits = limits;
    }

    /** A listening channel with this handler. */
    public static ServerChannel channel(ConnectionLimits limits) {
        ServerChannel channel = new NioServerSocketChannel();
        channel.pipeline().addFirst(new LimitedAccepts(limits));
        return channel;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        ((Channel) accepted).pipeline().addFirst(new Registration());
        context.fireChannelRead(accepted);
    }

    /** Is first in the pipeline, so that closing does not wait for a farewell of TLS or HTTP/2. */
    private final class Registration extends ChannelInboundHandlerAdapter {
        @Override
        public void channelActive(ChannelHandlerContext context) {
            InetSocketAddress remote = (InetSocketAddress) context.channel().remoteAddress();
            AutoCloseable socket = context::close;
            limits.accepted(remote, socket);
            context.channel().closeFuture().addListener(closed -> limits.closed(remote, socket));
            context.fireChannelActive();
        }
    }
}
