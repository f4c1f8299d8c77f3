package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.internal.catalog.CatalogKeeper;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.report.SettingsComparison;
import io.gossipdiscovery.internal.report.history.HistoryFormatter;
import io.gossipdiscovery.internal.report.history.SettingsReportFormat;
import io.gossipdiscovery.internal.transport.Counters;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Utility methods for processing data that was fetched from remote nodes, for example to build a
 * catalog from a member list. They are meant for tools that run no node of their own, such as the
 * command line. All methods are thread-safe and do no I/O.
 */
public final class NodeReports {
    /** A catalog without services. */
    public static final Catalog EMPTY_CATALOG = CatalogSnapshot.empty();

    private NodeReports() {}

    /** Returns the catalog that a node with these members would have. */
    public static Catalog catalogOf(List<Member> members) {
        return CatalogKeeper.catalogOf(members);
    }

    /**
     * Finds the settings that differ between members.
     *
     * @param answers the lines in which each member states its settings, by its address
     * @param missing the live members that did not answer
     */
    public static SettingsComparison compareSettings(
            Map<String, List<String>> answers, List<String> missing) {
        return SettingsReportFormat.compare(answers, missing);
    }

    /**
     * Returns the line that appears in a node's diagnostic report if another node could not connect
     * to the given instance.
     */
    public static String unreachableLine(Instance instance) {
        return SettingsReportFormat.unreachable(instance);
    }

    /** Returns whether a line of a member's history records that the member was restarted. */
    public static boolean isRestart(String historyLine) {
        return historyLine.endsWith(HistoryFormatter.RESTARTED);
    }

    /**
     * Returns the names of all {@linkplain io.gossipdiscovery.diagnostics.Diagnostics#counters
     * counters} of a node.
     */
    public static Set<String> counterNames() {
        return new Counters().snapshot().keySet();
    }
}
