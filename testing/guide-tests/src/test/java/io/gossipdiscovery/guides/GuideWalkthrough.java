package io.gossipdiscovery.guides;

import io.gossipdiscovery.network.GuideBlocks;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

/**
 * Follows one topic of the manual. Each test gets a new network, and together the tests must run
 * every block that names their class.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class GuideWalkthrough {
    /** For the topics that only refer to the creation of the key. */
    static final String CREATE_KEY = "openssl rand -base64 32 > cluster.key";

    final GuideBlocks guide = new GuideBlocks(getClass());
    Network network;

    private final String[] programs;
    private final Set<Method> started = new HashSet<>();

    GuideWalkthrough(String... programs) {
        this.programs = programs;
    }

    @BeforeEach
    void openNetwork(TestInfo test) {
        Network.assumeAvailable(programs);
        started.add(test.getTestMethod().orElseThrow());
        network = new Network(test.getTestMethod().orElseThrow().getName());
    }

    @AfterEach
    void closeNetwork() {
        if (network != null) {
            network.close();
        }
    }

    /** Checks nothing if a test was skipped, or if somebody runs only some tests of the class. */
    @AfterAll
    void allBlocksHaveRun() {
        if (started.containsAll(
                AnnotationSupport.findAnnotatedMethods(getClass(), Testable.class, HierarchyTraversalMode.TOP_DOWN))) {
            guide.assertAllBlocksUsed();
        }
    }

    /** Returns the texts of the blocks that contain these parts, one after the other. */
    String text(String... parts) {
        return Stream.of(parts).map(it -> guide.block(it).text()).collect(Collectors.joining());
    }

    Machine on(String address) {
        return network.machine(address);
    }
}
