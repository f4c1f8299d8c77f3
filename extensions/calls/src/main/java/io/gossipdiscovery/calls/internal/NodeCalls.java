package io.gossipdiscovery.calls.internal;

import io.gossipdiscovery.calls.internal.diagnosis.CallDiagnoser;
import io.gossipdiscovery.calls.internal.diagnosis.CallSurvey;
import io.gossipdiscovery.calls.internal.metrics.CallReport;
import io.gossipdiscovery.internal.node.CallsModule;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.report.SharedResult;
import io.gossipdiscovery.internal.report.answers.ReadOnlyRequest;
import io.gossipdiscovery.internal.report.diagnosis.Diagnosis;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.Subscription;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The state of this module in one node. It reports the node's calls to other members, and asks those members that have
 * the module for theirs on demand. Thread-safe.
 */
public final class NodeCalls implements CallsModule {

    /** The name of the query that a node answers with its {@link CallReport}. */
    static final String QUERY = "gossip-discovery.calls";

    private final Node node;
    private final LocalCalls local;
    private final SharedResult<Diagnosis> surveyed =
            new SharedResult<>(() -> survey().thenApply(this::evaluate), NodeCalls::extraLife);
    private volatile Consumer<NamedBalancer> onBalancer = any -> {};

    private NodeCalls(Node node) {
        this.node = node;
        local = new LocalCalls(node.callers().list());
        node.messaging()
                .respond(
                        QUERY,
                        query -> ReadOnlyRequest.decode(query).orElse(null) instanceof ReadOnlyRequest.Calls request
                                ? report(request.phase())
                                : null);
    }

    /** Returns the calls of a node. From the first call on, the node reports them to other members. */
    public static NodeCalls of(Node node) {
        return (NodeCalls) node.addCalls(() -> new NodeCalls(node));
    }

    public LocalCalls local() {
        return local;
    }

    /** Adds a load balancer to the node until the subscription is closed. Its counts are kept after that. */
    public Subscription add(NamedBalancer balancer) {
        Subscription added = node.callers().add(balancer.attach());
        announce(balancer);
        return () -> {
            added.close();
            local.keep(balancer, System.nanoTime());
        };
    }

    /** Tells the listener about a load balancer whose service the node already has. */
    public void announce(NamedBalancer balancer) {
        onBalancer.accept(balancer);
    }

    /** Sets a listener that is called at least once for each load balancer, including those that were added earlier. */
    public void setBalancerListener(Consumer<NamedBalancer> listener) {
        onBalancer = listener;
        NamedBalancer.among(node.callers().list()).forEach(listener);
    }

    @Override
    public byte[] report(int phase) {
        return local.answer(phase, System.nanoTime());
    }

    @Override
    public Diagnosis awaitDiagnosis() {
        long now = System.nanoTime();
        return diagnose(surveyed.get(now).await(now));
    }

    @Override
    public Optional<Diagnosis> pollDiagnosis() {
        long now = System.nanoTime();
        SharedResult.Fetch<Diagnosis> fetch = surveyed.get(now);
        return fetch.isPending(now) ? Optional.empty() : Optional.of(diagnose(fetch.now()));
    }

    private Diagnosis diagnose(@Nullable Diagnosis ofCalls) {
        return new CallDiagnoser(node.catalog(), node.history().terminatedInstances())
                .diagnose(
                        node.diagnostics().discoveryProblems(),
                        ofCalls,
                        node.self().address());
    }

    /** Each answer costs about a millisecond. With more than a few, the pause keeps all surveys near 1 % of a core. */
    private static Duration extraLife(Diagnosis survey) {
        int asked = survey.callGraph() == null ? 0 : survey.callGraph().asked();
        return Duration.ofMillis(Math.max(0, 80L * asked - SharedResult.REFRESH.toMillis()));
    }

    private Diagnosis evaluate(CallSurvey survey) {
        Diagnosis result = survey.evaluate();
        result.problems().stream().filter(it -> it.kind().isAboutCalls()).forEach(node.history()::callsFail);
        return result;
    }

    private CompletableFuture<CallSurvey> survey() {
        Instant now = Instant.ofEpochMilli(System.currentTimeMillis());
        // This node may not have announced its label yet.
        List<Member> members = node.members().stream()
                .filter(it -> CallsModule.isIn(it) || it.id().equals(node.self()))
                .toList();
        CallSurvey survey = new CallSurvey(members, node.catalog(), any -> false, now);
        Set<NodeId> asked = survey.toAsk().stream().map(Member::id).collect(Collectors.toSet());
        return node.messaging()
                .query(
                        QUERY,
                        new ReadOnlyRequest.Calls(survey.phase()).encode(),
                        it -> asked.contains(it.id()),
                        (member, bytes) -> {},
                        SharedResult.QUERY_TIMEOUT)
                .thenApply(responses -> {
                    survey.toAsk()
                            .forEach(it ->
                                    survey.addResponse(it, responses.responses().get(it.id())));
                    return survey;
                });
    }
}
