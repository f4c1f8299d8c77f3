package io.gossipdiscovery.spring.internal.node;

import static io.gossipdiscovery.spring.internal.settings.GossipDiscoveryProperties.PREFIX;

import io.gossipdiscovery.internal.config.DisseminationConfig;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.config.ProbeConfig;
import io.gossipdiscovery.internal.config.SuspicionConfig;
import io.gossipdiscovery.internal.config.SyncConfig;
import io.gossipdiscovery.spring.internal.settings.GossipDiscoveryProperties;
import io.gossipdiscovery.spring.spi.InvalidGossipPropertyException;

import org.jspecify.annotations.Nullable;

/** Overrides the preset's timings with explicitly configured properties. */
final class TimingMapping {
    private TimingMapping() {}

    static NodeConfig probe(GossipDiscoveryProperties.Probe set, NodeConfig config) {
        ProbeConfig preset = config.probe();
        return InvalidGossipPropertyException.checked(
                PREFIX + ".probe",
                () ->
                        config.probe(
                                preset.withInterval(or(set.interval(), preset.interval()))
                                        .withTimeout(or(set.timeout(), preset.timeout()))
                                        .withLifelines(or(set.lifelines(), preset.lifelines()))));
    }

    static NodeConfig suspicion(GossipDiscoveryProperties.Suspicion set, NodeConfig config) {
        SuspicionConfig preset = config.suspicion();
        return InvalidGossipPropertyException.checked(
                PREFIX + ".suspicion",
                () ->
                        config.suspicion(
                                preset.withMinimum(or(set.minimum(), preset.minimum()))
                                        .withConfirmations(
                                                or(set.confirmations(), preset.confirmations()))
                                        .withFrozenTimeout(
                                                or(set.frozenTimeout(), preset.frozenTimeout()))
                                        .withFlapLimit(or(set.flapLimit(), preset.flapLimit()))));
    }

    static NodeConfig dissemination(
            GossipDiscoveryProperties.Dissemination set, NodeConfig config) {
        DisseminationConfig preset = config.dissemination();
        return InvalidGossipPropertyException.checked(
                PREFIX + ".dissemination",
                () ->
                        config.dissemination(
                                preset.withFanOut(or(set.fanOut(), preset.fanOut()))
                                        .withInterval(or(set.interval(), preset.interval()))
                                        .withPacketBytes(
                                                or(set.packetBytes(), preset.packetBytes()))
                                        .withMode(or(set.mode(), preset.mode()))
                                        .withBytesPerSecond(
                                                or(
                                                        set.bytesPerSecond(),
                                                        preset.bytesPerSecond()))));
    }

    static NodeConfig sync(GossipDiscoveryProperties.Sync set, NodeConfig config) {
        SyncConfig preset = config.sync();
        return InvalidGossipPropertyException.checked(
                PREFIX + ".sync",
                () -> config.sync(preset.withInterval(or(set.interval(), preset.interval()))));
    }

    private static <T> T or(@Nullable T set, T preset) {
        return set != null ? set : preset;
    }
}
