package io.gossipdiscovery.network.sites;

import static io.gossipdiscovery.network.sites.Fact.called;
import static io.gossipdiscovery.network.sites.Fact.links;
import static io.gossipdiscovery.network.sites.Fact.listed;
import static io.gossipdiscovery.network.sites.Fact.state;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.network.GuidePage;
import io.gossipdiscovery.network.RealCluster;
import io.gossipdiscovery.network.RequiresNamespaces;
import io.gossipdiscovery.processes.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Two sites whose pods have the same addresses. The link nodes are agents with the arguments of the
 * manifests in docs/deploy. nftables is their load balancer, and nginx is the ingress.
 */
@RequiresNamespaces(
        wires = true,
        programs = {"nginx", "openssl"})
class IngressIT {
    private static final List<String> SITES = List.of("east", "west");

    private static final int FRONT = 100;

    private static final String LOAD_BALANCER = """
            table ip balancer {
              chain prerouting {
                type nat hook prerouting priority dstnat;
                ip daddr %1$s tcp dport %2$s dnat to numgen inc mod 2 map { 0: %3$s1, 1: %3$s2 }
              }
            }
            """;

    /** The name with the own site has only local instances. */
    private static final String NGINX = """
            daemon off;
            master_process off;
            user root;
            pid %1$s.pid;
            events {}
            http {
              client_body_temp_path temp;
              proxy_temp_path temp;
              fastcgi_temp_path temp;
              uwsgi_temp_path temp;
              scgi_temp_path temp;
              log_format status $status;
              access_log %1$s.log status;
              resolver 127.0.0.1:8600 valid=1s ipv6=off;
              server {
                listen %2$s:80;
                location / {
                  if ($host != %3$s) { return 404; }
                  set $orders orders--%1$s.service.consul;
                  proxy_pass http://$orders:8080;
                }
              }
            }
            """;

    private final Map<String, StringBuffer> logs = new HashMap<>();
    private Sites sites;
    private int remoteCalls;

    @Test
    void callsFailoverThroughTheIngressAndNeverCircle() throws IOException {
        try (Sites two = new Sites("east", "west")) {
            sites = two;
            start();
            callsFailover();
            theServiceEndsInBothSitesUnknownToTheOther();
            for (String site : SITES) {
                // nginx keeps an address for a second.
                RealCluster.await("a call fails", () -> !call(site).startsWith("200"), () -> logs);
                assertThat(call(site)).startsWith("502");
            }
        } catch (AssertionError | RuntimeException e) {
            logs.forEach((name, log) -> System.err.println(name + ":\n" + log));
            throw e;
        }
    }

    private void callsFailover() {
        sites.register("east", "orders", 4);
        sites.register("west", "orders", 4);
        sites.await("east", listed("orders--west"), "orders.west.example.com");
        sites.await("west", listed("orders--east"), "orders.east.example.com");
        sites.await("east", called("orders"), Wan.PODS + 4);
        assertThat(call("east")).isEqualTo("200 east");

        sites.deregister("east", "orders", 4);
        sites.await("east", called("orders"), "orders.west.example.com");
        sites.await("west", listed("orders--east"), "");
        // A new bridge does not answer at once.
        RealCluster.await("west answers", () -> call("east").equals("200 west"), () -> logs);

        sites.register("east", "orders", 4);
        sites.await("west", listed("orders--east"), "orders.east.example.com");
    }

    /** Each site then sends its calls to the other. */
    private void theServiceEndsInBothSitesUnknownToTheOther() {
        sites.wan().closePort(Wan.LINK_PORT);
        sites.await("east", state("west"), "DISCONNECTED");
        sites.await("west", state("east"), "DISCONNECTED");
        sites.deregister("east", "orders", 4);
        sites.deregister("west", "orders", 4);
        sites.await("east", called("orders"), "orders.west.example.com");
        sites.await("west", called("orders"), "orders.east.example.com");
        sites.await("east", called("orders--east"), "");
        sites.await("west", called("orders--west"), "");
    }

    /** Calls orders, and checks that the ingresses have got no more requests than were sent. */
    private String call(String site) {
        String answer = sites.ask(site, 3, "call 3 orders");
        if (!answer.equals("200 " + site)) {
            remoteCalls++;
        }
        RealCluster.await("nginx has logged the call", () -> requests() >= remoteCalls, () -> logs);
        assertThat(requests()).isEqualTo(remoteCalls);
        return answer;
    }

    private int requests() {
        return requests("east").size() + requests("west").size();
    }

    private List<String> requests(String site) {
        try {
            return Files.readAllLines(sites.directory().resolve(site + ".log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void start() throws IOException {
        createCertificates();
        sites.wan().openPort("tcp", 80);
        sites.write("hosts", """
                127.0.0.1 localhost
                %1$s1 shop-gossip
                %1$s2 shop-gossip
                %1$s3 shop-gossip
                %2$s link.east.example.com orders.east.example.com
                %3$s link.west.example.com orders.west.example.com
                """.formatted(Wan.PODS, sites.hosts("east", FRONT), sites.hosts("west", FRONT)));
        for (String site : SITES) {
            Manifest manifest = Manifest.read("sites-" + site + ".yaml");
            String front = sites.hosts(site, FRONT);
            String port = manifest.object("Service", "shop-link").text("spec.ports.0.port");
            sites.wan().nft(site, LOAD_BALANCER.formatted(front, port, Wan.PODS));
            sites.startAt(site, Wan.PODS, 3, 4);
            startAgent(site, manifest, 1, "--dns=8600");
            startAgent(site, manifest, 2);
            startNginx(site, manifest.object("Ingress", "orders").text("spec.rules.0.host"));
        }
        sites.awaitStarted();
        sites.await("east", links("west"), "2");
        sites.await("west", links("east"), "2");
    }

    /** Changes only what Kubernetes would provide: the pod's address, the files, and DNS. */
    private void startAgent(String site, Manifest manifest, int pod, String... moreArguments) {
        Manifest spec = manifest.object("Deployment", "shop-link").at("spec.template.spec");
        Manifest agent = spec.at("containers.0");
        List<String> command = new ArrayList<>(agent.texts("command"));
        command.set(command.indexOf("/gossip.jar"), Sites.JAR.toAbsolutePath().toString());
        command.set(0, ChildProcess.java());
        command.add(1, "-Djdk.net.hosts.file=" + sites.directory().resolve("hosts"));
        command.add(1, "-XX:TieredStopAtLevel=1");
        command.addAll(agent.texts("args"));
        command.addAll(List.of(moreArguments));
        command.replaceAll(it -> it.replace("$(POD_IP)", Wan.PODS + pod));
        command.replaceAll(it -> it.replace("/etc/link-tls/tls.", "/etc/link-tls/" + site + "-tls.")
                .replace("/etc/link-tls", sites.directory().toString()));
        for (Manifest mount : agent.at("volumeMounts").list()) {
            String secret = spec.at("volumes").named(mount.text("name")).text("secret.secretName");
            String key = Sites.key(secret.equals("shop-gossip") ? site : secret);
            Path file = sites.write(secret + "-" + site + pod, key);
            command.replaceAll(it -> it.replace(mount.text("mountPath") + "/key", file.toString()));
        }
        logs.put("agent " + pod + " of " + site, sites.startProgram(site, command));
    }

    /** Runs the commands of the guide. */
    private void createCertificates() {
        GuidePage page = new GuidePage("sites.md", IngressIT.class);
        String commands = page.block("openssl req").text();
        page.assertAllBlocksUsed();
        ChildProcess.Result result =
                ChildProcess.run("", List.of("sh", "-ec", "cd " + sites.directory() + "\n" + commands));
        assertThat(result.exitCode()).as(result.output()).isZero();
    }

    private void startNginx(String site, String host) {
        sites.write(site + ".log", "");
        Path config = sites.write(site + ".conf", NGINX.formatted(site, sites.hosts(site, FRONT), host));
        List<String> command =
                List.of(ChildProcess.tool("nginx"), "-p", sites.directory() + "/", "-e", "stderr", "-c", "" + config);
        logs.put("nginx of " + site, sites.startProgram(site, command));
    }
}
