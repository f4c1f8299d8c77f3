package io.gossipdiscovery.routing;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.model.Instance;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The calls to a service that go to other sites. Immutable.
 *
 * <p>Fail-over, spill-over and the way back are one rule, without timers. If this site has no
 * instance to call, all instances of the first other site that has some get the calls. If it has
 * fewer than the service {@linkplain Site#MIN_INSTANCES needs}, one instance of another site stands
 * in for each missing one. So with one of six back, that one gets a sixth of the calls.
 *
 * @param here number of instances of this site that get calls
 * @param needed number of instances that the service needs here; 1 if no instance here says so
 * @param shares the part of all calls that each other site gets, above 0 and up to 1, in the order
 *     of fail-over. Not empty
 */
public record FailOver(int here, int needed, Map<String, Double> shares) {
    /** Maximum number of instances that a service can need. A higher number counts as this one. */
    private static final int MAX_NEEDED = 1000;

    /** Copies the shares. */
    public FailOver {
        shares = Collections.unmodifiableMap(new LinkedHashMap<>(shares));
    }

    /** Returns the state in English for people, such as "2 of 6 here, 67 % of calls go to us". */
    public String text() {
        if (here == 0) {
            return "none here, all calls go to " + String.join(" and ", shares.keySet());
        }
        return shares.entrySet().stream()
                .map(
                        it ->
                                Math.max(1, Math.round(100 * it.getValue()))
                                        + " % of calls go to "
                                        + it.getKey())
                .collect(Collectors.joining(", ", here + " of " + needed + " here, ", ""));
    }

    /** Returns the number of instances that a service needs, from the word of its local ones. */
    static int needed(List<CatalogEntry> local) {
        return local.stream().mapToInt(FailOver::minInstances).max().orElse(1);
    }

    /**
     * Returns the entries that get calls. Each gets an equal part.
     *
     * @param equals entries that are equally good: the local ones, then those of each site in order
     */
    static List<CatalogEntry> select(List<CatalogEntry> equals, int needed) {
        List<CatalogEntry> called = new ArrayList<>();
        for (CatalogEntry entry : equals) {
            if (entry.site().equals(equals.get(0).site())) {
                called.add(entry);
            } else if (equals.get(0).site().isEmpty()) {
                int places = Math.min(entry.instanceCount(), needed - called.size());
                for (int place = 1; place <= places; place++) {
                    called.add(place == 1 ? entry : copy(entry, place));
                }
            }
        }
        return called;
    }

    /** An ingress stands in for several instances, so a list has it several times. */
    private static CatalogEntry copy(CatalogEntry ingress, int place) {
        Instance instance = ingress.instance().withId("ingress-" + place);
        return new CatalogEntry(ingress.node(), ingress.status(), false, instance, ingress.hold());
    }

    /** Returns empty if all entries are local. */
    static Optional<FailOver> of(List<CatalogEntry> called, int needed) {
        Map<String, Double> shares = new LinkedHashMap<>();
        called.forEach(it -> it.site().ifPresent(site -> shares.merge(site, 1.0, Double::sum)));
        shares.replaceAll((site, count) -> count / called.size());
        int here = (int) called.stream().filter(it -> it.site().isEmpty()).count();
        return shares.isEmpty()
                ? Optional.empty()
                : Optional.of(new FailOver(here, needed, shares));
    }

    /**
     * Returns how many instances an entry says that its service needs, or 1 if it is missing or
     * invalid.
     */
    private static int minInstances(CatalogEntry entry) {
        String text = entry.instance().metadata().get(Site.MIN_INSTANCES);
        return text != null && text.matches("[1-9][0-9]{0,8}")
                ? Math.min(MAX_NEEDED, Integer.parseInt(text))
                : 1;
    }
}
