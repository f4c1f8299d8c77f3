package io.gossipdiscovery.spring.node;

import static io.gossipdiscovery.spring.settings.GossipDiscoveryProperties.PREFIX;

import io.gossipdiscovery.config.DisseminationConfig;
import io.gossipdiscovery.config.ProbeConfig;
import io.gossipdiscovery.config.SuspicionConfig;
import io.gossipdiscovery.config.SyncConfig;
import io.gossipdiscovery.spring.settings.GossipDiscoveryProperties;
import io.gossipdiscovery.spring.settings.InvalidGossipPropertyException;

import org.jspecify.annotations.Nullable;

/** Overrides the preset's timings with explicitly configured properties. */
final class TimingMapping {
    private TimingMapping() {}

    static ProbeConfig probe(GossipDiscoveryProperties.Probe set, ProbeConfig preset) {
        return InvalidGossipPropertyException.checked(
                PREFIX + ".probe",
                () ->
                        new ProbeConfig(
                                or(set.interval(), preset.interval()),
                                or(set.timeout(), preset.timeout()),
                                or(set.attempts(), preset.attempts()),
                                or(set.helpers(), preset.helpers()),
                                or(set.healthCeiling(), preset.healthCeiling()),
                                or(set.lifelines(), preset.lifelines())));
    }

    static SuspicionConfig suspicion(
            GossipDiscoveryProperties.Suspicion set, SuspicionConfig preset) {
        return InvalidGossipPropertyException.checked(
                PREFIX + ".suspicion",
                () ->
                        new SuspicionConfig(
                                or(set.minimum(), preset.minimum()),
                                or(set.maximumFactor(), preset.maximumFactor()),
                                or(set.confirmations(), preset.confirmations()),
                                or(set.frozenTimeout(), preset.frozenTimeout()),
                                or(set.isolationTimeout(), preset.isolationTimeout()),
                                or(set.flapLimit(), preset.flapLimit())));
    }

    static DisseminationConfig dissemination(
            GossipDiscoveryProperties.Dissemination set, DisseminationConfig preset) {
        return InvalidGossipPropertyException.checked(
                PREFIX + ".dissemination",
                () ->
                        new DisseminationConfig(
                                or(set.fanOut(), preset.fanOut()),
                                or(set.eagerDelay(), preset.eagerDelay()),
                                or(set.interval(), preset.interval()),
                                or(set.extraCopies(), preset.extraCopies()),
                                or(set.packetBytes(), preset.packetBytes()),
                                or(set.mode(), preset.mode()),
                                or(set.bytesPerSecond(), preset.bytesPerSecond())));
    }

    static SyncConfig sync(GossipDiscoveryProperties.Sync set, SyncConfig preset) {
        return InvalidGossipPropertyException.checked(
                PREFIX + ".sync",
                () ->
                        new SyncConfig(
                                or(set.quiet(), preset.quiet()),
                                or(set.interval(), preset.interval()),
                                or(set.joinInterval(), preset.joinInterval()),
                                or(set.rejoinInterval(), preset.rejoinInterval()),
                                or(set.forgetAfter(), preset.forgetAfter())));
    }

    private static <T> T or(@Nullable T set, T preset) {
        return set != null ? set : preset;
    }
}
