package io.gossipdiscovery.calls;

import io.gossipdiscovery.calls.Rule.Wish;
import io.gossipdiscovery.calls.internal.balancer.CandidateSubset;
import io.gossipdiscovery.calls.internal.balancer.PriorityBalancer;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Rules;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.Call;
import io.gossipdiscovery.internal.catalog.PriorityOrder;
import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.routing.Priority;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The load balancer of one application in a {@link Deployment}, with the application's rule. */
interface Client {
    /** An attempt that has started, and where to report its answer or its failed connection. */
    record Attempt(Endpoint endpoint, Consumer<Outcome> onEnd, Consumer<ConnectionFailure> onFailure) {}

    void update(Selection selection);

    /** Returns empty if there is no instance for the request. */
    Optional<Attempt> start(Wish wish, List<Target> tried);

    /**
     * The control: Spring Cloud LoadBalancer over the list of a discovery client. In a migration,
     * that is the list of the other registry.
     */
    final class RoundRobin implements Client {
        private final Registry registry;
        private final Rule rule;
        private final int zone;
        private final Map<Wish, List<Endpoint>> eligible = new HashMap<>();
        private List<Endpoint> listed = List.of();
        private int turn;

        RoundRobin(Registry registry, Rule rule, int zone, Dice dice) {
            this.registry = registry;
            this.rule = rule;
            this.zone = zone;
            turn = dice.whole(0, 999);
        }

        @Override
        public void update(Selection selection) {
            eligible.clear();
            listed = selection.instances().stream()
                    .map(registry::endpointOf)
                    .filter(Endpoint::isListed)
                    .toList();
        }

        /** Returns the endpoints among which a first attempt is shared. */
        List<Endpoint> eligible(Wish wish) {
            return eligible.computeIfAbsent(wish, this::filter);
        }

        /** Returns the listed endpoints that the rule allows, in any zone. */
        List<Endpoint> allowed(Wish wish) {
            return rule.apply(listed, wish);
        }

        private List<Endpoint> filter(Wish wish) {
            List<Endpoint> left = allowed(wish);
            return zone == DeploymentRun.NO_ZONE ? left : Rule.prefer(left, it -> it.zone() == zone);
        }

        @Override
        public Optional<Attempt> start(Wish wish, List<Target> tried) {
            List<Endpoint> left =
                    tried.isEmpty() ? eligible(wish) : Rule.prefer(eligible(wish), it -> !tried.contains(it.target()));
            if (left.isEmpty()) {
                return Optional.empty();
            }
            Endpoint chosen = left.get(left.size() == 1 ? 0 : turn++ % left.size());
            return Optional.of(new Attempt(chosen, outcome -> {}, failure -> {}));
        }
    }

    /** The production class, driven in the way that the adapter for Spring drives it. */
    final class Production implements Client {
        private final Registry registry;
        private final Rule rule;
        private final int zone;
        private final Timeline timeline;
        private final PriorityBalancer<Endpoint> balancer;

        /** What the discovery client lists. */
        private List<Endpoint> listed = List.of();

        Production(Registry registry, Rule rule, int zone, Dice dice, Timeline timeline) {
            this.registry = registry;
            this.rule = rule;
            this.zone = zone;
            this.timeline = timeline;
            balancer = new PriorityBalancer<>(
                    "stock",
                    Endpoint::target,
                    dice::fraction,
                    new Rules(true, true, true, Rules.DEFAULT.ejectionTime()));
        }

        @Override
        public void update(Selection selection) {
            List<Candidate<Endpoint>> candidates = selection.candidates(registry::endpointOf).stream()
                    .map(this::describe)
                    .toList();
            listed = PriorityOrder.preferred(candidates, it -> it).stream()
                    .map(Candidate::instance)
                    .toList();
            balancer.update(candidates, timeline.nanos());
        }

        private Candidate<Endpoint> describe(Candidate<Endpoint> candidate) {
            Endpoint endpoint = candidate.instance();
            return (endpoint.isListed() ? candidate : candidate.withPriority(Priority.STANDBY, 0))
                    .withApiVersion(rule.usesVersions() ? "v" + endpoint.version() : "")
                    .withInZone(endpoint.zone() == zone);
        }

        @Override
        public Optional<Attempt> start(Wish wish, List<Target> tried) {
            long now = timeline.nanos();
            List<Endpoint> input = rule.seesOnlyListedInstances()
                    ? listed
                    : balancer.offer(rule == Rule.NONE ? CandidateSubset.ALL : CandidateSubset.PREFERRED, now);
            return balancer.pick(rule.apply(input, wish), tried, now).map(it -> attemptOf(balancer.start(it, now)));
        }

        private Attempt attemptOf(Call<Endpoint> call) {
            return new Attempt(
                    call.instance(),
                    outcome -> call.end(outcome, timeline.nanos()),
                    failure -> call.end(failure, timeline.nanos()));
        }
    }
}
