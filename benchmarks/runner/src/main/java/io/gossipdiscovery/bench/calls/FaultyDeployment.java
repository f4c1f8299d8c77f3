package io.gossipdiscovery.bench.calls;

import io.gossipdiscovery.network.Namespace;
import io.gossipdiscovery.processes.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Three providers and their callers, in a network namespace of their own. One fault strikes the first provider. Each
 * application has its own address, but HTTP clients connect from 127.0.0.1.
 */
final class FaultyDeployment implements AutoCloseable {
    static final int CALLS_PER_SECOND = 20;
    static final int TARGET = 1;

    private static final String PROXY = """
            global
                maxconn 1000
            listen provider
                bind %s:%d %s
                mode %s
                timeout connect 10s
                timeout server 60s
                timeout client 60s
                server provider %1$s:%d
            """;

    enum Fault {
        DEADLOCK("Its request threads are deadlocked", false),
        /** A proxy adds TLS to each provider. Restarting it ends the connections and sessions of the valid certificate. */
        CERTIFICATE("Its certificate has expired", true),
        /** The other members and Consul still reach the provider. */
        CUT_LINK("Its link to the caller is cut", false),
        /** The proxy that listens at the registered port ends. */
        WRONG_PORT("Nothing listens at its registered port", true),
        LOST("Its machine is lost", false),
        /** The proxy at the registered port stays reachable, as the sidecar of a caller does. Gossip does not use it. */
        LOST_BEHIND_TCP("Its machine is lost behind a TCP sidecar", true),
        LOST_BEHIND_HTTP("Its machine is lost behind an HTTP sidecar", true);

        final String title;
        final boolean hasProxies;

        Fault(String title, boolean hasProxies) {
            this.title = title;
            this.hasProxies = hasProxies;
        }
    }

    /** An application that calls the providers, and the cell of the table that it fills. */
    record Caller(String row, String column, AppProcess app) {}

    final List<Caller> callers = new ArrayList<>();

    private final Fault fault;
    private final Discovery discovery;
    private final Namespace namespace = Namespace.open();
    private final Path directory = Discovery.newDataDirectory();
    private final List<String> common;
    private final List<ChildProcess> processes = new ArrayList<>();
    private final Map<Integer, ChildProcess> proxies = new HashMap<>();
    private final Certificates certificates;

    FaultyDeployment(Fault fault, Discovery discovery) throws IOException {
        this.fault = fault;
        this.discovery = discovery;
        certificates = Certificates.create(Files.createDirectories(directory));
        common = discovery.clientProperties(ConsulAgent.USUAL_PORT);
    }

    /** Returns the port of a provider's web server, with which it answers each call. */
    static int port(int provider) {
        return 8080 + provider;
    }

    private int registeredPort(int provider) {
        return port(provider) + (fault.hasProxies ? 1000 : 0);
    }

    private static String host(int application) {
        return "127.0.1." + application;
    }

    void startProviders() {
        if (discovery != Discovery.GOSSIP) {
            String trust = "SSL_CERT_FILE=" + certificates.authority();
            processes.add(ConsulAgent.at(
                            ConsulAgent.USUAL_PORT,
                            directory.resolve("consul"),
                            namespace.inside(List.of("env", trust)))
                    .get());
        }
        for (int i = Deployment.PROVIDERS; i >= TARGET; i--) {
            if (fault.hasProxies) {
                startProxy(i, certificates.valid());
            }
            String scheme = fault == Fault.CERTIFICATE ? "https" : "http";
            start(
                    i,
                    "spring.application.name=provider",
                    "bench.deadlock-file=" + deadlockFile(i),
                    "gossip.discovery.registration.port=" + registeredPort(i),
                    "gossip.discovery.registration.scheme=" + scheme,
                    "spring.cloud.consul.discovery.port=" + registeredPort(i),
                    "spring.cloud.consul.discovery.scheme=" + scheme,
                    "spring.cloud.consul.discovery.health-check-url=%s://%s/actuator/health"
                            .formatted(scheme, checkedAddress(i)));
        }
    }

    /** Consul checks the registered address, but uses neither the link nor the sidecar of a caller. */
    private String checkedAddress(int provider) {
        return switch (fault) {
            case CUT_LINK -> "127.0.0.1:" + port(provider);
            case CERTIFICATE, WRONG_PORT -> host(provider) + ":" + registeredPort(provider);
            default -> host(provider) + ":" + port(provider);
        };
    }

    void startCallers() {
        String timeout = "spring.http.clients.read-timeout=2s";
        startCaller(fault.title, discovery.title, timeout);
        if (discovery == Discovery.GOSSIP) {
            String client = "gossip.discovery.mode=client";
            String clientColumn = discovery.title + ", client mode";
            startCaller(fault.title, clientColumn, timeout, client);
            if (fault == Fault.DEADLOCK) {
                String row = "A deadlock without a read timeout: calls that still wait";
                startCaller(row, discovery.title);
                startCaller(row, clientColumn, client);
            }
        }
    }

    private void startCaller(String row, String column, String... more) {
        List<String> properties = Discovery.with(
                List.of(
                        "spring.application.name=caller",
                        "bench.service=provider",
                        "bench.calls-per-second=" + CALLS_PER_SECOND,
                        "spring.ssl.bundle.pem.trusted.truststore.certificate=file:" + certificates.authority(),
                        "spring.http.clients.ssl.bundle=trusted",
                        "spring.http.clients.imperative.factory=jdk",
                        "spring.http.clients.connect-timeout=1s",
                        "spring.cloud.loadbalancer.retry.enabled=false"),
                more);
        int number = Deployment.PROVIDERS + 1 + callers.size();
        callers.add(new Caller(row, column, start(number, properties.toArray(String[]::new))));
    }

    private AppProcess start(int number, String... more) {
        List<String> own = List.of(
                "gossip.discovery.bind.address=" + host(number),
                "gossip.discovery.seeds=" + host(2) + ":7946," + host(3) + ":7946",
                "spring.cloud.consul.discovery.hostname=" + host(number));
        // Spring would join the values of a repeated property.
        Map<String, String> properties = new LinkedHashMap<>();
        for (List<String> part : List.of(common, own, List.of(more))) {
            part.forEach(it -> properties.put(it.substring(0, it.indexOf('=')), it));
        }
        AppProcess app = AppProcess.startAndAwait(
                namespace.inside(List.of()), discovery.jar(), port(number), List.copyOf(properties.values()));
        processes.add(app.process());
        return app;
    }

    /** Replaces the proxy at the registered port of a provider. */
    private void startProxy(int provider, Path certificate) {
        Path file = directory.resolve("haproxy-" + provider + ".cfg");
        String tls = fault == Fault.CERTIFICATE ? "ssl crt " + certificate : "";
        String mode = fault == Fault.LOST_BEHIND_HTTP ? "http" : "tcp";
        try {
            Files.writeString(
                    file, PROXY.formatted(host(provider), registeredPort(provider), tls, mode, port(provider)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        stopProxy(provider);
        List<String> command = List.of(ChildProcess.tool("haproxy"), "-db", "-q", "-f", file.toString());
        proxies.put(provider, ChildProcess.start(namespace.inside(command), System.err::println));
    }

    private void stopProxy(int provider) {
        ChildProcess proxy = proxies.remove(provider);
        if (proxy != null) {
            proxy.close();
        }
    }

    void strike() throws IOException {
        String target = host(TARGET);
        String lost = "ip daddr %1$s drop; ip saddr %1$s drop".formatted(target);
        switch (fault) {
            case DEADLOCK -> Files.createFile(deadlockFile(TARGET));
            case CERTIFICATE -> startProxy(TARGET, certificates.expired());
            case WRONG_PORT -> stopProxy(TARGET);
            case CUT_LINK ->
                filter("ip saddr %1$s ip daddr %2$s drop; ip saddr %2$s ip daddr %1$s drop"
                        .formatted("{ 127.0.0.1, " + host(Deployment.PROVIDERS + 1) + " }", target));
            case LOST -> filter(lost);
            case LOST_BEHIND_TCP, LOST_BEHIND_HTTP ->
                filter("tcp dport %1$d accept; tcp sport %1$d accept; %2$s".formatted(registeredPort(TARGET), lost));
        }
    }

    void repair() throws IOException {
        switch (fault) {
            case DEADLOCK -> Files.delete(deadlockFile(TARGET));
            case CERTIFICATE, WRONG_PORT -> startProxy(TARGET, certificates.valid());
            default -> nft("delete table ip faults");
        }
    }

    private Path deadlockFile(int provider) {
        return directory.resolve("deadlock-" + provider);
    }

    private void filter(String rules) {
        nft("table ip faults { chain input { type filter hook input priority 0; " + rules + "; }; }");
    }

    private void nft(String commands) {
        namespace.runOrFail(commands + "\n", List.of(ChildProcess.tool("nft"), "-f", "-"));
    }

    @Override
    public void close() {
        Collections.reverse(processes); // Consul ends last, or its clients would log errors
        processes.forEach(ChildProcess::close);
        proxies.values().forEach(ChildProcess::close);
        namespace.close();
    }
}
