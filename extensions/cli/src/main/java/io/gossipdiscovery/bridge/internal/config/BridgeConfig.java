package io.gossipdiscovery.bridge.internal.config;

import io.gossipdiscovery.bridge.internal.Bridge;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a {@link Bridge}. Immutable: each {@code with} method returns a copy, or throws
 * an {@link IllegalArgumentException}.
 */
public final class BridgeConfig {
    private static final Pattern LABEL = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    private final Values values;

    /**
     * The mutable values behind a configuration. They are modified only while a new copy is being
     * built.
     */
    private static final class Values implements Cloneable {
        Map<Api, InetSocketAddress> ports = Map.of();
        Set<Api> open = Set.of();

        @Nullable
        Path tokenFile;

        @Nullable
        Path certificate;

        @Nullable
        Path privateKey;

        String datacenter = "dc1";

        String domain = "consul";

        Values copy() {
            try {
                return (Values) clone();
            } catch (CloneNotSupportedException e) {
                throw new AssertionError(e);
            }
        }
    }

    private BridgeConfig(Values values) {
        this.values = values;
    }

    /** Returns the default configuration, in which no API is enabled. */
    public static BridgeConfig create() {
        return new BridgeConfig(new Values());
    }

    private BridgeConfig with(Consumer<Values> change) {
        Values copy = values.copy();
        change.accept(copy);
        return new BridgeConfig(copy);
    }

    /**
     * Enables an API on the given address. Any address other than loopback also requires {@link
     * #withTokenFile} or {@link #withOpen}.
     *
     * @param address {@code PORT} for loopback, or {@code HOST:PORT}. Port 0 selects a free port
     */
    public BridgeConfig withPort(Api api, String address) {
        Map<Api, InetSocketAddress> ports = new EnumMap<>(Api.class);
        ports.putAll(values.ports);
        ports.put(api, ListenAddress.parse(api, address));
        return with(it -> it.ports = Collections.unmodifiableMap(ports));
    }

    /**
     * Allows access to the given APIs without a token, for anyone who can reach their ports. The
     * bridge logs a warning for each such API. The encryption of gossip traffic is not affected.
     */
    public BridgeConfig withOpen(Collection<Api> apis) {
        return with(it -> it.open = Set.copyOf(apis));
    }

    /**
     * Requires an access token on each HTTP port that is not {@linkplain #withOpen open}. The
     * bridge reloads the token file when it changes.
     *
     * @param file a file with one token per line
     */
    public BridgeConfig withTokenFile(Path file) {
        return with(it -> it.tokenFile = file);
    }

    /**
     * Serves HTTPS in place of HTTP on all ports. The bridge reads the files again when they
     * change.
     *
     * @param certificate a PEM file with the chain of certificates
     * @param privateKey a PEM file with the key in PKCS #8, without a password
     */
    public BridgeConfig withTls(Path certificate, Path privateKey) {
        return with(it -> {
            it.certificate = certificate;
            it.privateKey = privateKey;
        });
    }

    /**
     * Sets this cluster's datacenter name in Consul's API and in DNS. The default is {@code dc1}.
     */
    public BridgeConfig withDatacenter(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        if (!LABEL.matcher(lower).matches()) {
            throw new IllegalArgumentException(
                    "--datacenter is '" + name + "'. Use up to 63 letters, digits and hyphens.");
        }
        return with(it -> it.datacenter = lower);
    }

    /** Sets the DNS domain under which services are listed. The default is {@code consul}. */
    public BridgeConfig withDomain(String name) {
        String lower = name.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        if (lower.length() > 100 || !List.of(lower.split("\\.", -1)).stream().allMatch(LABEL.asMatchPredicate())) {
            throw new IllegalArgumentException(
                    "--domain is '" + name + "'. Use up to 100 letters, digits, hyphens and dots.");
        }
        return with(it -> it.domain = lower);
    }

    /** Returns the listen address of each enabled API. */
    public Map<Api, InetSocketAddress> ports() {
        return values.ports;
    }

    /** Returns the APIs that need no token. */
    public Set<Api> open() {
        return values.open;
    }

    /** Returns the file with the tokens. */
    public Optional<Path> tokenFile() {
        return Optional.ofNullable(values.tokenFile);
    }

    /** Returns the file with the certificates for HTTPS. */
    public Optional<Path> certificate() {
        return Optional.ofNullable(values.certificate);
    }

    /** Returns the file with the private key for HTTPS. */
    public Optional<Path> privateKey() {
        return Optional.ofNullable(values.privateKey);
    }

    /** Returns the datacenter name in lower case. */
    public String datacenter() {
        return values.datacenter;
    }

    /** Returns the DNS domain in lower case, without a trailing dot. */
    public String domain() {
        return values.domain;
    }
}
