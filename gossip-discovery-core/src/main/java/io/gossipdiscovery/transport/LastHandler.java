package io.gossipdiscovery.transport;

import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.group.ChannelGroup;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last handler of each pipeline. Registers the channel for {@link EventLoopThread#close}. Logs
 * socket errors at debug level: they are normal, but Netty would log warnings.
 */
@Sharable
final class LastHandler extends ChannelInboundHandlerAdapter {
    private static final Logger log = LoggerFactory.getLogger(LastHandler.class);

    private final ChannelGroup opened;

    LastHandler(ChannelGroup opened) {
        this.opened = opened;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        opened.add(context.channel());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        log.debug("A socket failed", cause);
    }
}
