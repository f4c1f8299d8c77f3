package io.gossipdiscovery.sites.internal.imports;

import io.gossipdiscovery.internal.catalog.records.InstanceHostValidator;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.SiteLink;
import io.gossipdiscovery.sites.internal.link.InstanceBatch;
import io.gossipdiscovery.sites.internal.link.InstanceBatches;
import io.gossipdiscovery.sites.internal.link.SharedMetadata;
import io.gossipdiscovery.sites.internal.link.SiteSettings.LinkSettings;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Validates the untrusted instances that another site has sent, and converts them for the local
 * catalog. Not thread-safe.
 */
final class ImportValidator {
    private final LinkSettings link;
    private final Address node;
    private final List<String> wanted;
    private Map<InstanceBatch, Checked> checked = new IdentityHashMap<>();

    /**
     * The outcome of a validation.
     *
     * @param services the valid instances by service name, in the configured order of the services
     * @param problems human-readable reasons why other instances were rejected
     */
    record Result(Map<String, List<Instance>> services, List<String> problems) {}

    private record Import(String service, Instance instance, List<String> addresses, boolean isForbidden) {}

    private record Checked(List<Import> imports, boolean hasInvalid) {}

    /**
     * Creates a validator for the link to one site.
     *
     * @param node the address of the local node
     */
    ImportValidator(LinkSettings link, Address node) {
        this.link = link;
        this.node = node;
        wanted = link.wanted();
    }

    /**
     * Validates all received instances. Only the groups that have changed since the last call are
     * decoded again.
     */
    Result check(InstanceBatches groups, Set<String> localAddresses) {
        Map<InstanceBatch, Checked> earlier = checked;
        checked = new IdentityHashMap<>();
        Map<String, Map<String, Instance>> byId = new LinkedHashMap<>();
        wanted.forEach(it -> byId.put(it, new TreeMap<>()));
        Set<String> forbidden = new TreeSet<>();
        Set<String> taken = new TreeSet<>();
        for (InstanceBatch group : groups.all()) {
            Checked known = earlier.get(group);
            known = known == null ? read(group) : known;
            checked.put(group, known);
            for (Import it : known.imports) {
                if (it.isForbidden) {
                    forbidden.add(it.service);
                } else if (it.addresses.stream().anyMatch(localAddresses::contains)) {
                    taken.add(it.service);
                } else {
                    byId.computeIfAbsent(it.service, any -> new TreeMap<>()).put(it.instance.id(), it.instance);
                }
            }
        }
        Map<String, List<Instance>> services = new LinkedHashMap<>();
        byId.forEach((name, instances) -> services.put(name, List.copyOf(instances.values())));
        return new Result(services, problems(forbidden, taken));
    }

    private List<String> problems(Set<String> forbidden, Set<String> taken) {
        List<String> problems = new ArrayList<>();
        if (!taken.isEmpty()) {
            problems.add("%s has addresses that this site uses too (set --site-address there): %s"
                    .formatted(link.site(), String.join(", ", taken)));
        }
        if (!forbidden.isEmpty()) {
            problems.add("%s has loopback, link-local or multicast addresses, which are left out: %s"
                    .formatted(link.site(), String.join(", ", forbidden)));
        }
        if (checked.values().stream().anyMatch(Checked::hasInvalid)) {
            problems.add(link.site() + " sends instances that are not valid or not wanted");
        }
        return problems;
    }

    private Checked read(InstanceBatch group) {
        InstanceBatch.Content content = group.content();
        List<Import> imports = new ArrayList<>();
        for (Instance sent : content.instances()) {
            String service = sent.key().service();
            if (wanted.contains(service) && sent.port() != 0) {
                Instance it = asImport(service, sent);
                boolean isForbidden = InstanceHostValidator.at(node).problem(it).isPresent();
                imports.add(new Import(service, it, LocalAddresses.of(it), isForbidden));
            }
        }
        return new Checked(
                imports,
                content.invalid() > 0 || imports.size() < content.instances().size());
    }

    /**
     * Marks a received instance as belonging to the remote site. The site name, and whether the
     * instance is used for failover, come from the local settings, regardless of what the other
     * site has sent.
     */
    private Instance asImport(String service, Instance sent) {
        Instance.Remote remote = new Instance.Remote(
                link.site(),
                link.imports().contains(service),
                link.failover().contains(service),
                sent.remote().map(Instance.Remote::instancesBehind).orElse(0),
                sent.remote().map(Instance.Remote::weight).orElse(SiteLink.FULL_WEIGHT));
        return sent.withRemote(remote)
                .withStatus(sent.status() == InstanceStatus.UP ? InstanceStatus.UP : InstanceStatus.DRAINING)
                .withMetadata(SharedMetadata.of(sent.metadata()));
    }
}
