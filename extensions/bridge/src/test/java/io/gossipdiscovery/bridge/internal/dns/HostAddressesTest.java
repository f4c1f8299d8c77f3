package io.gossipdiscovery.bridge.internal.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.gossipdiscovery.model.Instance;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

class HostAddressesTest {
    private static final Instance DB = Instance.of("db", "1", "db", 80);
    private static final long MINUTE = Duration.ofMinutes(1).toNanos();

    /** What the next lookups find. An empty string is a failure. Without one, a lookup hangs. */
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
    void anAddressStaysUntilALookupFindsAnother() {
        hosts.keep(List.of(DB), 0);
        await(() -> lookUps.get() == 1);
        assertThat(hosts.get(DB, 0)).isNull();

        results.add("127.0.0.2");
        await(() -> hosts.get(DB, 0) != null);
        results.add("");
        await(() -> hosts.get(DB, MINUTE) != null && lookUps.get() == 2);
        await(() -> hosts.get(DB, 2 * MINUTE) != null && lookUps.get() == 3);
        assertThat(hosts.get(DB, 2 * MINUTE).getHostAddress()).isEqualTo("127.0.0.2");

        results.add("127.0.0.3");
        await(() -> hosts.get(DB, 2 * MINUTE).getHostAddress().equals("127.0.0.3"));
        assertThat(lookUps).hasValue(3);
    }

    @Test
    void aHostWithoutInstancesIsForgotten() {
        results.add("127.0.0.2");
        await(() -> hosts.get(DB, 0) != null);

        hosts.keep(List.of(), 0);

        assertThat(hosts.get(DB, 0)).isNull();
    }

    @Test
    void namesThatHangDelayOnlyTheirOwnParty() {
        Instance imported = DB.withRemote(new Instance.Remote("us", true, false, 0));
        try (var some =
                new HostAddresses(
                        name ->
                                name.equals("db")
                                        ? InetAddress.getLoopbackAddress()
                                        : find(name))) {
            some.keep(
                    IntStream.range(0, 100).mapToObj(i -> imported.withHost("h" + i)).toList(), 0);

            await(() -> some.get(DB, 0) != null);
        }
    }
}
