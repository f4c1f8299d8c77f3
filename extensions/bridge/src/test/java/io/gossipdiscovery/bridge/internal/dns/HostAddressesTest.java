package io.gossipdiscovery.bridge.internal.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

class HostAddressesTest {
    private static final long MINUTE = Duration.ofMinutes(1).toNanos();

    /** What the next look-ups find. An empty text is a failure. Without one, a look-up hangs. */
    private final BlockingQueue<String> results = new LinkedBlockingQueue<>();

    private final AtomicInteger lookUps = new AtomicInteger();
    private final HostAddresses hosts = new HostAddresses(this::find);

    private InetAddress find(String name) throws UnknownHostException {
        lookUps.incrementAndGet();
        try {
            String result = results.take();
            if (!result.isEmpty()) {
                return InetAddress.getByName(result);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new UnknownHostException(name);
    }

    static void await(BooleanSupplier condition) {
        assertTimeoutPreemptively(
                Duration.ofSeconds(30),
                () -> {
                    while (!condition.getAsBoolean() && !Thread.interrupted()) {
                        Thread.yield();
                    }
                });
    }

    @AfterEach
    void stop() {
        hosts.close();
    }

    @Test
    void anAddressStaysUntilALookUpFindsAnother() {
        hosts.keep(Set.of("db"), 0);
        await(() -> lookUps.get() == 1);
        assertThat(hosts.get("db", 0)).isNull();

        results.add("127.0.0.2");
        await(() -> hosts.get("db", 0) != null);
        results.add("");
        await(() -> hosts.get("db", MINUTE) != null && lookUps.get() == 2);
        await(() -> hosts.get("db", 2 * MINUTE) != null && lookUps.get() == 3);
        assertThat(hosts.get("db", 2 * MINUTE).getHostAddress()).isEqualTo("127.0.0.2");

        results.add("127.0.0.3");
        await(() -> hosts.get("db", 2 * MINUTE).getHostAddress().equals("127.0.0.3"));
        assertThat(lookUps).hasValue(3);
    }

    @Test
    void aHostWithoutInstancesIsForgotten() {
        results.add("127.0.0.2");
        await(() -> hosts.get("db", 0) != null);

        hosts.keep(Set.of(), 0);

        assertThat(hosts.get("db", 0)).isNull();
    }
}
