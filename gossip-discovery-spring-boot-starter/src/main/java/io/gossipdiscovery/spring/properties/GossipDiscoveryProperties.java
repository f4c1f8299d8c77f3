package io.gossipdiscovery.spring.properties;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.config.DisseminationMode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.NestedConfigurationProperty;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Properties under {@code gossip.discovery}. Unset probe, suspicion, dissemination and sync
 * properties take their defaults from {@code preset}. Immutable.
 *
 * @param enabled Whether this application runs a node. If not, its load-balanced calls go to
 *     'load-balancer.fallback', provided that it is set.
 * @param mode Whether this application is a 'member' of the cluster, or a 'client' that only calls others. A client opens
 *     no port, reads the instances from a seed, and may use the read-only key. The client mode is experimental.
 * @param cluster Name of the cluster. Nodes of other clusters are ignored.
 * @param preset Kind of network between the nodes, which determines the default timeouts and
 *     intervals. 'auto' means 'local' if the node listens on loopback, else 'lan'.
 * @param bind Address and port at which this node listens.
 * @param advertise Address and port at which other nodes reach this one.
 * @param seeds Nodes that this node contacts first, as host, host:port, dns:name, srv:name or
 *     file:path. Default is ports 7946 to 7955 of this machine if the node listens on loopback,
 *     else none.
 * @param join How long the application waits for other nodes at startup.
 * @param region Region in which this application runs. Callers see it as metadata 'region'.
 * @param zone Availability zone in which this application runs. Callers see it as metadata 'zone'.
 * @param serviceName Name under which callers find this application. Default is
 *     spring.application.name.
 * @param instanceId Id of this instance, unique in the cluster. Default is the service name and 8
 *     random characters.
 * @param metadata Metadata of this instance, visible to callers. The name 'cors' and a 'weight'
 *     above 10,000 are refused.
 * @param services Additional services of this process, such as a gRPC server.
 * @param registration How this application registers itself.
 * @param health Health component 'gossip'.
 * @param security Encryption of the packets between nodes.
 * @param order Order of this discovery client among others. If it is lower than another registry's,
 *     an instance that both know has the address and metadata from gossip.
 * @param eventTypes Classes of events that this application exchanges with others through
 *     'GossipEvents'. Experimental.
 * @param shutdown Time limits at shutdown.
 * @param loadBalancer How the load balancer chooses an instance, and handles connection failures.
 * @param probe Pings that detect failed members.
 * @param suspicion When an unresponsive member is declared dead.
 * @param dissemination How membership and service updates spread between nodes.
 * @param sync How nodes compare their member lists to recover missed updates.
 * @since 0.1.0
 */
@ConfigurationProperties(GossipDiscoveryProperties.PREFIX)
@UnstableApi
public record GossipDiscoveryProperties(
        @DefaultValue("true") boolean enabled,
        @DefaultValue("member") Mode mode,
        @DefaultValue("default") String cluster,
        @DefaultValue("auto") Preset preset,
        @DefaultValue Bind bind,
        @DefaultValue Advertise advertise,
        @Nullable List<String> seeds,
        @NestedConfigurationProperty @DefaultValue JoinProperties join,
        @Nullable String region,
        @Nullable String zone,
        @Nullable String serviceName,
        @Nullable String instanceId,
        @DefaultValue Map<String, String> metadata,
        @DefaultValue List<ServiceProperties> services,
        @NestedConfigurationProperty @DefaultValue RegistrationProperties registration,
        @DefaultValue Health health,
        @DefaultValue Security security,
        @DefaultValue("0") int order,
        @DefaultValue List<Class<?>> eventTypes,
        @DefaultValue Shutdown shutdown,
        @DefaultValue LoadBalancer loadBalancer,
        @DefaultValue Probe probe,
        @DefaultValue Suspicion suspicion,
        @DefaultValue Dissemination dissemination,
        @DefaultValue Sync sync)
        implements AopInfrastructureBean {

    /** Prefix of all properties. */
    public static final String PREFIX = "gossip.discovery";

    /** Copies the collections. */
    @ConstructorBinding
    public GossipDiscoveryProperties {
        metadata = Map.copyOf(metadata);
        services = List.copyOf(services);
        eventTypes = List.copyOf(eventTypes);
    }

    /**
     * Creates the default properties. Spring Cloud needs this constructor to refresh properties.
     */
    GossipDiscoveryProperties() {
        this(
                true,
                Mode.MEMBER,
                "default",
                Preset.AUTO,
                defaults(Bind.class),
                defaults(Advertise.class),
                null,
                defaults(JoinProperties.class),
                null,
                null,
                null,
                null,
                Map.of(),
                List.of(),
                defaults(RegistrationProperties.class),
                defaults(Health.class),
                defaults(Security.class),
                0,
                List.of(),
                defaults(Shutdown.class),
                defaults(LoadBalancer.class),
                defaults(Probe.class),
                defaults(Suspicion.class),
                defaults(Dissemination.class),
                defaults(Sync.class));
    }

    /**
     * Binds the current properties from the environment. The properties bean, in contrast, keeps
     * the values from startup.
     */
    public static GossipDiscoveryProperties current(Environment environment) {
        return Binder.get(environment).bindOrCreate(PREFIX, GossipDiscoveryProperties.class);
    }

    private static <T> T defaults(Class<T> type) {
        return new Binder(new MapConfigurationPropertySource(Map.of())).bindOrCreate("unset", type);
    }

    /** How an application takes part in its cluster. */
    @UnstableApi
    public enum Mode {
        /** The application runs a node, which all other members must be able to reach. */
        MEMBER,
        /** The application reads the catalog from a seed, and registers nothing. */
        CLIENT
    }

    /** Sets of default timeouts and intervals for different kinds of network. */
    @UnstableApi
    public enum Preset {
        /** {@code LOCAL} if the node listens on loopback, else {@code LAN}. */
        AUTO,
        /** All nodes run on one machine. */
        LOCAL,
        /** Nodes run on several machines, in one data center or in several regions. */
        LAN
    }

    /**
     * Address and port at which this node listens.
     *
     * @param address IP address to listen on: 0.0.0.0 for all IPv4 interfaces, '::' to include
     *     IPv6. For any address other than loopback, also set 'security.key'.
     * @param port Port for UDP and TCP. 0 is a random port. Default is the first free port from
     *     7946 to 7955.
     */
    @UnstableApi
    public record Bind(
            @DefaultValue("127.0.0.1") String address,
            @Nullable Integer port) {}

    /**
     * Address and port at which other nodes reach this one.
     *
     * @param address IP address at which other nodes and callers reach this application. Default is
     *     'bind.address', or an automatically detected address if that is a wildcard.
     * @param port Port at which other nodes reach this one, for example behind a port mapping.
     *     Default is the bound port.
     */
    @UnstableApi
    public record Advertise(
            @Nullable String address, @DefaultValue("0") int port) {}

    /**
     * Health component 'gossip'.
     *
     * @param isolatedStatus Status of the health component 'gossip' while no other node answers:
     *     'UP', 'OUT_OF_SERVICE', 'DOWN' or a custom status.
     */
    @UnstableApi
    public record Health(@DefaultValue("UP") String isolatedStatus) {}

    /**
     * Encryption of the packets between nodes.
     *
     * @param key Encryption key shared by all nodes: 32 random bytes in base64. To rotate keys,
     *     list several. The node encrypts with the first key and decrypts with any of them.
     * @param keyFile File with one key per line, instead of 'security.key'. The file is reloaded
     *     when it changes.
     * @param mode Whether gossip needs a key. With 'auto', a node without a configured key listens only on loopback, and uses the key in '~/.gossip-discovery.key'. With 'none', gossip is not encrypted on any address.
     */
    @UnstableApi
    public record Security(
            @DefaultValue List<String> key,
            @Nullable String keyFile,
            @DefaultValue("auto") Mode mode) {
        /** Whether a node needs an encryption key to listen on an address other than loopback. */
        @UnstableApi
        public enum Mode {
            /** Without a key, the node starts only on loopback addresses. */
            AUTO,
            /** No encryption, on any address. Anyone who can reach the port can alter the catalog. */
            NONE
        }

        /** Copies the list of keys. */
        public Security {
            key = List.copyOf(key);
        }

        /** Returns whether an encryption key or key file is set. Does not validate the key. */
        public boolean hasKey() {
            return !key.isEmpty() || StringUtils.hasText(keyFile);
        }

        /**
         * Describes these properties without the encryption keys, so that the keys cannot end up in
         * logs.
         */
        @Override
        public String toString() {
            return "Security[mode=" + mode + ", hasKey=" + hasKey() + "]";
        }
    }

    /**
     * How long a shutdown waits for other applications.
     *
     * @param drain Time to keep the web server open at shutdown while callers switch to other
     *     instances. An application that is alone in its cluster does not wait.
     * @param grace Maximum time to wait until other nodes have confirmed the last events, and to
     *     tell them that this node is leaving.
     */
    @UnstableApi
    public record Shutdown(
            @DefaultValue("2s") Duration drain,
            @DefaultValue("3s") Duration grace) {}

    /**
     * Load balancing, to which the optional module gossip-discovery-calls can add.
     *
     * @param avoidUnresponsive Whether an instance that does not answer, or is clearly slower than the others, hands its
     *     calls to one that has room. If false, the starter leaves Spring's round robin in place.
     * @param enabled Whether the load balancer also judges statuses, fails over between priorities and to the fallback,
     *     and counts calls. This needs the dependency gossip-discovery-calls. The properties 'ejection-time', 'choice' and 'fallback' need this switch.
     * @param ejectionTime Longest pause between two trial calls to an instance that the load balancer has ejected, because it cannot connect to it. The pause is usually much shorter. 0 turns ejection off.
     * @param choice How an instance is chosen within a priority. 'adaptive' is round robin in which
     *     calls move from a failing or overloaded instance to a better one. 'round-robin' never
     *     does that. A balancer that the application defines is used in both cases.
     * @param fallback URL to which calls go when gossip has no usable instance of a service, such
     *     as 'http://{service}' for a Kubernetes Service of the same name. It may have a port, but
     *     no path. By default, such calls fail.
     */
    @UnstableApi
    public record LoadBalancer(
            @DefaultValue("true") boolean avoidUnresponsive,
            @DefaultValue("false") boolean enabled,
            @DefaultValue("5m") Duration ejectionTime,
            @DefaultValue("adaptive") Choice choice,
            @Nullable String fallback) {}

    /** How the load balancer chooses among the instances that may get a call. */
    @UnstableApi
    public enum Choice {
        /**
         * Round robin, except that calls move from a failing or overloaded instance to a better
         * one.
         */
        ADAPTIVE,
        /** Strict round robin, as in Spring Cloud LoadBalancer. */
        ROUND_ROBIN
    }

    /**
     * Failure detection: each node regularly probes (pings) other members.
     *
     * @param interval Time between two probes. Each node probes one member at a time. Default is
     *     500 ms (local) or 1 s (lan). This property may change in any release.
     * @param timeout Minimum time to wait for the reply to one ping. If replies take long, a node
     *     waits two round trips, up to eight times this value. Default is 150 ms (local) or 200 ms
     *     (lan). This property may change in any release.
     * @param lifelines Number of idle TCP connections kept open to other nodes. A broken connection
     *     reveals a crashed process at once. 0 disables them. Default is 3. This property may
     *     change in any release.
     */
    @UnstableApi
    public record Probe(
            @Nullable Duration interval,
            @Nullable Duration timeout,
            @Nullable Integer lifelines) {}

    /**
     * A member that fails a probe is suspected, and is declared dead unless it replies in time.
     *
     * @param minimum Time until an unresponsive member is declared dead if enough nodes suspect it.
     *     Default is 1.5 s (local) or 2 s (lan). This property may change in any release.
     * @param confirmations Number of additional nodes that must suspect a member before the
     *     shortest timeout, 'suspicion.minimum', applies. Small clusters need fewer. Default is 3.
     *     This property may change in any release.
     * @param frozenTimeout Time until a member that accepts connections but does not reply, such as
     *     a paused process, is declared dead. It is suspect meanwhile. Default is 30 s. This
     *     property may change in any release.
     */
    @UnstableApi
    public record Suspicion(
            @Nullable Duration minimum,
            @Nullable Integer confirmations,
            @Nullable Duration frozenTimeout) {}

    /**
     * How membership and service updates spread between nodes.
     *
     * @param fanOut Number of random members that a node contacts per gossip round. Default is 3.
     * @param interval Time between gossip rounds, in which a node sends updates. Default is 100 ms.
     * @param packetBytes Maximum size of a UDP packet in bytes, with its encryption. Default is 1,292. This property may
     *     change in any release.
     * @param mode Whether nodes send updates ('push'), ask for them ('pull') or both ('push-pull').
     *     Default is push-pull.
     * @param bytesPerSecond Maximum number of bytes that a node sends per second. At the limit,
     *     updates are delayed but probes are still sent. Default is 256,000. This property may
     *     change in any release.
     */
    @UnstableApi
    public record Dissemination(
            @Nullable Integer fanOut,
            @Nullable Duration interval,
            @Nullable Integer packetBytes,
            @Nullable DisseminationMode mode,
            @Nullable Integer bytesPerSecond) {}

    /**
     * How nodes compare their member lists to recover missed updates.
     *
     * @param interval Minimum time between two member list comparisons started by the same node.
     *     Default is 500 ms (local) or 1 s (lan). This property may change in any release.
     */
    @UnstableApi
    public record Sync(@Nullable Duration interval) {}
}
