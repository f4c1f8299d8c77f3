package io.gossipdiscovery.bridge.internal.runtime;

import io.gossipdiscovery.bridge.Api;
import io.gossipdiscovery.bridge.BridgeSettingException;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.NetUtil;

import java.net.InetSocketAddress;
import java.util.function.Consumer;

/** Opens the ports of a bridge. They close with its event loop. Do not call it on that loop. */
public final class Ports {
    private Ports() {}

    /** Listens by TCP and returns the address. */
    public static InetSocketAddress listen(
            Api api, InetSocketAddress address, EventLoop loop, Consumer<Channel> accepted) {
        ServerBootstrap server =
                new ServerBootstrap()
                        .group(loop)
                        .channel(NioServerSocketChannel.class)
                        .childOption(ChannelOption.TCP_NODELAY, true)
                        .childHandler(
                                new ChannelInitializer<>() {
                                    @Override
                                    protected void initChannel(Channel channel) {
                                        accepted.accept(channel);
                                    }
                                });
        return await(api, address, server.bind(address));
    }

    /**
     * Waits until a port is open, and returns its address.
     *
     * @throws BridgeSettingException if it cannot be opened
     */
    public static InetSocketAddress await(Api api, InetSocketAddress address, ChannelFuture bind) {
        if (!bind.awaitUninterruptibly().isSuccess()) {
            throw new BridgeSettingException(
                    "The bridge cannot listen at %s: %s. Set {%s} to a free port of this machine."
                            .formatted(text(address), bind.cause().getMessage(), api));
        }
        int port = ((InetSocketAddress) bind.channel().localAddress()).getPort();
        return new InetSocketAddress(address.getAddress(), port);
    }

    public static String text(InetSocketAddress address) {
        return NetUtil.toSocketAddressString(address);
    }
}
