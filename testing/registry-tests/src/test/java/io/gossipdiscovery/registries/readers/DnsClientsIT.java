package io.gossipdiscovery.registries.readers;

import static io.gossipdiscovery.processes.Ports.freePort;
import static io.gossipdiscovery.registries.readers.Shop.FIRST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.bridge.internal.config.Api;
import io.gossipdiscovery.processes.ChildProcess;
import io.gossipdiscovery.registries.clients.Programs;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Real programs ask the bridge by DNS, with the configurations of the guide. */
@Tag("registry")
class DnsClientsIT {
    static final String HAPROXY = """
            resolvers gossip
                nameserver bridge tcp@127.0.0.1:8600
                accepted_payload_size 65535
                hold nx 1s
                hold timeout 1h
                hold other 1h

            listen orders
                mode http
                bind 127.0.0.1:8080
                balance roundrobin
                timeout connect 5s
                timeout client 30s
                timeout server 30s
                server-template orders 250 _orders._tcp.service.consul resolvers gossip resolve-opts allow-dup-ip init-addr none
            """;

    /** As in Consul's own guide for HAProxy. */
    private static final String HAPROXY_BY_UDP = HAPROXY.replace("tcp@", "").replace("65535", "8192");

    private static final String NGINX_A = """
            resolver 127.0.0.1:8600;
            server {
                listen 127.0.0.1:8080;
                location / {
                    set $orders orders.service.consul;
                    proxy_pass http://$orders:8000;
                }
            }
            """;

    private static final String NGINX_SRV = """
            resolver 127.0.0.1:8600 valid=1s;
            upstream orders {
                zone orders 1m;
                server service.consul service=orders resolve;
            }
            server {
                listen 127.0.0.1:8080;
                location / {
                    proxy_pass http://orders;
                }
            }
            """;

    private static final String NGINX_MAIN = """
            user %s; daemon off; pid nginx.pid; error_log stderr warn; events {}
            http { access_log off; client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t;
            uwsgi_temp_path t; scgi_temp_path t; %s }
            """;

    private final Shop shop = new Shop();
    private final int port = freePort();

    @TempDir
    Path directory;

    enum Proxy {
        HAPROXY,
        HAPROXY_BY_UDP,
        NGINX_A,
        NGINX_SRV
    }

    @AfterEach
    void stop() {
        shop.close();
    }

    private ChildProcess start(Proxy proxy) throws Exception {
        return switch (proxy) {
            case HAPROXY -> Programs.start(directory, "haproxy", "-db", "-f", write(HAPROXY));
            case HAPROXY_BY_UDP -> Programs.start(directory, "haproxy", "-db", "-f", write(HAPROXY_BY_UDP));
            case NGINX_A -> nginx(NGINX_A, "1.22.0");
            case NGINX_SRV -> nginx(NGINX_SRV, "1.27.3");
        };
    }

    private String write(String configuration) throws Exception {
        return Files.writeString(directory.resolve("proxy.conf"), shop.configure(configuration, port))
                .toString();
    }

    /** Starts the oldest nginx on the PATH that has at least this version. */
    private ChildProcess nginx(String configuration, String minimum) throws Exception {
        TreeMap<String, String> byVersion = new TreeMap<>();
        for (String folder : System.getenv("PATH").split(File.pathSeparator)) {
            Path nginx = Path.of(folder, "nginx").toAbsolutePath();
            if (Files.isExecutable(nginx)) {
                String version =
                        Programs.run(directory, nginx.toString(), "-v").replaceAll("(?s).*nginx/([\\d.]+).*", "$1");
                byVersion.put(version, nginx.toString());
            }
        }
        assumeTrue(byVersion.ceilingKey(minimum) != null, "needs the program nginx " + minimum);
        return Programs.start(
                directory,
                byVersion.ceilingEntry(minimum).getValue(),
                "-p",
                directory.toString(),
                "-e",
                "stderr",
                "-c",
                write(NGINX_MAIN.formatted(System.getProperty("user.name"), configuration)));
    }

    @Test
    void haproxyFollowsChanges() throws Exception {
        followsChanges(Proxy.HAPROXY);
    }

    @Tag("release")
    @ParameterizedTest
    @EnumSource(names = "HAPROXY", mode = EnumSource.Mode.EXCLUDE)
    @SuppressWarnings("try")
    void followsChanges(Proxy proxy) throws Exception {
        shop.start(shop.serve(FIRST));
        try (ChildProcess program = start(proxy)) {
            shop.assertFollowsChanges(() -> Shop.call(port, 30));
            shop.assertNothingRefused();
        }
    }

    @Test
    void haproxyCallsAllOf200Instances() throws Exception {
        callsAllOf200Instances(Proxy.HAPROXY);
    }

    @Tag("release")
    @ParameterizedTest
    @EnumSource(names = "HAPROXY", mode = EnumSource.Mode.EXCLUDE)
    @SuppressWarnings("try")
    void callsAllOf200Instances(Proxy proxy) throws Exception {
        Set<String> hosts = shop.registerMany();
        try (ChildProcess program = start(proxy)) {
            Set<String> called = new HashSet<>();
            await().atMost(Shop.LIMIT).ignoreExceptions().untilAsserted(() -> {
                called.addAll(Shop.call(port, 400));
                assertThat(called).containsAll(hosts);
            });

            assertThat(Shop.call(port, 400)).isSubsetOf(hosts);
            shop.assertNothingRefused();
        }
    }

    @Tag("release")
    @ParameterizedTest
    @EnumSource
    @SuppressWarnings("try")
    void callsAnInstanceWithAHostNameUntilItIsGone(Proxy proxy) throws Exception {
        GossipDiscovery only = shop.start(shop.serve("localhost"));
        try (ChildProcess program = start(proxy)) {
            Shop.assertSees(() -> Shop.call(port, 3), "at the start", "localhost");

            only.leave(Shop.LIMIT).join();

            await().atMost(Shop.LIMIT).until(() -> !Shop.call(port, 3).contains("localhost"));
        }
    }

    private List<String> dig(String... query) throws Exception {
        List<String> command = new ArrayList<>(List.of("dig", "@127.0.0.1", "-p", "" + shop.port(Api.DNS), "+short"));
        command.addAll(List.of(query));
        return Programs.run(directory, command.toArray(String[]::new))
                .lines()
                .filter(it -> !it.startsWith(";; Truncated"))
                .toList();
    }

    @Test
    void digGetsAllOf200Instances() throws Exception {
        Set<String> hosts = shop.registerMany();

        assertThat(dig("orders.service.consul")).containsExactlyInAnyOrderElementsOf(hosts);
        assertThat(dig("orders.service.consul", "SRV"))
                .hasSize(200)
                .contains("1 1 " + shop.port + " 7f000101.addr.consul.");
        assertThat(dig("7f000101.addr.consul")).containsExactly("127.0.1.1");
    }

    @Tag("release")
    @Test
    void digFollowsChanges() throws Exception {
        shop.start(shop.serve(FIRST));
        assertThat(dig("orders.service.consul")).containsExactly(FIRST);

        shop.assertFollowsChanges(() -> dig("orders.service.consul"));
    }
}
