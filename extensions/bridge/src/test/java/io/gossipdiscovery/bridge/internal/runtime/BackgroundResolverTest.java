package io.gossipdiscovery.bridge.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class BackgroundResolverTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final List<InetAddress> FOUND = List.of(InetAddress.getLoopbackAddress());

    private final CompletableFuture<Void> endOfHanging = new CompletableFuture<>();
    private final BackgroundResolver resolver = new BackgroundResolver("test-names", this::find);

    @AfterEach
    void stop() {
        endOfHanging.complete(null);
        resolver.close();
    }

    @Test
    void namesThatHangDelayOnlyTheirOwnTenant() {
        for (int i = 0; i < 100; i++) {
            lookUp("us", "hanging-" + i);
        }
        CompletableFuture<List<InetAddress>> delayed = lookUp("us", "db");

        assertThat(lookUp("eu", "db")).succeedsWithin(LIMIT).isEqualTo(FOUND);
        assertThat(delayed).isNotDone();

        endOfHanging.complete(null);
        assertThat(delayed).succeedsWithin(LIMIT).isEqualTo(FOUND);
    }

    @Test
    void aFailedLookupFindsNoAddress() {
        endOfHanging.complete(null);

        assertThat(lookUp("us", "unknown")).succeedsWithin(LIMIT).isEqualTo(List.of());
    }

    private CompletableFuture<List<InetAddress>> lookUp(String tenant, String host) {
        CompletableFuture<List<InetAddress>> result = new CompletableFuture<>();
        resolver.lookUp(tenant, host, result::complete);
        return result;
    }

    private List<InetAddress> find(String name) throws UnknownHostException {
        if (name.equals("db")) {
            return FOUND;
        }
        endOfHanging.join();
        throw new UnknownHostException(name);
    }
}
