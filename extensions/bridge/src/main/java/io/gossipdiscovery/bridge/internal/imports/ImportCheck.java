package io.gossipdiscovery.bridge.internal.imports;

import io.gossipdiscovery.bridge.internal.link.Group;
import io.gossipdiscovery.bridge.internal.link.Groups;
import io.gossipdiscovery.bridge.internal.link.SharedMetadata;
import io.gossipdiscovery.bridge.sites.LinkConfig;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.model.Instance;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Makes imports of what another site has sent, which may be a lie. Not thread-safe. */
final class ImportCheck {
    private final LinkConfig link;
    private final boolean isOnLoopback;
    private final List<String> wanted;
    private Map<Group, Checked> checked = new IdentityHashMap<>();

    /**
     * The result.
     *
     * @param services the imports of each wanted service, in the order of the settings
     * @param problems why instances are left out, in English for people
     */
    record Result(Map<String, List<Instance>> services, List<String> problems) {}

    private record Import(
            String service, Instance instance, List<String> addresses, boolean isRelative) {}

    private record Checked(List<Import> imports, boolean hasInvalid) {}

    ImportCheck(LinkConfig link, boolean isOnLoopback) {
        this.link = link;
        this.isOnLoopback = isOnLoopback;
        wanted = wanted(link);
    }

    /** Returns the services that a link imports, the most important first. */
    static List<String> wanted(LinkConfig link) {
        return Stream.concat(link.imports().stream(), link.failOver().stream()).distinct().toList();
    }

    /** Checks all groups, of which only the changed ones are read again. */
    Result check(Groups groups, Set<String> localAddresses) {
        Map<Group, Checked> earlier = checked;
        checked = new IdentityHashMap<>();
        Map<String, Map<String, Instance>> byId = new LinkedHashMap<>();
        wanted.forEach(it -> byId.put(it, new TreeMap<>()));
        Set<String> relative = new TreeSet<>();
        Set<String> taken = new TreeSet<>();
        for (Group group : groups.all()) {
            Checked known = earlier.get(group);
            known = known == null ? read(group) : known;
            checked.put(group, known);
            for (Import it : known.imports) {
                if (it.isRelative && !isOnLoopback) {
                    relative.add(it.service);
                } else if (it.addresses.stream().anyMatch(localAddresses::contains)) {
                    taken.add(it.service);
                } else {
                    byId.computeIfAbsent(it.service, any -> new TreeMap<>())
                            .put(it.instance.id(), it.instance);
                }
            }
        }
        Map<String, List<Instance>> services = new LinkedHashMap<>();
        byId.forEach((name, instances) -> services.put(name, List.copyOf(instances.values())));
        return new Result(services, problems(relative, taken));
    }

    private List<String> problems(Set<String> relative, Set<String> taken) {
        List<String> problems = new ArrayList<>();
        if (!taken.isEmpty()) {
            problems.add(
                    "%s has addresses that this site uses too (set address there): %s"
                            .formatted(link.site(), String.join(", ", taken)));
        }
        if (!relative.isEmpty()) {
            problems.add(
                    "%s has loopback or link-local addresses, which are left out: %s"
                            .formatted(link.site(), String.join(", ", relative)));
        }
        if (checked.values().stream().anyMatch(Checked::hasInvalid)) {
            problems.add(link.site() + " sends instances that are not valid or not wanted");
        }
        return problems;
    }

    private Checked read(Group group) {
        Group.Content content = group.content();
        List<Import> imports = new ArrayList<>();
        for (Instance sent : content.instances()) {
            String service = sent.key().service();
            if (wanted.contains(service) && sent.port() != 0) {
                try {
                    Instance it = rename(service, sent);
                    boolean isRelative = LocalAddresses.isRelative(it.host());
                    imports.add(new Import(service, it, LocalAddresses.of(it), isRelative));
                } catch (IllegalArgumentException e) {
                    // Its metadata has no room for the mark. It counts as invalid.
                }
            }
        }
        return new Checked(
                imports, content.invalid() > 0 || imports.size() < content.instances().size());
    }

    private Instance rename(String service, Instance sent) {
        Map<String, String> metadata = SharedMetadata.of(sent.metadata());
        String behind = sent.metadata().getOrDefault(Site.INSTANCES, "");
        if (behind.matches("[1-9][0-9]{0,5}")) {
            metadata.put(Site.INSTANCES, behind);
        }
        if (link.failOver().contains(service)) {
            metadata.put(Site.FAIL_OVER, link.imports().contains(service) ? "true" : Site.UNLISTED);
        }
        return sent.withService(Site.nameIn(sent.service(), link.site())).withMetadata(metadata);
    }
}
