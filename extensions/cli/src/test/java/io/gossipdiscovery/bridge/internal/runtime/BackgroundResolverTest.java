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
    private final BackgroundResolver resolver = new BackgroundResolver(this::find);

    @AfterEach
    void stop() {
        endOfHanging.complete(null);
        resolver.close();
    }

    @Test
    void aNameThatHangsDoesNotDelayAnotherOne() {
        CompletableFuture<List<InetAddress>> hanging = lookUp("hanging");

        assertThat(lookUp("db")).succeedsWithin(LIMIT).isEqualTo(FOUND);
        assertThat(hanging).isNotDone();
    }

    @Test
    void aLookupFailsAtOnceIfTooManyAreWaiting() {
        CompletableFuture<List<InetAddress>> last = lookUp("hanging");
        for (int i = 0; i < DnsCache.MAX_NAMES + 100; i++) {
            last = lookUp("hanging");
        }

        assertThat(last).isCompletedWithValue(List.of());
    }

    @Test
    void aFailedLookupFindsNoAddress() {
        endOfHanging.complete(null);

        assertThat(lookUp("unknown")).succeedsWithin(LIMIT).isEqualTo(List.of());
    }

    private CompletableFuture<List<InetAddress>> lookUp(String host) {
        CompletableFuture<List<InetAddress>> result = new CompletableFuture<>();
        resolver.lookUp(host, result::complete);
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
