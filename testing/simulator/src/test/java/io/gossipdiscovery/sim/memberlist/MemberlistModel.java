package io.gossipdiscovery.sim.memberlist;

import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.runtime.Outbox;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.sim.Protocol;

import java.util.random.RandomGenerator;

/** Runs the model in a simulated cluster. All nodes of one cluster share an instance. */
public final class MemberlistModel implements Protocol.Factory {
    private final Settings settings;
    private final MetadataStore metadataStore = new MetadataStore();
    private final boolean knowsAll;

    /** Creates a model whose nodes join through their seeds. */
    public MemberlistModel(Settings settings) {
        this(settings, false);
    }

    /**
     * Creates a model. If {@code knowsAll} is set, all nodes know each other soon after their
     * start. A large cluster would need minutes to form.
     */
    public MemberlistModel(Settings settings, boolean knowsAll) {
        this.settings = settings;
        this.knowsAll = knowsAll;
    }

    @Override
    public Protocol create(
            NodeId self,
            NodeConfig config,
            RandomGenerator random,
            Outbox outbox,
            MemberListener listener) {
        return new Memberlist(this, self, random, outbox, listener);
    }

    Settings settings() {
        return settings;
    }

    MetadataStore metadataStore() {
        return metadataStore;
    }

    boolean knowsAll() {
        return knowsAll;
    }
}
