package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Http.LIMIT;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.node.Network;
import io.gossipdiscovery.internal.swim.runtime.ProbeResult;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.messaging.Messaging;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.spring.node.GossipNode;
import io.gossipdiscovery.test.internal.MemoryCluster;
import io.gossipdiscovery.test.internal.MemoryNetwork;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;

/** An eviction on one instance reaches the caches of all instances. */
class CacheTest {
    /** So few that a value is often loaded while its key is evicted. */
    private static final int KEYS = 20;

    private static final int EVICTIONS = 10_000;
    private static final int FAULTS = 9;

    /** Time that the database needs to answer. */
    private static final long LATENCY_NANOS = 500_000;

    /** One thread for each instance. */
    private static final Executor THREADS = task -> new Thread(task).start();

    private static final MemoryNetwork NETWORK = new MemoryNetwork();

    /** The database of all instances. */
    private static final AtomicIntegerArray PRICES = new AtomicIntegerArray(KEYS);

    private final Applications applications = new Applications();
    private final List<ConfigurableApplicationContext> instances = new ArrayList<>();
    private final long seed = System.nanoTime();
    private final Random random = new Random(seed);

    @AfterEach
    void stop() {
        applications.close();
    }

    @Test
    void noInstanceKeepsAnEvictedValue() {
        for (int i = 0; i < 3; i++) {
            instances.add(start(i));
        }
        await().atMost(LIMIT).until(() -> instances.stream().allMatch(it -> alive(it) == 3));

        for (int node = 0; node < 3; node++) {
            pause(node);
            assertThatAllPricesAreRight();
            cutOff(node);
            assertThatAllPricesAreRight();
            restart(node);
            assertThatAllPricesAreRight();
        }
    }

    private void assertThatAllPricesAreRight() {
        int[] expected = IntStream.range(0, KEYS).map(PRICES::get).toArray();
        await().atMost(LIMIT)
                .untilAsserted(
                        () ->
                                assertThat(instances)
                                        .as("seed %d", seed)
                                        .allSatisfy(
                                                it -> assertThat(prices(it)).isEqualTo(expected)));
    }

    private void pause(int node) {
        ReentrantLock running = instances.get(node).getBean(Pause.class).running;
        running.lock();
        try {
            changePrices();
            awaitLost(node);
        } finally {
            running.unlock();
        }
    }

    private void cutOff(int node) {
        NETWORK.partition(Set.of(address(node)));
        changePrices();
        forgetEvictions(instances.get((node + 1) % 3));
        forgetEvictions(instances.get((node + 2) % 3));
        awaitLost(node);
        NETWORK.heal();
    }

    /** Publishes more than a node keeps, so that others can no longer get earlier events. */
    private static void forgetEvictions(ConfigurableApplicationContext instance) {
        Messaging messaging = instance.getBean(GossipNode.class).discovery().messaging();
        for (int i = 0; i < 70; i++) {
            await().atMost(LIMIT)
                    .ignoreExceptionsInstanceOf(IllegalStateException.class) // too many at once
                    .until(
                            () -> {
                                messaging.publish("large", new byte[Limits.PAYLOAD_BYTES]);
                                return true;
                            });
        }
    }

    private void restart(int node) {
        instances.get(node).close();
        changePrices();
        instances.set(node, start(node));
    }

    /** Waits until the other instances no longer consider this one alive. */
    private void awaitLost(int node) {
        ConfigurableApplicationContext other = instances.get((node + 1) % 3);
        await().atMost(LIMIT).until(() -> alive(other) < 3);
    }

    /** Changes prices on all running instances, while each also reads them. */
    private void changePrices() {
        List<ConfigurableApplicationContext> running =
                instances.stream().filter(ConfigurableApplicationContext::isActive).toList();
        AtomicBoolean isChanging = new AtomicBoolean(true);
        List<CompletableFuture<Void>> readers =
                running.stream()
                        .map(it -> CompletableFuture.runAsync(() -> read(it, isChanging), THREADS))
                        .toList();
        for (int i = 0; i <= EVICTIONS / FAULTS; i++) {
            running.get(random.nextInt(running.size()))
                    .getBean(Shop.class)
                    .raise(random.nextInt(KEYS));
        }
        isChanging.set(false);
        readers.forEach(CompletableFuture::join);
    }

    private static void read(ConfigurableApplicationContext instance, AtomicBoolean isChanging) {
        while (isChanging.get()) {
            prices(instance);
        }
    }

    /** Starts an instance. They use both kinds of caches. */
    private ConfigurableApplicationContext start(int node) {
        return applications.start(
                WebApplicationType.NONE,
                "shop",
                ShopWithCache.class,
                "gossip.discovery.bind.port=" + address(node).port(),
                "gossip.discovery.seeds=" + String.join(",", MemoryCluster.seeds(3)),
                "gossip.discovery.shared-evictions=prices",
                "spring.cache.type=" + (node == 0 ? "simple" : "caffeine"));
    }

    private static Address address(int node) {
        return Address.parse(MemoryCluster.seeds(3).get(node));
    }

    private static long alive(ConfigurableApplicationContext instance) {
        return instance.getBean(GossipNode.class).discovery().members().stream()
                .map(Member::status)
                .filter(MemberStatus.ALIVE::equals)
                .count();
    }

    private static int[] prices(ConfigurableApplicationContext instance) {
        return IntStream.range(0, KEYS).map(instance.getBean(Shop.class)::price).toArray();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableCaching
    static class ShopWithCache {
        @Bean
        Network network() {
            return NETWORK;
        }

        @Bean
        Pause pause() {
            return new Pause();
        }

        @Bean
        Shop shop() {
            return new Shop();
        }
    }

    static class Shop {
        @Cacheable("prices")
        public int price(int key) {
            int price = PRICES.get(key);
            LockSupport.parkNanos(LATENCY_NANOS); // evictions may arrive now
            return price;
        }

        @CacheEvict("prices")
        public void raise(int key) {
            PRICES.incrementAndGet(key);
        }
    }

    /** Pauses the network thread of a node while another thread holds the lock. */
    static class Pause implements SwimListener {
        final ReentrantLock running = new ReentrantLock();

        @Override
        public void probeEnded(ProbeResult report) {
            running.lock();
            running.unlock();
        }
    }
}
