package io.gossipdiscovery.bridge.internal;

import io.gossipdiscovery.bridge.internal.config.Api;
import io.gossipdiscovery.bridge.internal.config.BridgeConfig;
import io.gossipdiscovery.bridge.internal.config.BridgeSettingException;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Parses the settings of a bridge from strings, which come from command line options or from Spring
 * properties.
 */
public final class TextSettings {
    /** The names of all settings. */
    public static final List<String> NAMES =
            Stream.concat(
                            Stream.of(Api.values()).map(Api::toString),
                            Stream.of(
                                    "open",
                                    "token-file",
                                    "tls-certificate",
                                    "tls-key",
                                    "copy-from",
                                    "no-probe",
                                    "datacenter",
                                    "domain"))
                    .toList();

    private final UnaryOperator<String> values;

    /**
     * Creates a view of the settings, which are read on demand.
     *
     * @param values returns the value for a name, or an empty string. List items are separated by
     *     commas
     */
    public TextSettings(UnaryOperator<String> values) {
        this.values = values;
    }

    /** Returns whether a port is configured for at least one API. */
    public boolean hasPort() {
        return Stream.of(Api.values()).anyMatch(api -> text(api.toString()).isPresent());
    }

    /**
     * Parses the settings into a {@link BridgeConfig}.
     *
     * @throws BridgeSettingException if a setting is invalid
     */
    public BridgeConfig toConfig() {
        BridgeConfig config = BridgeConfig.create();
        for (Api api : Api.values()) {
            Optional<String> port = text(api.toString());
            config = port.isPresent() ? config.withPort(api, port.get()) : config;
        }
        config = text("token-file").map(Path::of).map(config::withTokenFile).orElse(config);
        config = text("datacenter").map(config::withDatacenter).orElse(config);
        config = text("domain").map(config::withDomain).orElse(config);
        return withTls(config)
                .withOpen(list("open").map(TextSettings::api).toList())
                .withCopyFrom(list("copy-from").map(TextSettings::url).toList())
                .withNoProbe(list("no-probe").toList());
    }

    private BridgeConfig withTls(BridgeConfig config) {
        Optional<Path> certificate = text("tls-certificate").map(Path::of);
        Optional<Path> key = text("tls-key").map(Path::of);
        if (certificate.isPresent() != key.isPresent()) {
            throw new BridgeSettingException(
                    "Set both {tls-certificate} and {tls-key}, or neither.");
        }
        return key.isPresent() ? config.withTls(certificate.orElseThrow(), key.get()) : config;
    }

    private static Api api(String name) {
        for (Api api : Api.values()) {
            if (api.toString().equalsIgnoreCase(name)) {
                return api;
            }
        }
        throw new BridgeSettingException(
                "{open} names '%s'. Write one or more of %s."
                        .formatted(name, List.of(Api.values())));
    }

    private static URI url(String text) {
        try {
            return new URI(text);
        } catch (URISyntaxException e) {
            // Do not attach the cause, because its message quotes the URL, including any password.
            throw new BridgeSettingException(
                    "{copy-from} is no URL. Write one such as http://eureka:8761/eureka, and percent-encode its password.");
        }
    }

    private Optional<String> text(String name) {
        return Optional.of(values.apply(name).strip()).filter(it -> !it.isEmpty());
    }

    private Stream<String> list(String name) {
        return Stream.of(values.apply(name).split(","))
                .map(String::strip)
                .filter(it -> !it.isEmpty());
    }
}
