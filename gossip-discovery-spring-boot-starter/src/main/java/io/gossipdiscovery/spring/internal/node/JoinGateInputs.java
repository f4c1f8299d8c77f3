package io.gossipdiscovery.spring.internal.node;

import io.gossipdiscovery.diagnostics.JoinStatus;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.transport.TcpProbe;
import io.gossipdiscovery.internal.transport.seeds.OwnAddresses;
import io.gossipdiscovery.internal.transport.seeds.SeedLookup;
import io.gossipdiscovery.internal.transport.seeds.Seeds;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.spring.internal.node.JoinGate.ReadyNodes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Supplies the facts from which {@link JoinGate} decides whether a starting application may become
 * ready. They come from the node, from DNS and from probes of the seeds.
 */
record JoinGateInputs(Node node, List<String> readySeeds, boolean hasFallback) implements JoinAttempt {

    /**
     * The timeout for probing a seed. A machine on the same network refuses a connection within
     * this time if nothing is listening.
     */
    private static final Duration REFUSAL_TIMEOUT = Duration.ofMillis(250);

    @Override
    public boolean hasJoined() {
        return node.diagnostics().joinStatus().state() == JoinStatus.State.JOINED;
    }

    @Override
    public ReadyNodes readyNodes() {
        if (readySeeds.isEmpty()) {
            return ReadyNodes.NOT_CONFIGURED;
        }
        List<Address> ready = readyAddresses();
        if (hasJoined() && ready.stream().anyMatch(this::isMember)) {
            return ReadyNodes.JOINED;
        }
        return runsNoNode(ready) ? ReadyNodes.NONE : ReadyNodes.NOT_JOINED;
    }

    /** Looks up one name at a time and waits for each, because a slow answer must not hide a ready node. */
    private List<Address> readyAddresses() {
        return readySeeds.stream()
                .flatMap(it -> Seeds.lookUp(node.config().seeds(it)).stream())
                .filter(it -> !isSelf(it))
                .toList();
    }

    /**
     * The platform also lists ready applications in which gossip is switched off, so that their
     * port is closed. A firewall that rejects connections looks the same, which only a fallback
     * makes harmless.
     */
    private boolean runsNoNode(List<Address> ready) {
        return ready.stream().allMatch(it -> hasFallback && refuses(it));
    }

    @Override
    public boolean areSeedsUnknown() {
        return !node.config().seeds().isEmpty() && Seeds.lookUp(node.config()).isEmpty();
    }

    @Override
    public boolean maySeedAnswer() {
        if (!hasJoined() && peers() > 0) {
            return true; // the peer's member list is on its way
        }
        List<SeedLookup> seeds = latestSeeds();
        return !hasJoined() && seeds.stream().anyMatch(SeedLookup::isPending)
                || seeds.stream()
                        .flatMap(seed -> seed.missingGroups(it -> !isSelf(it) && isMember(it)).stream())
                        .distinct()
                        .anyMatch(ports -> mayRunNode(
                                ports,
                                it -> isSelf(it) || node.diagnostics().belongsToOthers(it)
                                        ? TcpProbe.Result.REFUSED
                                        : probe(it)));
    }

    /**
     * Resolves the configured seeds again, because the node's answers can be 30 s old. The node's answer is used for a
     * name that is slow, and for the {@code SeedSource} beans, which follow the configured seeds in its list.
     */
    private List<SeedLookup> latestSeeds() {
        List<SeedLookup> fresh = Seeds.lookUpEach(node.config());
        List<SeedLookup> known = node.diagnostics().seeds();
        return IntStream.range(0, known.size())
                .mapToObj(i -> i < fresh.size() && !fresh.get(i).isPending() ? fresh.get(i) : known.get(i))
                .toList();
    }

    /**
     * Returns whether another node may run at one of the ports of a machine. A machine that refuses its first port is
     * running and reachable, so silence at a later port only means that the firewall opens no further ones.
     */
    static boolean mayRunNode(List<Address> ports, Function<Address, TcpProbe.Result> probe) {
        for (Address port : ports) {
            TcpProbe.Result result = probe.apply(port);
            if (result != TcpProbe.Result.REFUSED) {
                return result != TcpProbe.Result.NO_REPLY || port.equals(ports.get(0));
            }
        }
        return false;
    }

    @Override
    public boolean isRejected() {
        return node.diagnostics().seedEvidence().isRejected();
    }

    @Override
    public boolean isUnreachable() {
        if (node.self().address().isLoopback() || node.registered().isEmpty()) {
            return false;
        }
        List<Address> reachedBy = node.diagnostics().reachedBy();
        List<Address> ready = readyAddresses();
        if (reachedBy.stream().anyMatch(ready::contains) || !reachedBy.isEmpty() && runsNoNode(ready)) {
            return false;
        }
        node.checkNow(node.self().address());
        boolean hasFoundPeer =
                hasJoined() ? peers() > 0 : node.diagnostics().seedEvidence().isAnswered();
        return hasFoundPeer || node.diagnostics().isUnreached();
    }

    @Override
    public List<?> progress() {
        return List.of(
                node.members().size(),
                node.diagnostics().joinStatus(),
                node.diagnostics().reachedBy().size());
    }

    @Override
    public List<String> explainSeeds() {
        return node.diagnostics().explainSeeds();
    }

    @Override
    public Optional<String> harmOfContinuing() {
        // With ready seeds, the platform has confirmed that there is nobody to join.
        boolean isLeftOut = !node.diagnostics().joinStatus().hasView()
                && peers() == 0
                && readySeeds.isEmpty()
                && !node.diagnostics().seedEvidence().mayBeFirst();
        return isLeftOut ? Optional.of("no seed has let it join, so callers cannot find it") : Optional.empty();
    }

    /** Returns the number of other live members. */
    private long peers() {
        return node.members().stream()
                .skip(1)
                .filter(it -> it.status().isLive())
                .count();
    }

    private boolean isSelf(Address address) {
        Address self = node.self().address();
        return address.equals(self) || address.port() == self.port() && !self.isLoopback() && OwnAddresses.has(address);
    }

    private boolean isMember(Address address) {
        return node.members().stream()
                .anyMatch(it -> it.status().isLive() && it.id().address().equals(address));
    }

    static boolean refuses(Address address) {
        return probe(address) == TcpProbe.Result.REFUSED;
    }

    private static TcpProbe.Result probe(Address address) {
        return TcpProbe.once(address.host(), address.port(), REFUSAL_TIMEOUT);
    }
}
