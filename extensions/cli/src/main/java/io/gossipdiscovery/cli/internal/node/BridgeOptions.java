package io.gossipdiscovery.cli.internal.node;

import io.gossipdiscovery.bridge.internal.config.Api;
import io.gossipdiscovery.bridge.internal.config.BridgeConfig;
import io.gossipdiscovery.bridge.internal.config.ListenAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** The command line options for the bridge. */
final class BridgeOptions {
    private static final String PORT = "[HOST:]PORT";

    @Option(names = "--consul", paramLabel = PORT, description = "Serve Consul's API for reading, usually at 8500")
    private String consul = "";

    @Option(names = "--dns", paramLabel = PORT, description = "Serve DNS, usually at 8600")
    private String dns = "";

    @Option(
            names = "--prometheus",
            paramLabel = PORT,
            description = "Serve only targets for Prometheus, and the agent's metrics and health")
    private String prometheus = "";

    @Option(names = "--token-file", paramLabel = "FILE", description = "Ask HTTP clients for a token of this file")
    private String tokenFile = "";

    @Option(
            names = "--open",
            paramLabel = "API",
            split = ",",
            description = "Let everybody use this port without a token: consul, dns or prometheus")
    private List<String> open = List.of();

    @Option(names = "--tls-certificate", paramLabel = "FILE", description = "Serve HTTPS with these certificates (PEM)")
    private String tlsCertificate = "";

    @Option(names = "--tls-key", paramLabel = "FILE", description = "Their private key (PEM, PKCS #8)")
    private String tlsKey = "";

    @Option(names = "--datacenter", paramLabel = "NAME", description = "Name in Consul's API and DNS. Default: dc1")
    private String datacenter = "";

    @Option(names = "--domain", paramLabel = "NAME", description = "End of the names in DNS. Default: consul")
    private String domain = "";

    /**
     * Returns the settings of the bridge, which have no port if the agent runs none.
     *
     * @throws IllegalArgumentException if an option is invalid
     */
    BridgeConfig config() {
        Set<Api> openApis = open.stream().map(BridgeOptions::api).collect(Collectors.toSet());
        Map<Api, InetSocketAddress> ports = new EnumMap<>(Api.class);
        given(consul).ifPresent(it -> ports.put(Api.CONSUL, ListenAddress.parse(Api.CONSUL, it)));
        given(dns).ifPresent(it -> ports.put(Api.DNS, ListenAddress.parse(Api.DNS, it)));
        given(prometheus).ifPresent(it -> ports.put(Api.PROMETHEUS, ListenAddress.parse(Api.PROMETHEUS, it)));
        if (ports.isEmpty()) {
            refuseWithoutPort("--open", String.join(",", open));
            refuseWithoutPort("--token-file", tokenFile);
            refuseWithoutPort("--tls-certificate", tlsCertificate);
            refuseWithoutPort("--datacenter", datacenter);
            refuseWithoutPort("--domain", domain);
        }
        if (tlsCertificate.isBlank() != tlsKey.isBlank()) {
            throw new IllegalArgumentException("Set both --tls-certificate and --tls-key, or neither.");
        }
        return new BridgeConfig(
                ports,
                openApis,
                given(tokenFile).map(Path::of),
                given(tlsCertificate).map(Path::of),
                given(tlsKey).map(Path::of),
                given(datacenter).orElse("dc1"),
                given(domain).orElse("consul"));
    }

    private static Optional<String> given(String value) {
        return value.isBlank() ? Optional.empty() : Optional.of(value);
    }

    private static void refuseWithoutPort(String option, String value) {
        if (!value.isBlank()) {
            throw new IllegalArgumentException(
                    option + " has no effect without a port. Add --consul, --dns or --prometheus.");
        }
    }

    private static Api api(String name) {
        for (Api api : Api.values()) {
            if (api.toString().equalsIgnoreCase(name.strip())) {
                return api;
            }
        }
        throw new IllegalArgumentException(
                "--open names '%s'. Write one or more of %s.".formatted(name, List.of(Api.values())));
    }
}
