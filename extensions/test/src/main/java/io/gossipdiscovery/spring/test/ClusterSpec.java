package io.gossipdiscovery.spring.test;

import io.gossipdiscovery.model.Instance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.test.context.TestContextAnnotationUtils;

/**
 * The cluster that the annotations of a test class describe. Test classes with equal clusters share
 * an application context.
 *
 * @param instances for each node, the instances that it registers
 */
record ClusterSpec(List<List<Instance>> instances) {
    private static final int MAX_NODES = 64;

    /**
     * Reads the cluster specification from the annotations of a test class. Returns null if the
     * class has no {@link GossipTest}.
     *
     * @throws IllegalStateException if the annotations are invalid
     */
    static @Nullable ClusterSpec of(Class<?> testClass) {
        GossipTest test = TestContextAnnotationUtils.findMergedAnnotation(testClass, GossipTest.class);
        Set<FakeInstance> fakes =
                TestContextAnnotationUtils.getMergedRepeatableAnnotations(testClass, FakeInstance.class);
        if (test == null) {
            if (!fakes.isEmpty()) {
                throw wrong(testClass, "has @FakeInstance but no @GossipTest: add @GossipTest");
            }
            return null;
        }
        if (test.nodes() < 0 || test.nodes() > MAX_NODES) {
            throw wrong(testClass, "has @GossipTest(nodes = " + test.nodes() + "): write 0 to " + MAX_NODES);
        }
        List<List<Instance>> instances = new ArrayList<>();
        for (int i = 0; i < test.nodes(); i++) {
            instances.add(new ArrayList<>());
        }
        int next = 0;
        for (FakeInstance fake : fakes) {
            int node = fake.node() < 0 ? next++ % Math.max(1, test.nodes()) : fake.node();
            if (node >= test.nodes()) {
                throw wrong(
                        testClass,
                        "has a @FakeInstance of '"
                                + fake.service()
                                + "' on node "
                                + node
                                + ", but only @GossipTest(nodes = "
                                + test.nodes()
                                + "): increase nodes. The first node is number 0");
            }
            instances.get(node).add(instance(testClass, fake));
        }
        return new ClusterSpec(instances.stream().map(List::copyOf).toList());
    }

    int nodes() {
        return instances.size();
    }

    private static Instance instance(Class<?> testClass, FakeInstance fake) {
        String id = fake.id().isEmpty() ? fake.service() + "-" + fake.port() : fake.id();
        Map<String, String> metadata = new TreeMap<>();
        for (String entry : fake.metadata()) {
            int equals = entry.indexOf('=');
            if (equals < 1) {
                throw wrong(testClass, "has a @FakeInstance with the metadata '" + entry + "': write name=value");
            }
            metadata.put(entry.substring(0, equals), entry.substring(equals + 1));
        }
        try {
            return Instance.of(fake.service(), id, fake.host(), fake.port())
                    .withSecure(fake.secure())
                    .withMetadata(metadata);
        } catch (IllegalArgumentException e) {
            throw wrong(testClass, "has an invalid @FakeInstance: " + e.getMessage());
        }
    }

    private static IllegalStateException wrong(Class<?> testClass, String what) {
        return new IllegalStateException(testClass.getName() + " " + what);
    }
}
