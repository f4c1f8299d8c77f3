package io.gossipdiscovery.spring.internal.node;

import static io.gossipdiscovery.spring.internal.settings.GossipDiscoveryProperties.PREFIX;

import io.gossipdiscovery.config.DisseminationConfig;
import io.gossipdiscovery.config.GossipConfig;
import io.gossipdiscovery.config.ProbeConfig;
import io.gossipdiscovery.config.SuspicionConfig;
import io.gossipdiscovery.config.SyncConfig;
import io.gossipdiscovery.spring.internal.settings.GossipDiscoveryProperties;
import io.gossipdiscovery.spring.spi.InvalidGossipPropertyException;

import org.jspecify.annotations.Nullable;

/** Overrides the preset's timings with explicitly configured properties. */
final class TimingMapping {
    private TimingMapping() {}

    static GossipConfig probe(GossipDiscoveryProperties.Probe set, GossipConfig config) {
        ProbeConfig preset = config.probe();
        return InvalidGossipPropertyException.checked(
                PREFIX + ".probe",
                () ->
                        config.probe(
                                preset.withInterval(or(set.interval(), preset.interval()))
                                        .withTimeout(or(set.timeout(), preset.timeout()))
                                        .withAttempts(or(set.attempts(), preset.attempts()))
                                        .withHelpers(or(set.helpers(), preset.helpers()))
                                        .withHealthCeiling(
                                                or(set.healthCeiling(), preset.healthCeiling()))
                                        .withLifelines(or(set.lifelines(), preset.lifelines()))));
    }

    static GossipConfig suspicion(GossipDiscoveryProperties.Suspicion set, GossipConfig config) {
        SuspicionConfig preset = config.suspicion();
        return InvalidGossipPropertyException.checked(
                PREFIX + ".suspicion",
                () ->
                        config.suspicion(
                                preset.withMinimum(or(set.minimum(), preset.minimum()))
                                        .withMaximumFactor(
                                                or(set.maximumFactor(), preset.maximumFactor()))
                                        .withConfirmations(
                                                or(set.confirmations(), preset.confirmations()))
                                        .withFrozenTimeout(
                                                or(set.frozenTimeout(), preset.frozenTimeout()))
                                        .withIsolationTimeout(
                                                or(
                                                        set.isolationTimeout(),
                                                        preset.isolationTimeout()))
                                        .withFlapLimit(or(set.flapLimit(), preset.flapLimit()))));
    }

    static GossipConfig dissemination(
            GossipDiscoveryProperties.Dissemination set, GossipConfig config) {
        DisseminationConfig preset = config.dissemination();
        return InvalidGossipPropertyException.checked(
                PREFIX + ".dissemination",
                () ->
                        config.dissemination(
                                preset.withFanOut(or(set.fanOut(), preset.fanOut()))
                                        .withEagerDelay(or(set.eagerDelay(), preset.eagerDelay()))
                                        .withInterval(or(set.interval(), preset.interval()))
                                        .withExtraCopies(
                                                or(set.extraCopies(), preset.extraCopies()))
                                        .withPacketBytes(
                                                or(set.packetBytes(), preset.packetBytes()))
                                        .withMode(or(set.mode(), preset.mode()))
                                        .withBytesPerSecond(
                                                or(
                                                        set.bytesPerSecond(),
                                                        preset.bytesPerSecond()))));
    }

    static GossipConfig sync(GossipDiscoveryProperties.Sync set, GossipConfig config) {
        SyncConfig preset = config.sync();
        return InvalidGossipPropertyException.checked(
                PREFIX + ".sync",
                () ->
                        config.sync(
                                preset.withQuiet(or(set.quiet(), preset.quiet()))
                                        .withInterval(or(set.interval(), preset.interval()))
                                        .withJoinInterval(
                                                or(set.joinInterval(), preset.joinInterval()))
                                        .withRejoinInterval(
                                                or(set.rejoinInterval(), preset.rejoinInterval()))
                                        .withForgetAfter(
                                                or(set.forgetAfter(), preset.forgetAfter()))));
    }

    private static <T> T or(@Nullable T set, T preset) {
        return set != null ? set : preset;
    }
}
