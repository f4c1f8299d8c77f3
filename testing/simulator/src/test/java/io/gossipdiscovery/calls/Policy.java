package io.gossipdiscovery.calls;

import io.gossipdiscovery.calls.internal.balancer.Balancer;
import io.gossipdiscovery.calls.internal.balancer.BalancerEvent;
import io.gossipdiscovery.calls.internal.balancer.Call;
import io.gossipdiscovery.calls.internal.balancer.Outcome;
import io.gossipdiscovery.internal.catalog.Target;
import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.routing.Priority;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The load balancer of one caller in a {@link Scenario}. */
interface Policy {
    /**
     * The server that gets a call, and where to report the outcome if the policy wants to know it.
     */
    record Choice(Server server, Optional<Consumer<Outcome>> onEnd) {}

    /** Creates a balancer that reads the time from a timeline. */
    interface Factory {
        Policy create(Dice dice, Timeline timeline);
    }

    void update(List<Server> servers);

    Choice choose();

    /** Returns the instances that were reported as outliers since the last time. */
    List<Target> takeAccused();

    /** The control, which works like Spring Cloud's default load balancer. */
    final class RoundRobin implements Policy {
        private List<Server> servers = List.of();
        private int turn;

        RoundRobin(Dice dice, Timeline timeline) {
            turn = dice.whole(0, 999);
        }

        @Override
        public void update(List<Server> latest) {
            servers = Server.weighted(latest);
        }

        @Override
        public Choice choose() {
            return new Choice(servers.get(turn++ % servers.size()), Optional.empty());
        }

        @Override
        public List<Target> takeAccused() {
            return List.of();
        }
    }

    /** The production class with its default settings. */
    final class Production implements Policy {
        private final Balancer<Server> balancer;
        private final Timeline timeline;
        private List<Server> weighted = List.of();

        Production(Dice dice, Timeline timeline) {
            this.balancer = new Balancer<>(Server::target, dice::fraction, Balancer.DEFAULT_EJECTION_TIME, true);
            this.timeline = timeline;
        }

        @Override
        public void update(List<Server> servers) {
            List<Candidate<Server>> candidates = servers.stream()
                    .map(it -> Candidate.of(it, Priority.HEALTHY))
                    .toList();
            weighted = Server.weighted(servers);
            balancer.update(candidates, timeline.nanos());
        }

        @Override
        public Choice choose() {
            Call<Server> call = balancer.start(
                    balancer.pick(weighted, List.of(), timeline.nanos()).orElseThrow(), timeline.nanos());
            return new Choice(call.instance(), Optional.of(outcome -> call.end(outcome, timeline.nanos())));
        }

        @Override
        public List<Target> takeAccused() {
            List<BalancerEvent> events = new ArrayList<>();
            balancer.takeEvents(events::add);
            return events.stream()
                    .filter(it -> it.kind() == BalancerEvent.Kind.OUTLIER_FOUND)
                    .map(BalancerEvent::target)
                    .toList();
        }
    }
}
