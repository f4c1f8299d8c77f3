package io.gossipdiscovery.calls;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.BalancerEvent;
import io.gossipdiscovery.internal.calls.Call;
import io.gossipdiscovery.internal.calls.CalledServices;
import io.gossipdiscovery.internal.calls.ServiceCalls;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A policy that reports its calls to the production code, and collects what that code reports in turn. */
abstract class ReportingPolicy implements Policy {
    static final String SERVICE = "stock";

    private static final double REVIEW_SECONDS = 5;

    final ServiceCalls<Server> calls;
    final Timeline timeline;
    List<Server> weighted = List.of();

    private final CalledServices node = new CalledServices(new ArrayList<>(), nanos -> {});
    private final List<Target> accused = new ArrayList<>();
    private final Call.Listener outliers = Call.Listener.ofEvents(it -> {
        if (it.kind() == BalancerEvent.Kind.OUTLIER_FOUND) {
            accused.add(it.target());
        }
    });
    private Catalog catalog = CatalogSnapshot.empty();
    private double reviewed;
    private boolean hasAlerted;

    ReportingPolicy(ServiceCalls<Server> calls, Timeline timeline) {
        this.calls = calls;
        this.timeline = timeline;
        node.add(calls);
    }

    @Override
    public void update(List<Server> servers) {
        weighted.stream().filter(it -> !servers.contains(it)).forEach(it -> calls.forget(it.target()));
        weighted = Server.weighted(servers);
        catalog = CatalogSnapshot.empty()
                .with(Map.of(
                        SERVICE, servers.stream().map(ReportingPolicy::entryOf).toList()));
    }

    private static CatalogEntry entryOf(Server it) {
        NodeId node = new NodeId(Address.v4(0x0a000001 + it.position(), 7946), 1);
        Instance instance = Instance.of(
                SERVICE, it.target().host(), it.target().host(), it.target().port());
        return new CatalogEntry(node, instance, InstanceState.UP, true, false, false);
    }

    final Choice start(Server server, Call.Listener listener) {
        if (timeline.now() - reviewed >= REVIEW_SECONDS) {
            reviewed = timeline.now();
            node.review(catalog, null, timeline.nanos());
            node.unresponsive().forEach(it -> accused.add(Target.of(it.entry().instance())));
            hasAlerted |= !node.unresponsive().isEmpty() || !node.downServices().isEmpty();
        }
        Call<Server> call = calls.start(server, listener.andThen(outliers), timeline.nanos());
        return new Choice(server, Optional.of(ending -> end(call, ending)));
    }

    private void end(Call<Server> call, Ending ending) {
        if (ending instanceof Ending.Response response) {
            call.end(Outcome.ofHttpStatus(response.status()), timeline.nanos());
        } else if (ending instanceof Ending.Refused) {
            call.end(ConnectionFailure.REFUSED, timeline.nanos());
        } else {
            call.end(ending instanceof Ending.Timeout ? Outcome.TIMEOUT : Outcome.ABANDONED, timeline.nanos());
        }
    }

    @Override
    public List<Target> takeAccused() {
        List<Target> taken = List.copyOf(accused);
        accused.clear();
        return taken;
    }

    @Override
    public boolean hasAlerted() {
        return hasAlerted;
    }
}
