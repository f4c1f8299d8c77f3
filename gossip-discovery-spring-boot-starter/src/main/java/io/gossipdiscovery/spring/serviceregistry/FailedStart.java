package io.gossipdiscovery.spring.serviceregistry;

import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringBootExceptionReporter;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;

/**
 * Closes the node without leaving the cluster if the start of the application fails. The other members then see a crash
 * of a starting instance. If it left, they could not tell a bad release from a deliberate stop.
 */
class FailedStart {
    private final NodeLifecycle node;

    FailedStart(NodeLifecycle node) {
        this.node = node;
    }

    private void closeNode() {
        if (node.running().filter(it -> !it.registered().isEmpty()).isPresent()) {
            new GossipServiceRegistry(node).awaitVisible();
            node.close();
        }
    }

    /**
     * Learns of each failed start before the context is closed. Spring Boot publishes no {@code ApplicationFailedEvent}
     * if a listener of {@code ApplicationReadyEvent} throws.
     */
    static final class Reporter implements SpringBootExceptionReporter, Ordered {
        private final @Nullable ConfigurableApplicationContext context;

        Reporter(@Nullable ConfigurableApplicationContext context) {
            this.context = context;
        }

        @Override
        public boolean reportException(Throwable failure) {
            // A runner may also throw because of a shutdown. A child context shares the node, and lacks the bean.
            if (context != null && context.isActive() && !context.isClosed()) {
                context.getBeansOfType(FailedStart.class, false, false).values().forEach(FailedStart::closeNode);
            }
            return false; // the other reporters explain the failure
        }

        /** Spring Boot calls no further reporter after one that has explained the failure. */
        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }
    }
}
