package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.report.EncryptionStatus;
import io.gossipdiscovery.internal.report.EndedInstance;
import io.gossipdiscovery.internal.report.Explanation;
import io.gossipdiscovery.internal.report.HistoryEntry;
import io.gossipdiscovery.internal.report.NodeActivity;
import io.gossipdiscovery.internal.report.NodeInspector;
import io.gossipdiscovery.internal.report.SeedLookup;
import io.gossipdiscovery.internal.report.SettingsComparison;
import io.gossipdiscovery.internal.transport.seeds.Seeds;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.Subscription;
import io.gossipdiscovery.routing.Caller;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/** Implements {@link NodeInspector} by delegating to the components of a node. */
final class NodeDiagnostics implements NodeInspector {
    private final Node node;
    private final Seeds seeds;

    NodeDiagnostics(Node node, Seeds seeds) {
        this.node = node;
        this.seeds = seeds;
    }

    @Override
    public List<Problem> problems() {
        return node.problems().problems();
    }

    @Override
    public Subscription addCaller(String service, Caller<?> caller) {
        return node.problems().tracker().addCaller(service, caller);
    }

    @Override
    public CompletableFuture<SettingsComparison> compareSettings(Duration timeout) {
        return node.compareSettings(timeout);
    }

    @Override
    public void addSetting(String name, String value) {
        node.addSetting(name, value);
    }

    @Override
    public List<Instance> unreachableInstances() {
        return node.unreachableInstances();
    }

    @Override
    public void reportUnreachable(NodeId owner, Instance instance) {
        node.reportUnreachable(owner, instance.host(), instance.port());
    }

    @Override
    public EncryptionStatus encryption() {
        return node.encryption();
    }

    @Override
    public Explanation explain(Address address) {
        return node.history().explain(address);
    }

    @Override
    public List<HistoryEntry> history() {
        return node.history().entries();
    }

    @Override
    public List<EndedInstance> endedInstances() {
        return node.history().endedInstances();
    }

    @Override
    public void addToHistory(HistoryEntry entry) {
        node.history().add(entry);
    }

    @Override
    public NodeActivity activity() {
        return node.history().activity();
    }

    @Override
    public long changes() {
        return node.view().changes() + node.history().changes();
    }

    @Override
    public List<String> explainSeeds() {
        return node.explainSeeds();
    }

    @Override
    public int localHealth() {
        return node.view().localHealth();
    }

    @Override
    public boolean isIsolated() {
        return node.view().isIsolated();
    }

    @Override
    public boolean hasView() {
        return node.view().hasView();
    }

    @Override
    public boolean isJoining() {
        return node.view().isJoining();
    }

    @Override
    public List<Address> reachedBy() {
        return node.view().reachedBy();
    }

    @Override
    public boolean isUnreached() {
        return node.isUnreached();
    }

    @Override
    public SortedMap<String, Long> counters() {
        return node.counters().snapshot();
    }

    @Override
    public Duration cpuTime() {
        return node.cpuTime();
    }

    @Override
    public Optional<String> failure() {
        return node.failure();
    }

    @Override
    public List<SeedLookup> seeds() {
        return seeds.answers();
    }

    @Override
    public NodeConfig config() {
        return node.config();
    }

    @Override
    public CompletableFuture<Void> firstPeer() {
        return node.firstPeer();
    }
}
