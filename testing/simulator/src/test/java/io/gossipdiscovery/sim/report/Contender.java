package io.gossipdiscovery.sim.report;

import static io.gossipdiscovery.internal.config.Setting.HEALTH_CEILING;
import static io.gossipdiscovery.internal.config.Setting.SUSPICION_MAXIMUM_FACTOR;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.SimSetup;
import io.gossipdiscovery.sim.memberlist.MemberlistModel;
import io.gossipdiscovery.sim.memberlist.Settings;

/** A protocol that takes part in the comparison. */
enum Contender {
    OURS("ours"),

    /** Our protocol without local health and with fixed suspicion timeouts, similar to SWIM. */
    SWIM("SWIM-like"),

    MEMBERLIST("memberlist model");

    private static final NodeConfig LAN = NodeConfig.lan();

    private final String title;

    Contender(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    /** Describes a cluster. The nodes of the memberlist model know each other from the start. */
    SimSetup cluster(int nodes, long seed) {
        return setup(nodes, seed, true);
    }

    /** Describes a cluster whose nodes must find each other through their seeds. */
    SimSetup joiningCluster(int nodes, long seed) {
        return setup(nodes, seed, false);
    }

    private SimSetup setup(int nodes, long seed, boolean knowsAll) {
        SimSetup setup =
                SimCluster.of(nodes)
                        .seed(seed)
                        .scenario("report, " + title)
                        .config(this == SWIM ? swimConfig() : LAN)
                        .seeds(0, 1, 2);
        return this == MEMBERLIST
                ? setup.protocol(new MemberlistModel(Settings.lan(), knowsAll))
                : setup;
    }

    private static NodeConfig swimConfig() {
        return LAN.with(HEALTH_CEILING, 1).with(SUSPICION_MAXIMUM_FACTOR, 1);
    }
}
