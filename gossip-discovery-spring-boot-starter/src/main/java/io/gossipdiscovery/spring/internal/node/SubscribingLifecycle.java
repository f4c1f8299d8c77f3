package io.gossipdiscovery.spring.internal.node;

import io.gossipdiscovery.model.Subscription;
import io.gossipdiscovery.spring.node.GossipNode;
import java.util.List;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.context.SmartLifecycle;

/** A bean that begins some work with each start of the application context, and ends that work with each stop. */
public abstract class SubscribingLifecycle implements SmartLifecycle, AopInfrastructureBean {
    /** The phase of the beans that start right after the node. */
    protected static final int AFTER_NODE = GossipNode.PHASE + 1;

    private final int phase;
    private List<Subscription> subscriptions = List.of();
    private volatile boolean isRunning;

    protected SubscribingLifecycle(int phase) {
        this.phase = phase;
    }

    /** Begins the work, and returns what the next stop must close. Runs under the lock of this object. */
    protected abstract List<Subscription> subscribe();

    @Override
    public final synchronized void start() {
        if (!isRunning) {
            subscriptions = subscribe();
            isRunning = true;
        }
    }

    @Override
    public final synchronized void stop() {
        isRunning = false;
        subscriptions.forEach(Subscription::close);
        subscriptions = List.of();
    }

    @Override
    public final boolean isRunning() {
        return isRunning;
    }

    @Override
    public final int getPhase() {
        return phase;
    }
}
