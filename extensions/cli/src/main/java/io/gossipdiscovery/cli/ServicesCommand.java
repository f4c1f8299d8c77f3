package io.gossipdiscovery.cli;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.cli.internal.Cluster;
import io.gossipdiscovery.cli.internal.Past;
import io.gossipdiscovery.cli.internal.Table;
import io.gossipdiscovery.cli.internal.View;
import io.gossipdiscovery.diagnostics.EndedInstance;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.routing.Route;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;

@Command(
        name = "services",
        description = {
            "Lists services and their instances, and says why an instance gets no calls.",
            "The answer is no if a service that existed in the last hour is down.",
            "With a name, the answer is yes if callers can use at least one instance."
        })
final class ServicesCommand extends ClusterCommand {
    /** Maximum number of ended instances that are listed for a service. */
    private static final int MAX_ENDED = 5;

    @Parameters(arity = "0..1", paramLabel = "SERVICE", description = "List only this one")
    private String service = "";

    @Override
    Answer ask(Cluster cluster) throws Cluster.NoAnswerException, InterruptedException {
        View view = cluster.view();
        Past past = Past.of(cluster, view);
        Catalog catalog = view.catalog();
        SortedSet<String> known = past.services(view);
        if (service.isEmpty()) {
            return list(catalog, past, known);
        }
        if (!known.contains(service)) {
            return Answer.unknown("No service is called " + service + ".", service, known);
        }
        Answer list = list(catalog, past, List.of(known.tailSet(service).first()));
        boolean isCalled = !View.replying(View.route(catalog, service)).isEmpty();
        return new Answer(isCalled, list.data(), list.text());
    }

    /** Lists the instances. The answer is yes if no service is down. */
    static Answer list(Catalog catalog, Past past, Collection<String> services) {
        Table table = table(catalog, past, services);
        List<String> down = services.stream().filter(it -> View.isDown(catalog, it)).toList();
        List<String> text = new ArrayList<>(table.text());
        down.forEach(service -> text.add(View.downText(catalog, service)));
        return new Answer(down.isEmpty(), table.data(), text);
    }

    /** Has a row for each live instance, and for the last instances of a service that is down. */
    static Table table(Catalog catalog, Past past, Collection<String> services) {
        Table table =
                new Table("service", "instance", "address", "status", "version", "node", "called");
        for (String service : services) {
            Route route = View.route(catalog, service);
            for (CatalogEntry it : catalog.all(service)) {
                add(
                        table,
                        it.instance(),
                        it.node(),
                        it.isHeld(),
                        View.status(it),
                        called(route, it));
            }
            if (View.isDown(catalog, service)) {
                for (EndedInstance it :
                        past.ofService(service).stream().limit(MAX_ENDED).toList()) {
                    add(
                            table,
                            it.instance(),
                            it.node(),
                            false,
                            Past.status(it),
                            "no: it " + Past.how(it));
                }
            }
        }
        return table;
    }

    private static void add(
            Table table,
            Instance instance,
            NodeId node,
            boolean isHeld,
            String status,
            String called) {
        table.add(
                instance.service(),
                instance.id(),
                View.address(instance),
                status,
                instance.version(),
                (isHeld ? "held by " : "") + node.address(),
                called);
    }

    static String called(Route route, CatalogEntry entry) {
        Route.Reason reason = route.leftOut().get(entry);
        if (reason != null) {
            return "no: " + reason.text();
        }
        if (entry.status() != MemberStatus.ALIVE) {
            return "yes, but it does not reply";
        }
        return route.isFallback() ? "yes: there is no better one" : "yes";
    }
}
