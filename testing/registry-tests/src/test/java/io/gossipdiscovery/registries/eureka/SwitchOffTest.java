package io.gossipdiscovery.registries.eureka;

import static io.gossipdiscovery.network.Ports.freePort;
import static io.gossipdiscovery.registries.eureka.Company.await;
import static io.gossipdiscovery.registries.eureka.Company.awaitKnown;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.network.ChildProcess;
import io.gossipdiscovery.registries.clients.SpringLine;
import io.gossipdiscovery.registries.eureka.Company.Agent;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Bridges replace a real Eureka server, and each other, while old applications call each other. */
@Tag("release")
class SwitchOffTest {
    private final Company company = new Company();
    private final ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final AtomicInteger calls = new AtomicInteger();
    private final int eureka = freePort();

    /** The ports of the applications. The even ones are orders, the odd ones stock. */
    private final List<Integer> ports = new ArrayList<>();

    private int news;

    @AfterEach
    void close() {
        load.shutdownNow();
        company.close();
    }

    @Test
    void twoBridgesTakeTheAddressOfALoadBalancer() throws IOException {
        ChildProcess server = company.eurekaServer(eureka);
        SharedAddress address = company.add(new SharedAddress(eureka));
        startOld(SpringLine.BOOT_2_7, address.port());
        startOld(SpringLine.BOOT_3_5, address.port());
        startOld(SpringLine.BOOT_4, address.port());
        awaitKnown(ports.get(0), "stock", ports.get(1));
        awaitKnown(ports.get(1), "orders", ports.get(0), ports.get(2));
        Agent first = company.bridge(0, eureka).awaitReady();
        Agent second = company.bridge(0, eureka).awaitReady();
        startOld(SpringLine.BOOT_2_7, address.port()); // after the first copy
        startLoad();

        address.leadTo(first.port(), second.port());
        server.close();
        awaitNewListEverywhere();
        assertNoFailure();
    }

    @Test
    void bridgesTakeTheServersPortAndRestartOneByOneAndTogether() {
        ChildProcess server = company.eurekaServer(eureka);
        int spare = freePort(); // the second URL of the clients, whose server is switched off first
        for (int i = 0; i < 4; i++) {
            startOld(SpringLine.values()[i % 3], eureka, spare);
        }
        await().until(() -> Http.get(eureka, "/eureka/apps").contains("UP_4_"));
        Agent second = company.bridge(spare, eureka).awaitReady();
        startLoad();

        server.close();
        Agent first = company.bridge(eureka, eureka).awaitReady();
        awaitNewListEverywhere();
        second.kill();
        second = company.bridge(spare, eureka).awaitReady();
        first.kill();
        awaitNewListEverywhere();
        first = company.bridge(eureka, eureka).awaitReady();

        first.kill();
        second.kill();
        company.bridge(eureka, eureka);
        company.bridge(spare, eureka);
        awaitNewListEverywhere();
        assertNoFailure();
    }

    private void startOld(SpringLine line, Integer... servers) {
        int port = freePort();
        company.old(line, ports.size() % 2 == 0 ? "orders" : "stock", port, servers);
        ports.add(port);
    }

    /** Lets each application call the other service, and watches all lists from then on. */
    private void startLoad() {
        for (int port : ports) {
            awaitKnown(port, "orders", ports.get(0), ports.get(2));
            awaitKnown(port, "stock", ports.get(1), ports.get(3));
        }
        company.awaitPorts("orders", ports.get(0), ports.get(2));
        company.awaitPorts("stock", ports.get(1), ports.get(3));
        company.add(
                company.observer.watch(
                        catalog -> {
                            if (catalog.all("orders").size() != 2
                                    || catalog.all("stock").size() != 2) {
                                failures.add("a member's list is wrong");
                            }
                        }));
        load.scheduleWithFixedDelay(this::call, 0, 5, TimeUnit.MILLISECONDS);
    }

    private void call() {
        int index = calls.getAndIncrement() % ports.size();
        String service = index % 2 == 0 ? "stock" : "orders";
        try {
            Http.get(ports.get(index), "/call/" + service);
            String list = Http.get(ports.get(index), "/instances/" + service);
            if (list.lines().count() != 2) {
                failures.add("application " + index + " has the list '" + list + "'");
            }
        } catch (RuntimeException e) {
            failures.add(e.toString());
        }
    }

    /** Waits until each application has a list from a bridge, and has made calls with it. */
    private void awaitNewListEverywhere() {
        int port = ++news;
        company.observer.register(Instance.of("news", "news", "127.0.0.1", port));
        ports.forEach(it -> awaitKnown(it, "news", port));
        int before = calls.get();
        await().until(() -> calls.get() > before + 300);
    }

    private void assertNoFailure() {
        System.out.println(calls + " calls, " + failures.size() + " failures or short lists");
        assertThat(failures).isEmpty();
    }
}
