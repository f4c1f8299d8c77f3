package io.gossipdiscovery.sites.internal.imports;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.ServiceName;
import io.gossipdiscovery.sites.internal.link.ClusterNode;
import io.gossipdiscovery.sites.internal.link.InstanceBatches;
import io.gossipdiscovery.sites.internal.link.LinkContext;
import io.gossipdiscovery.sites.internal.link.LinkCounters.Count;
import io.gossipdiscovery.sites.internal.link.PollResponse;
import io.gossipdiscovery.sites.internal.link.SiteSettings.LinkSettings;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Registers the instances received from one remote site with the local cluster, and keeps them up
 * to date. Used on the event loop.
 */
final class SiteImports {
    private final LinkContext context;
    private final ClusterNode node;
    private final String site;
    private final List<String> wanted;
    private final List<String> failover;
    private final ImportValidator validator;
    private final ImportQuota quota;
    private final LocalAddresses localAddresses;
    private final ImportRepair repair;
    private final ImportReachabilityCheck reachability;

    /**
     * The remote site's instances that this node should register, by key. The catalog may differ
     * from this map, because another node with a link to that site may have registered different
     * versions of the same instances.
     */
    private Map<Instance.Key, Instance> imports = new LinkedHashMap<>();

    private List<String> problems = List.of();
    private List<String> withoutRoom = List.of();
    private List<String> withoutInstance = List.of();

    // The next four fields remember the inputs of the last update, so that the work can be skipped
    // if none of them has changed.
    private @Nullable InstanceBatches groups;
    private Set<String> addresses = Set.of();
    private @Nullable Catalog catalog;
    private List<Member> members = List.of();

    SiteImports(LinkContext context, LinkSettings link, ImportQuota quota, LocalAddresses localAddresses) {
        this.context = context;
        this.quota = quota;
        this.localAddresses = localAddresses;
        node = context.node();
        site = link.site();
        wanted = link.wanted();
        failover = link.failover();
        reachability = new ImportReachabilityCheck(
                context.network(), context.scheduler().nanoTime());
        validator = new ImportValidator(link, node.self().address());
        repair = new ImportRepair(site);
    }

    /**
     * Applies a poll response, and returns how many previously imported instances it has changed or
     * removed.
     *
     * @param isFirst whether the link has just connected or reconnected, in which case unchanged
     *     instances are registered too
     */
    int apply(PollResponse answer, InstanceBatches next, boolean isFirst, long nowNanos) {
        Set<String> local = localAddresses.all();
        boolean isChanged = isFirst || next != groups || local != addresses;
        int changes = 0;
        if (isChanged || !withoutRoom.isEmpty()) {
            changes = update(validator.check(next, local), isFirst);
            groups = next;
            addresses = local;
            reachability.update(imports.values(), nowNanos);
        }
        if (isChanged || repair.hasDifferences() || catalog != node.catalog() || members != node.members()) {
            repair(answer.isNew(), nowNanos);
        }
        return changes;
    }

    private int update(ImportValidator.Result checked, boolean isFirst) {
        Map<Instance.Key, Instance> before = imports;
        ImportQuota.Share share = quota.divide(
                site,
                checked.services(),
                before.keySet(),
                node.externalInstances().all());
        imports = share.imports();
        problems = checked.problems();
        withoutInstance = failover.stream()
                .filter(it -> checked.services().getOrDefault(it, List.of()).isEmpty())
                .toList();
        withoutRoom = new ArrayList<>(share.leftOut());
        Set<Instance.Key> sent = new HashSet<>();
        checked.services().values().forEach(all -> all.forEach(it -> sent.add(it.key())));
        int changes = 0;
        for (Instance old : before.values()) {
            changes += old.equals(imports.get(old.key())) ? 0 : 1;
        }
        List<Instance.Key> gone =
                before.keySet().stream().filter(it -> !imports.containsKey(it)).toList();
        List<Instance> changedImports = imports.values().stream()
                .filter(it -> isFirst || !it.equals(before.get(it.key())))
                .toList();
        // Register new instances before removing old ones, so that a service is never briefly
        // empty.
        List<Instance> rest =
                changedImports.stream().filter(it -> !register(it)).toList();
        for (Instance.Key key : gone) {
            repair.changed(key);
            if (sent.contains(key)) {
                // The remote site still has the instance, but it exceeds this node's quota. Release
                // it without removing it cluster-wide, because another link node may
                // have room for it.
                node.externalInstances().release(key);
            } else {
                node.externalInstances().deregister(key);
            }
        }
        rest.forEach(this::registerOrLeaveOut);
        return changes;
    }

    private void repair(boolean mayLackInstances, long nowNanos) {
        catalog = node.catalog();
        members = node.members();
        var view = new ImportRepair.View(
                catalog, members, key -> node.externalInstances().get(key).isPresent());
        for (Instance.Key key : repair.due(imports, view, nowNanos)) {
            Instance instance = imports.get(key);
            if (instance != null) {
                registerOrLeaveOut(instance);
                context.counters().add(Count.IMPORTS_REPAIRED);
            } else if (!mayLackInstances) {
                repair.changed(key);
                node.externalInstances().deregister(key);
                context.counters().add(Count.IMPORTS_REPAIRED);
            }
        }
    }

    /**
     * Registers an imported instance with the cluster. Returns false if the node has no capacity
     * for it.
     */
    private boolean register(Instance instance) {
        try {
            node.externalInstances().register(instance, ExternalState.ELSEWHERE);
            repair.changed(instance.key());
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /**
     * Registers an imported instance, or skips it if the node has no room for it. The agent's own
     * services count towards the same limit, and may have used it up since the import quota was
     * calculated. The quota is recalculated with the other site's next response.
     */
    private void registerOrLeaveOut(Instance instance) {
        if (!register(instance)) {
            node.externalInstances().release(instance.key());
            imports.remove(instance.key());
            withoutRoom.add(instance.key().service());
        }
    }

    /**
     * Probes whether the imported instances accept connections. Call it periodically while the link
     * is connected.
     */
    void checkReachability(long nowNanos) {
        reachability.tick(nowNanos);
    }

    /**
     * Describes the problems with individual imported services, or returns an empty string if there
     * are none.
     */
    String problem(PollResponse answer) {
        List<String> all = new ArrayList<>();
        add(all, site + " does not export ", answer.notExported());
        add(all, site + " has more instances than a link carries: ", answer.tooLarge());
        add(all, "the link node has no room for ", withoutRoom);
        add(all, "the link nodes differ in import or failover: ", withOtherSettings());
        all.addAll(problems);
        // Report missing instances only if there is no other problem, because that problem is
        // probably their cause.
        if (all.isEmpty()) {
            add(all, site + " has no instance of ", withoutInstance);
        }
        add(all, "the link node cannot connect to these services in " + site + ": ", reachability.unreachable());
        return String.join("; ", all);
    }

    /**
     * Returns the services for which this node's import settings have no effect. This happens if
     * another node imports the same service with different settings, and the catalog uses that
     * node's instances.
     */
    private List<String> withOtherSettings() {
        return wanted.stream()
                .filter(it -> node.catalog().all(ServiceName.inSite(it, site)).stream()
                        .limit(1)
                        .anyMatch(this::hasOtherSettings))
                .toList();
    }

    private boolean hasOtherSettings(CatalogEntry listed) {
        Instance own = imports.get(listed.instance().key());
        return own != null && listed.isRegistered() && !use(own).equals(use(listed.instance()));
    }

    private static Optional<List<Boolean>> use(Instance instance) {
        return instance.remote().map(it -> List.of(it.isListed(), it.isFailover()));
    }

    /**
     * Adds a message that consists of {@code words} followed by service names. Only services that
     * the local settings request are named, because the other site could send arbitrary text as a
     * name.
     */
    private void add(List<String> all, String words, List<String> services) {
        if (services.stream().anyMatch(wanted::contains)) {
            all.add(words
                    + String.join(
                            ", ", wanted.stream().filter(services::contains).toList()));
        }
    }
}
