package io.gossipdiscovery.cli.internal.command;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.cli.internal.ClusterClient;
import io.gossipdiscovery.cli.internal.ClusterView;
import io.gossipdiscovery.cli.internal.RecentlyEndedInstances;
import io.gossipdiscovery.cli.internal.Table;
import io.gossipdiscovery.cli.internal.command.ClusterCommand.Answer;
import io.gossipdiscovery.internal.report.EndedInstance;
import io.gossipdiscovery.internal.report.Query;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * Explains why a service does or does not get calls, by comparing the instances that each node
 * would call.
 */
final class ServiceExplanation {
    private final String service;
    private final ClusterView view;
    private final RecentlyEndedInstances recentlyEnded;

    /**
     * Maps the address of each node that answered to the live instances of the service that it
     * would call.
     */
    private final SortedMap<Address, List<CatalogEntry>> routes;

    /** The instances that would get calls, but to which a caller could not connect. */
    private final List<Instance> unreachable;

    ServiceExplanation(
            ClusterClient cluster,
            ClusterView view,
            RecentlyEndedInstances recentlyEnded,
            String service)
            throws InterruptedException {
        this.service = service;
        this.view = view;
        this.recentlyEnded = recentlyEnded;
        Query.Routes query = new Query.Routes(Optional.of(service));
        routes =
                cluster.ask(
                        view.live(),
                        (reader, node) ->
                                ClusterView.replying(
                                        reader.query(node, query).catalog().route(service)));
        List<CatalogEntry> called =
                routes.values().stream().flatMap(List::stream).distinct().toList();
        Set<Address> owners =
                called.stream().map(it -> it.node().address()).collect(Collectors.toSet());
        Map<Address, List<Instance.Key>> reports =
                cluster.ask(
                        owners,
                        (reader, node) -> reader.query(node, new Query.Report()).unreachable());
        unreachable =
                called.stream()
                        .filter(
                                it ->
                                        reports.getOrDefault(it.node().address(), List.of())
                                                .contains(it.instance().key()))
                        .map(CatalogEntry::instance)
                        .distinct()
                        .toList();
    }

    Answer answer() {
        List<String> without =
                routes.keySet().stream()
                        .filter(node -> routes.getOrDefault(node, List.of()).isEmpty())
                        .map(Address::toString)
                        .toList();
        List<String> silent =
                view.live().stream()
                        .filter(node -> !routes.containsKey(node))
                        .map(Address::toString)
                        .toList();
        boolean isYes = !routes.isEmpty() && routes.values().stream().allMatch(this::hasReachable);
        Table table = ServicesCommand.table(view.catalog(), recentlyEnded, List.of(service), true);

        List<String> text = new ArrayList<>(headline(without));
        ClusterView.failoverText(view.catalog(), service).ifPresent(text::add);
        text.addAll(table.text());
        text.addAll(advice(isYes));
        if (!silent.isEmpty()) {
            text.add("Not checked, because they do not answer: " + Answer.names(silent));
        }
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("service", service);
        data.put("instances", table.data());
        data.put("nodesWithoutInstance", without);
        data.put("unreachable", unreachable.stream().map(Instance::id).toList());
        data.put("notAnswering", silent);
        return new Answer(isYes, data, text);
    }

    private boolean hasReachable(List<CatalogEntry> route) {
        return route.stream().anyMatch(entry -> !unreachable.contains(entry.instance()));
    }

    private List<String> headline(List<String> without) {
        if (!routes.isEmpty() && without.size() == routes.size()) {
            boolean isDown = ClusterView.isDown(view.catalog(), service);
            String text = isDown ? ClusterView.downText(view.catalog(), service) : service;
            return List.of(
                    view.catalog().route(service).isLastResort()
                            ? "No instance of "
                                    + service
                                    + " is confirmed to be running. Calls go to the last known ones."
                            : "Nobody can call " + text + ".");
        }
        String count =
                "%d of %d nodes would call %s."
                        .formatted(routes.size() - without.size(), view.live().size(), service);
        return without.isEmpty()
                ? List.of(count)
                : List.of(
                        count, "No instance to call for " + Answer.names(without) + ". See: reach");
    }

    private List<String> advice(boolean isYes) {
        List<String> text = new ArrayList<>();
        for (Instance instance : unreachable) {
            text.add(
                    "A caller could not connect to %s at %s in the last ten minutes."
                            .formatted(instance.name(), ClusterView.address(instance)));
        }
        if (!unreachable.isEmpty()) {
            text.add("Check the registered host and port, the firewalls and the certificate.");
        } else if (isYes) {
            text.add(
                    "If one application does not reach it, open /actuator/gossip there. It shows"
                            + " that application's filters and failed calls.");
        } else if (recentlyEnded.ofService(service).stream()
                .map(EndedInstance::evidence)
                .anyMatch(FailureEvidence.NO_REPLY::equals)) {
            text.add("A node that gave no reply may still run behind a firewall. See: reach");
        }
        return text;
    }
}
