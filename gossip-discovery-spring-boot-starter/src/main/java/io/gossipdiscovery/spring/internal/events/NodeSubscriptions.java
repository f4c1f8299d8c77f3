package io.gossipdiscovery.spring.internal.events;

import io.gossipdiscovery.messaging.Messaging;
import io.gossipdiscovery.model.Subscription;
import io.gossipdiscovery.spring.internal.node.SubscribingLifecycle;
import io.gossipdiscovery.spring.node.GossipNode;
import java.util.List;
import java.util.function.Function;

/** Subscribes to messages from other nodes when the context starts, and unsubscribes on stop. */
public final class NodeSubscriptions extends SubscribingLifecycle {
    /** Lifecycle phase for beans that start right before the web server and stop right after it. */
    public static final int WITH_WEB_SERVER = DEFAULT_PHASE - 4096;

    private final GossipNode node;
    private final Function<Messaging, List<Subscription>> subscribe;

    /**
     * Creates a bean that holds message subscriptions while the application context runs.
     *
     * @param phase the lifecycle phase in which to subscribe
     * @param subscribe called on start; returns the subscriptions to end on stop
     */
    public NodeSubscriptions(GossipNode node, int phase, Function<Messaging, List<Subscription>> subscribe) {
        super(phase);
        this.node = node;
        this.subscribe = subscribe;
    }

    @Override
    protected List<Subscription> subscribe() {
        return subscribe.apply(node.discovery().messaging());
    }
}
