package io.gossipdiscovery.cli.internal.command;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.cli.internal.ClusterClient;
import io.gossipdiscovery.cli.internal.ClusterView;
import io.gossipdiscovery.cli.internal.Table;
import io.gossipdiscovery.model.ProblemKind;
import io.gossipdiscovery.model.SiteLink;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "sites",
        description = {
            "Experimental: lists the other sites, and the services whose calls go there.",
            "The answer is yes if there are links, and all of them work without a problem."
        })
final class SitesCommand extends ClusterCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "SITE",
            description = "Check only this one, and name its imported services")
    private String name = "";

    @Override
    Answer ask(ClusterClient cluster) throws ClusterClient.NoAnswerException {
        ClusterView view = cluster.view();
        Catalog catalog = view.catalog();
        if (catalog.sites().isEmpty()) {
            return new Answer(false, List.of(), List.of(withoutLinks(view)));
        }
        if (name.isEmpty()) {
            return list(view, catalog.sites());
        }
        List<Site> named =
                catalog.sites().stream().filter(it -> it.name().equals(name)).toList();
        if (named.isEmpty()) {
            List<String> known = catalog.sites().stream().map(Site::name).toList();
            return Answer.unknown("No other site is called " + name + ".", name, known);
        }
        Answer answer = list(view, named);
        List<String> text = new ArrayList<>(answer.text());
        named.get(0).services().forEach(it -> text.add("Imported: " + it));
        return new Answer(answer.isYes(), answer.data(), text);
    }

    private static String withoutLinks(ClusterView view) {
        List<String> ended = view.members().stream()
                .filter(member -> !member.links().isEmpty())
                .map(member -> member.id().address().toString())
                .toList();
        return "No node of this cluster has a link to another site."
                + (ended.isEmpty() ? "" : " Link nodes that have ended: " + Answer.names(ended));
    }

    static Answer list(ClusterView view, List<Site> sites) {
        Catalog catalog = view.catalog();
        Table table = new Table("site", "state", "since", "round trip", "links", "imports");
        List<String> notes = new ArrayList<>();
        List<Map<String, Object>> data = new ArrayList<>();
        for (Site site : sites) {
            String since = site.since()
                    .map(it -> it.truncatedTo(ChronoUnit.SECONDS).toString())
                    .orElse("");
            long instances = site.services().stream()
                    .flatMap(service -> catalog.all(service).stream())
                    .mapToLong(CatalogEntry::instanceCount)
                    .sum();
            table.add(
                    site.name(),
                    ClusterView.text(site.state()),
                    since,
                    site.roundTrip().map(it -> it.toMillis() + " ms").orElse(""),
                    site.workingLinks() + " of " + site.links().size() + " work",
                    count(site.services().size(), "service") + ", " + count(instances, "instance"));

            drainText(catalog, site.name()).ifPresent(notes::add);
            if (site.workingLinks() == 1) {
                notes.add(site.name() + ": only one link node works. Run two.");
            }
            Map<String, Object> row = new LinkedHashMap<>();
            row.put("site", site.name());
            row.put("home", catalog.home().orElseThrow());
            row.put("state", ClusterView.text(site.state()));
            row.put("weight", catalog.weightOf(site.name()));
            row.put("homeWeight", catalog.weightOf(catalog.home().orElseThrow()));
            row.put("since", since);
            site.roundTrip().ifPresent(it -> row.put("roundTripMillis", it.toMillis()));
            row.put("links", site.links().stream().map(SitesCommand::address).toList());
            row.put("workingLinks", site.workingLinks());
            row.put("services", site.services());
            row.put("instances", instances);
            row.put("shares", shares(catalog, site));
            row.put("problems", site.problems());
            data.add(row);
        }
        List<String> text = new ArrayList<>();
        text.add("This site is " + catalog.home().orElseThrow() + ".");
        catalog.home().flatMap(it -> drainText(catalog, it)).ifPresent(text::add);
        text.addAll(table.text());
        text.addAll(notes);
        catalog.services().forEach(it -> ClusterView.failoverText(catalog, it).ifPresent(text::add));
        List<String> names = sites.stream().map(Site::name).toList();
        return new Answer(true, data, text)
                .with(view.problems(ProblemKind.SITE_IMPAIRED::equals).stream()
                        .filter(it -> names.contains(it.subject()))
                        .toList());
    }

    /**
     * Maps each service that fails over to the given site to the fraction of its calls that go
     * there.
     */
    private static Map<String, Double> shares(Catalog catalog, Site site) {
        Map<String, Double> shares = new LinkedHashMap<>();
        for (String imported : site.services()) {
            String service = catalog.all(imported).get(0).instance().service();
            catalog.select(service)
                    .failover()
                    .map(it -> it.shares().get(site.name()))
                    .ifPresent(share -> shares.put(service, share));
        }
        return shares;
    }

    private static Optional<String> drainText(Catalog catalog, String site) {
        int weight = catalog.weightOf(site);
        String effect = weight == 0 ? "is only a last resort" : "takes " + weight + " % of its usual failover calls";
        return weight == SiteLink.FULL_WEIGHT
                ? Optional.empty()
                : Optional.of(site + " is drained, and " + effect + ".");
    }

    private static String address(Site.Link link) {
        return link.node().address().toString();
    }

    private static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
