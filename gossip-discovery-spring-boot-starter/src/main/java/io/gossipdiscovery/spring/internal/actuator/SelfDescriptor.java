package io.gossipdiscovery.spring.internal.actuator;

import static io.gossipdiscovery.internal.config.Setting.PROBE_ATTEMPTS;
import static io.gossipdiscovery.internal.config.Setting.PROBE_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.PROBE_TIMEOUT;
import static io.gossipdiscovery.internal.config.Setting.SUSPICION_MINIMUM;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.report.answers.EncryptionStatus;
import io.gossipdiscovery.internal.report.history.NodeActivity;
import io.gossipdiscovery.internal.report.history.NodeActivity.Minute;
import io.gossipdiscovery.internal.report.history.NodeActivity.RejectedSender;
import io.gossipdiscovery.internal.transport.seeds.SeedLookup;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Describes the local node in the response of {@code /actuator/gossip}.
 *
 * @param localHealth how slowly this node is running: 0 is healthy, higher values are slower
 * @param failure why the node does not work now, or null if it does
 * @param isolatedSince when all peers stopped replying, or null if the node is not isolated
 * @param lastReply when another node last replied
 * @param unreached whether other nodes cannot reach the advertised address
 * @param unreachableInstances this application's instances to which callers could not connect
 * @param rejections senders whose packets this node dropped
 */
public record SelfDescriptor(
        String name,
        String address,
        String id,
        Instant started,
        int localHealth,
        @Nullable String failure,
        @Nullable Instant isolatedSince,
        @Nullable Instant lastReply,
        boolean unreached,
        List<String> unreachableInstances,
        Encryption encryption,
        Detection detection,
        List<SeedDescriptor> seeds,
        List<RejectedSender> rejections,
        Minutes minutes) {

    /** Whether the packets between the nodes are encrypted. */
    public enum Encryption {
        ON,
        /** Not encrypted, but only this machine can reach the node. */
        OFF,
        /** Other machines can use the node without a key. */
        UNPROTECTED;

        public static Encryption of(Node running) {
            EncryptionStatus status = running.diagnostics().encryption();
            if (!status.acceptsPlain()) {
                return ON;
            }
            return status.isUnprotected() ? UNPROTECTED : OFF;
        }
    }

    /**
     * Estimated times until an unresponsive member becomes suspect and until it is declared dead.
     *
     * @param preset the name of the predefined failure detection settings that this node uses
     *     (LOCAL or LAN), or null if it uses custom settings
     */
    public record Detection(@Nullable String preset, long suspectAfterMillis, long removedAfterMillis) {
        private static final Map<String, NodeConfig> PRESETS = Map.of(
                "LOCAL", NodeConfig.local(),
                "LAN", NodeConfig.lan());

        private static boolean detectsAlike(NodeConfig one, NodeConfig other) {
            return one.tuning().keySet().stream()
                    .filter(it -> it.toString().matches("(probe|suspicion)\\..*"))
                    .allMatch(it -> one.get(it).equals(other.get(it)));
        }

        static Detection of(NodeConfig config) {
            Duration suspect =
                    config.get(PROBE_INTERVAL).plusNanos(config.nanos(PROBE_TIMEOUT) * config.get(PROBE_ATTEMPTS));
            String preset = PRESETS.entrySet().stream()
                    .filter(it -> detectsAlike(it.getValue(), config))
                    .map(Map.Entry::getKey)
                    .findFirst()
                    .orElse(null);
            return new Detection(
                    preset,
                    suspect.toMillis(),
                    suspect.plus(config.get(SUSPICION_MINIMUM)).toMillis());
        }
    }

    /**
     * A configured seed and the result of resolving it.
     *
     * @param source the seed as configured, or {@code toString} of the bean that supplies it
     * @param addresses addresses that the last successful lookup returned
     * @param failure why the last lookup failed, or null
     */
    public record SeedDescriptor(
            String source, List<String> addresses, @Nullable String failure) {
        static SeedDescriptor of(SeedLookup seed) {
            return new SeedDescriptor(
                    seed.source(),
                    seed.addresses().stream().map(Address::toString).toList(),
                    seed.failure().isEmpty() ? null : seed.failure());
        }
    }

    /**
     * Data for the charts of the last hour. Each array has one value per minute, oldest first.
     * {@link Minute} describes the values.
     */
    public record Minutes(
            long[] localHealth, long[] roundTripMicros, long[] probes, long[] retried, long[] failed, long[] bytes) {
        static Minutes of(List<Minute> minutes) {
            return new Minutes(
                    values(minutes, Minute::localHealth),
                    values(minutes, Minute::roundTripMicros),
                    values(minutes, Minute::probes),
                    values(minutes, Minute::retried),
                    values(minutes, Minute::failed),
                    values(minutes, Minute::bytes));
        }

        private static long[] values(List<Minute> minutes, ToLongFunction<Minute> value) {
            return minutes.stream().mapToLong(value).toArray();
        }
    }

    static SelfDescriptor of(Node running) {
        Member self = running.members().get(0);
        NodeActivity activity = running.history().activity();
        return new SelfDescriptor(
                self.name(),
                self.id().address().toString(),
                self.id().toString(),
                self.id().started(),
                running.diagnostics().localHealth(),
                running.diagnostics().failure().orElse(null),
                activity.isolatedSince(),
                activity.lastReply(),
                running.diagnostics().isUnreached(),
                running.diagnostics().unreachableInstances().stream()
                        .map(instance -> new GossipServiceInstance(instance).getUri())
                        .map(uri -> uri.getAuthority())
                        .toList(),
                Encryption.of(running),
                Detection.of(running.config()),
                running.diagnostics().seeds().stream().map(SeedDescriptor::of).toList(),
                activity.rejections(),
                Minutes.of(activity.minutes()));
    }
}
