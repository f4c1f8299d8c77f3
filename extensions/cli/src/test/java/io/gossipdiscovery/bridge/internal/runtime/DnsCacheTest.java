package io.gossipdiscovery.bridge.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DnsCacheTest {

    private final Queue<Consumer<List<InetAddress>>> pending = new ArrayDeque<>();
    private final DnsCache cache = new DnsCache((host, listener) -> pending.add(listener), Duration.ofSeconds(5));

    @Test
    void anAddressStaysUntilALookupFindsAnother() {
        assertThat(get("db", 0)).isEmpty();
        answer("10.0.0.2");
        assertThat(get("db", 5)).containsExactly("10.0.0.2");

        answer();
        assertThat(get("db", 10)).containsExactly("10.0.0.2");

        answer("10.0.0.3");
        assertThat(get("db", 10)).containsExactly("10.0.0.3");
    }

    @Test
    void aNameIsLookedUpNeitherEarlyNorTwiceAtATime() {
        get("db", 0);
        answer("10.0.0.2");

        get("db", 4);
        assertThat(pending).isEmpty();

        get("db", 5);
        get("db", 60);
        assertThat(pending).hasSize(1);
    }

    @Test
    void anIpAddressNeedsNoLookup() {
        assertThat(get("10.0.0.2", 0)).containsExactly("10.0.0.2");
        assertThat(pending).isEmpty();
    }

    @Test
    void theFirstAddressStaysWhileDnsRotatesTheAddresses() {
        get("db", 0);
        answer("10.0.0.2", "10.0.0.3");

        get("db", 5);
        answer("10.0.0.3", "10.0.0.2");
        assertThat(get("db", 10)).containsExactly("10.0.0.2", "10.0.0.3");

        answer("10.0.0.3");
        assertThat(get("db", 11)).containsExactly("10.0.0.3");
    }

    @Test
    void aHostWithoutInstancesIsForgotten() {
        get("db", 0);
        answer("10.0.0.2");

        cache.retain(Set.of());

        assertThat(get("db", 0)).isEmpty();
    }

    private List<String> get(String host, int second) {
        return cache.get(host, TimeUnit.SECONDS.toNanos(second)).stream()
                .map(InetAddress::getHostAddress)
                .toList();
    }

    private void answer(String... addresses) {
        pending.remove()
                .accept(Stream.of(addresses)
                        .map(NetUtil::createInetAddressFromIpAddressString)
                        .toList());
    }
}
