package io.gossipdiscovery.bench.zookeeper;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.core.env.Environment;

/** Prints its port when it is ready. Ends with its standard input. */
public final class ZooKeeperServerApplication {
    /** The value of ZooKeeper's sample configuration. A session lasts at most 20 ticks. */
    private static final int TICK_MILLIS = 2_000;

    /** ZooKeeper's default. */
    private static final int MAX_CONNECTIONS_PER_HOST = 60;

    private ZooKeeperServerApplication() {}

    /** Uses Spring only to configure logging and to read the arguments. */
    public static void main(String[] args) throws IOException, InterruptedException {
        Environment arguments = new SpringApplicationBuilder(ZooKeeperServerApplication.class)
                .web(WebApplicationType.NONE)
                .run(args)
                .getEnvironment();
        File data = Files.createDirectories(Path.of(arguments.getRequiredProperty("bench.data")))
                .toFile();
        int port = arguments.getRequiredProperty("server.port", Integer.class);
        ServerCnxnFactory connections = ServerCnxnFactory.createFactory(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port), MAX_CONNECTIONS_PER_HOST);
        connections.startup(new ZooKeeperServer(data, data, TICK_MILLIS));
        System.out.println("@ready " + System.nanoTime() + " " + connections.getLocalPort());
        System.in.transferTo(OutputStream.nullOutputStream());
        connections.shutdown();

        System.exit(0);
    }
}
