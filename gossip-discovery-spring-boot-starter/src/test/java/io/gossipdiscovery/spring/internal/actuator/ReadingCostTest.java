package io.gossipdiscovery.spring.internal.actuator;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.discovery.GossipDiscoveryClient;
import io.gossipdiscovery.spring.discovery.SingleNode;
import io.gossipdiscovery.spring.internal.discovery.ApplicationRouting;
import java.lang.management.ManagementFactory;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.ServiceInstance;

/** What an application pays for reading one service does not depend on the other services, or on what has not changed. */
class ReadingCostTest {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final SingleNode single = new SingleNode();
    private final GossipDiscoveryClient client = new GossipDiscoveryClient(single.node, 0, List.of());
    private final ClusterReporter reporter =
            new ClusterReporter(single.node, null, ApplicationRouting.of(client), Optional.empty());

    @AfterEach
    void close() {
        single.close();
    }

    @Test
    void oneServiceCostsTheSameAmongMany() {
        assertIndependentOfOtherServices(() -> reporter.service("service-0"));
    }

    @Test
    void anAnswerWithoutChangesCostsTheSameAmongManyServices() {
        AtomicReference<String> version = new AtomicReference<>("");
        assertIndependentOfOtherServices(
                () -> version.set(Objects.requireNonNull(reporter.report(version.get(), false, false))
                        .version()));
    }

    @Test
    void aChangeConvertsOnlyTheInstanceThatHasChanged() {
        List<Instance> all = IntStream.range(0, 100)
                .mapToObj(it -> Instance.of("cart", "id-" + it, "127.0.0.1", 8000 + it))
                .toList();
        single.node.discovery().replace(List.of(), all);
        Set<ServiceInstance> before = Collections.newSetFromMap(new IdentityHashMap<>());
        before.addAll(client.getInstances("cart"));

        single.node.discovery().register(all.get(50).withVersion("2"));

        assertThat(client.getInstances("cart"))
                .hasSize(100)
                .filteredOn(it -> !before.contains(it))
                .extracting(ServiceInstance::getInstanceId)
                .containsExactly("id-50");
    }

    private void assertIndependentOfOtherServices(Runnable reader) {
        long few = bytesAmong(2, reader);
        assertThat(bytesAmong(250, reader)).isLessThan(few * 3 / 2);
    }

    private long bytesAmong(int services, Runnable reader) {
        single.node
                .discovery()
                .replace(
                        List.of(),
                        IntStream.range(0, services)
                                .mapToObj(it -> Instance.of("service-" + it, "id", "127.0.0.1", 8000 + it))
                                .toList());
        return LongStream.range(0, 20)
                .map(any -> {
                    long before = THREADS.getCurrentThreadAllocatedBytes();
                    reader.run();
                    return THREADS.getCurrentThreadAllocatedBytes() - before;
                })
                .min()
                .orElseThrow();
    }
}
