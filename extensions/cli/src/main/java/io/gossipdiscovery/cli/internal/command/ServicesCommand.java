package io.gossipdiscovery.cli.internal.command;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.cli.internal.ClusterCalls;
import io.gossipdiscovery.cli.internal.ClusterClient;
import io.gossipdiscovery.cli.internal.ClusterView;
import io.gossipdiscovery.cli.internal.RecentlyTerminatedInstances;
import io.gossipdiscovery.cli.internal.Table;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.catalog.ClientView;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.internal.report.TerminatedInstance;
import io.gossipdiscovery.internal.report.TerminatedInstance.Cause;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.ProblemKind;
import io.gossipdiscovery.model.ServiceLane;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;

@Command(
        name = "services",
        description = {
            "Lists services and their instances, and says why an instance gets no calls.",
            "The answer is no if a service that existed in the last hour is down,",
            "if calls to one fail, or if a bridge is full or keeps instances that may have ended.",
            "With a name, the answer is yes if callers can use at least one instance,",
            "and no calls to it or from it fail.",
            "Failover to another site does not count. Lanes are listed, but never change the answer."
        })
final class ServicesCommand extends ClusterCommand {
    /** Maximum number of recently stopped instances that are listed for a service. */
    private static final int MAX_TERMINATED = 5;

    /**
     * The kinds of cluster problem that are printed with the list of services, because they mean
     * that the list may be incomplete or out of date.
     */
    private static final Set<ProblemKind> PROBLEMS =
            Set.of(
                    ProblemKind.LAST_RESORT,
                    ProblemKind.BRIDGE_SELF_PRESERVATION,
                    ProblemKind.BRIDGE_FULL);

    @Parameters(arity = "0..1", paramLabel = "SERVICE", description = "List only this one")
    private String service = "";

    @Override
    Answer ask(ClusterClient cluster) throws ClusterClient.NoAnswerException, InterruptedException {
        ClusterView view = cluster.view();
        RecentlyTerminatedInstances recentlyTerminated =
                RecentlyTerminatedInstances.of(cluster, view);
        Catalog catalog = view.catalog();
        SortedSet<String> known = recentlyTerminated.services(view);
        if (service.isEmpty()) {
            return listAll(catalog, recentlyTerminated, known)
                    .with(view.problems(PROBLEMS::contains))
                    .with(ClusterCalls.of(cluster, view));
        }
        if (!known.contains(service)
                && catalog.all(service).isEmpty()
                && catalog.lanes().keySet().stream()
                        .allMatch(it -> catalog.inLane(service, it).isEmpty())) {
            return Answer.unknown("No service is called " + service + ".", service, known);
        }
        String name = known.contains(service) ? known.tailSet(service).first() : service;
        Answer list = list(catalog, recentlyTerminated, List.of(name), true);
        boolean isCalled = ClusterView.isCalledHere(catalog.select(service));
        return new Answer(isCalled, list.data(), list.text())
                .with(ClusterCalls.of(cluster, view).around(name));
    }

    /**
     * Lists the services that run, or recently ran, in the local site. Instances of other sites are
     * omitted.
     */
    static Answer listAll(
            Catalog catalog,
            RecentlyTerminatedInstances recentlyTerminated,
            Collection<String> services) {
        List<String> own = new ArrayList<>();
        for (String service : services) {
            if (catalog.all(service).stream().anyMatch(it -> it.site().isEmpty())
                    || !recentlyTerminated.ofService(service).isEmpty()
                    || catalog.all(service).isEmpty() && catalog.remote(service).isEmpty()) {
                own.add(service);
            }
        }
        Answer list = list(catalog, recentlyTerminated, own, false);
        List<String> text = new ArrayList<>(list.text());
        if (!catalog.sites().isEmpty()) {
            text.add("Instances of other sites are not listed. See: sites");
        }
        return new Answer(list.isYes(), list.data(), text);
    }

    /**
     * Lists the instances of the given services. The command succeeds if none of the services is
     * down.
     *
     * @param isNamed whether the user has asked for these services only
     */
    private static Answer list(
            Catalog catalog,
            RecentlyTerminatedInstances recentlyTerminated,
            Collection<String> services,
            boolean isNamed) {
        Table table = table(catalog, recentlyTerminated, services, isNamed);
        catalog.lanes()
                .forEach(
                        (lane, inLane) ->
                                inLane.forEach(
                                        (service, entries) -> {
                                            if (!isNamed
                                                    || services.stream()
                                                            .anyMatch(service::equalsIgnoreCase)) {
                                                addLane(
                                                        table,
                                                        new ServiceLane(service, lane),
                                                        entries);
                                            }
                                        }));
        List<String> down =
                services.stream().filter(it -> ClusterView.isDown(catalog, it)).toList();
        List<String> text = new ArrayList<>(table.text());
        down.forEach(service -> text.add(ClusterView.downText(catalog, service)));
        services.forEach(
                service -> ClusterView.failoverText(catalog, service).ifPresent(text::add));
        return new Answer(down.isEmpty(), table.data(), text);
    }

    /**
     * Builds a table with a row for each instance. It adds the instances that have crashed and were
     * not restarted, as the cluster page does. For a service that is down, it also adds those that
     * were stopped.
     *
     * @param withRemote whether to add the instances of other sites to which a service can fail
     *     over
     */
    static Table table(
            Catalog catalog,
            RecentlyTerminatedInstances recentlyTerminated,
            Collection<String> services,
            boolean withRemote) {
        Table table =
                new Table("service", "instance", "address", "status", "version", "node", "called");
        for (String service : services) {
            Selection selection = catalog.select(service);
            List<CatalogEntry> entries = new ArrayList<>(catalog.all(service));
            entries.addAll(withRemote ? catalog.remote(service) : List.of());
            for (CatalogEntry it : entries) {
                add(
                        table,
                        service,
                        it.instance(),
                        where(it),
                        ClusterView.status(it),
                        called(selection, it));
            }
            boolean isDown = ClusterView.isDown(catalog, service);
            recentlyTerminated.ofService(service).stream()
                    .filter(it -> isDown || hasCrashed(it, entries))
                    .limit(MAX_TERMINATED)
                    .filter(
                            it ->
                                    entries.stream()
                                            .noneMatch(
                                                    kept ->
                                                            kept.instance()
                                                                    .key()
                                                                    .equals(it.instance().key())))
                    .forEach(
                            it ->
                                    add(
                                            table,
                                            service,
                                            it.instance(),
                                            it.node().address().toString(),
                                            RecentlyTerminatedInstances.status(it),
                                            "no: it " + RecentlyTerminatedInstances.how(it)));
        }
        return table;
    }

    private static void addLane(Table table, ServiceLane name, List<CatalogEntry> entries) {
        Selection selection = Router.create().selectInLane(entries);
        for (CatalogEntry it : entries) {
            Instance instance = it.instance();
            table.add(
                    name.toString(),
                    instance.id(),
                    ClusterView.address(instance),
                    ClusterView.status(it),
                    instance.version(),
                    where(it),
                    selection.entries().contains(it)
                            ? "only by marked requests"
                            : called(selection, it));
        }
    }

    /** An instance counts as restarted if another one has its address or that of its node. */
    private static boolean hasCrashed(TerminatedInstance gone, List<CatalogEntry> present) {
        return (gone.cause() == Cause.DIED || gone.cause() == Cause.REPLACED)
                && present.stream()
                        .noneMatch(
                                it ->
                                        it.node().address().equals(gone.node().address())
                                                || Target.of(it.instance())
                                                        .equals(Target.of(gone.instance())));
    }

    private static String where(CatalogEntry entry) {
        String behind =
                entry.instanceCount() > 1 ? ", ingress of at least " + entry.instanceCount() : "";
        return entry.site()
                .map(site -> "site " + site + behind)
                .orElse((entry.isExternal() ? "registered by " : "") + entry.node().address());
    }

    private static void add(
            Table table,
            String service,
            Instance instance,
            String where,
            String status,
            String called) {
        ClientView view = ClientView.of(service, instance);
        table.add(
                view.service(),
                view.id(),
                ClusterView.address(instance),
                status,
                instance.version(),
                where,
                called);
    }

    static String called(Selection selection, CatalogEntry entry) {
        InstanceState reason =
                selection.leftOut().getOrDefault(entry, selection.remoteLeftOut().get(entry));
        if (reason != null) {
            return "no: " + reason.text();
        }
        if (entry.state().mayHaveStopped()) {
            return "yes, but " + entry.state().text();
        }
        return selection.isLastResort() ? "yes: there is no better one" : "yes";
    }
}
