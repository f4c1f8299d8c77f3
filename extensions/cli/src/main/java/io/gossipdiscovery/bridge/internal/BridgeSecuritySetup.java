package io.gossipdiscovery.bridge.internal;

import io.gossipdiscovery.bridge.internal.access.TlsFiles;
import io.gossipdiscovery.bridge.internal.access.Tokens;
import io.gossipdiscovery.bridge.internal.config.Api;
import io.gossipdiscovery.bridge.internal.config.BridgeConfig;
import io.gossipdiscovery.bridge.internal.http.AccessCheck;
import io.gossipdiscovery.bridge.internal.runtime.ServerPorts;
import io.gossipdiscovery.bridge.internal.runtime.ThreadFailureGuard;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Checks that the settings protect each port, and reads the tokens and the certificate. */
final class BridgeSecuritySetup {
    private static final Logger log = BackgroundLog.getLogger(Bridge.class);

    /** The interval at which the token and certificate files are checked for changes. */
    private static final long RELOAD_SECONDS = 2;

    private final BridgeConfig config;
    private final @Nullable Tokens tokens;
    private final @Nullable TlsFiles tls;
    private final AccessCheck closedPorts;

    /** Reloads the files on a separate thread, because reading them could block the event loop. */
    private final ScheduledExecutorService fileReader =
            Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("gossip-bridge-tokens", true));

    /**
     * Checks the settings.
     *
     * @throws IllegalArgumentException if a port has no protection, or a file is wrong
     */
    BridgeSecuritySetup(BridgeConfig config) {
        this.config = config;
        config.ports().forEach(this::check);
        for (Api api : config.open()) {
            if (!config.ports().containsKey(api)) {
                throw new IllegalArgumentException(
                        "--open names %s, but --%1$s is not set. Set it, or remove it from --open.".formatted(api));
            }
        }
        tokens = config.tokenFile().map(Tokens::new).orElse(null);
        tls = config.certificate()
                .map(it -> new TlsFiles(it, config.privateKey().orElseThrow()))
                .orElse(null);
        closedPorts = tokens == null ? AccessCheck.THIS_MACHINE : AccessCheck.of(tokens);
    }

    private void check(Api api, InetSocketAddress address) {
        if (address.getAddress().isLoopbackAddress() || config.open().contains(api)) {
            return;
        }
        String problem = "--%s is %s, which other machines can reach. ".formatted(api, ServerPorts.text(address));
        if (api == Api.DNS) {
            throw new IllegalArgumentException(
                    problem + "DNS has no tokens. To let everybody there find your services, add dns to --open.");
        }
        if (config.tokenFile().isEmpty()) {
            throw new IllegalArgumentException(
                    problem + "Set --token-file. Or, to let everybody there use it, add " + api + " to --open.");
        }
    }

    /**
     * Logs a warning for each port that requires no token, and starts watching the token and TLS
     * files.
     */
    void start() {
        for (Api api : config.open()) {
            log.warn(
                    "The bridge's port for {} is open: everybody who reaches it can list your instances without a token. Protect it with a firewall.",
                    api);
        }
        if (tokens != null) {
            watch(tokens::reload);
        }
        if (tls != null) {
            watch(tls::reload);
        }
    }

    private void watch(Runnable reload) {
        fileReader.scheduleWithFixedDelay(
                ThreadFailureGuard.task(reload), RELOAD_SECONDS, RELOAD_SECONDS, TimeUnit.SECONDS);
    }

    /**
     * Returns a problem message that names the APIs which other machines can use without a token,
     * or empty if there are none. DNS is never reported, because it does not support tokens.
     */
    Optional<String> openProblem() {
        List<String> open = new ArrayList<>();
        config.ports().forEach((api, address) -> {
            if (api != Api.DNS
                    && config.open().contains(api)
                    && !address.getAddress().isLoopbackAddress()) {
                open.add(api.toString());
            }
        });
        return open.isEmpty()
                ? Optional.empty()
                : Optional.of("It asks for no token on its port for "
                        + String.join(" and ", open)
                        + ". Give it a token file.");
    }

    /** Stops watching the token and TLS files. */
    void close() {
        fileReader.shutdown();
    }

    AccessCheck accessCheck(Api api) {
        return config.open().contains(api) ? AccessCheck.OPEN : closedPorts;
    }

    Optional<SslContext> tls() {
        return Optional.ofNullable(tls).map(TlsFiles::server);
    }
}
