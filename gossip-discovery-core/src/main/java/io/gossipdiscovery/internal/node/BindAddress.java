package io.gossipdiscovery.internal.node;

import static io.gossipdiscovery.config.StartFailedException.Reason.BAD_ADDRESS;
import static io.gossipdiscovery.config.StartFailedException.Reason.PORT_TAKEN;
import static io.gossipdiscovery.internal.config.SettingName.ADVERTISE_ADDRESS;
import static io.gossipdiscovery.internal.config.SettingName.BIND_ADDRESS;
import static io.gossipdiscovery.internal.config.SettingName.BIND_PORT;

import io.gossipdiscovery.config.StartFailedException;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.config.BindConfig;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.transport.Counters;
import io.gossipdiscovery.internal.transport.EventLoopThread;
import io.gossipdiscovery.internal.transport.Transport;
import io.gossipdiscovery.internal.transport.seeds.OwnAddresses;
import io.gossipdiscovery.internal.transport.seeds.Seeds;
import io.gossipdiscovery.model.Address;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Validates a node's bind address, chooses the address that it advertises, and opens its port. */
final class BindAddress {

    private static final Logger log = BackgroundLog.getLogger(Node.class);

    private final NodeConfig config;
    private final BindConfig bind;
    private final Address address;
    private volatile Address advertised;

    /** Whether the node has chosen the advertised address itself, and may still correct it. */
    private boolean isGuess;

    /**
     * Whether the choice between IPv4 and IPv6 is final, which it is once a route to another node has been found.
     * Otherwise, a dual-stack peer could make the advertised address alternate between the two.
     */
    private boolean isFamilyFixed;

    /**
     * Reads the address from the configuration.
     *
     * @throws StartFailedException if the address is invalid, or if it is not a loopback address
     *     and the required encryption key is missing
     */
    BindAddress(NodeConfig config) {
        this.config = config;
        bind = config.bind();
        address = literal(config.name(BIND_ADDRESS), bind.address());
        advertised = bind.advertisedAddress().isBlank()
                ? address
                : literal(config.name(ADVERTISE_ADDRESS), bind.advertisedAddress());
        try {
            bind.requireUsable(config);
        } catch (BindConfig.UnusableAddressException e) {
            throw failure(e.reason(), null, "%s %s. %s", e.setting(), e.problem(), e.fix());
        }
        isGuess = isDetected();
        if (isGuess) {
            advertised = guess();
        }
    }

    /** Returns whether the settings leave the advertised address to the node. */
    boolean isDetected() {
        return address.isWildcard() && bind.advertisedAddress().isBlank();
    }

    private Address guess() {
        Optional<Address> towardsSeed =
                sourcesTowards(Seeds.lookUp(config)).stream().findFirst();
        isFamilyFixed = towardsSeed.isPresent();
        Address chosen = towardsSeed
                .or(OwnAddresses::likeliestAddress)
                .orElseThrow(() -> failure(
                        BAD_ADDRESS,
                        null,
                        "This machine has only loopback and link-local addresses, which other nodes cannot use: set %s to the IP address at which they reach it",
                        config.name(ADVERTISE_ADDRESS)));
        log.info(
                "Other nodes reach this one at {} ({}). Set {} to use another address",
                chosen.host(),
                towardsSeed.isPresent() ? "the route to its seeds" : "a guess, until it finds another node",
                config.name(ADVERTISE_ADDRESS));
        return chosen;
    }

    /**
     * Returns this machine's addresses on the routes to other nodes. On 0.0.0.0, IPv4 comes first even if the JVM
     * prefers IPv6, because some peers may have only IPv4.
     */
    private List<Address> sourcesTowards(List<Address> others) {
        return OwnAddresses.addressesTowards(others).stream()
                .sorted(Comparator.comparing(it -> address.isV4() && !it.isV4()))
                .toList();
    }

    /**
     * Corrects an automatically chosen advertised address if the operating system routes to the
     * other nodes from a different local address. Only the first route that is found can change the
     * address family.
     *
     * @param others the addresses of seeds and peers
     * @param isFinal whether the node has met a peer, so that it keeps its address from now on
     * @return whether the address has changed
     */
    synchronized boolean reconsider(List<Address> others, boolean isFinal) {
        List<Address> sources = isGuess ? sourcesTowards(others) : List.of();
        isGuess &= !isFinal;
        List<Address> sameFamily =
                sources.stream().filter(it -> it.isV4() == advertised.isV4()).toList();
        if (isFamilyFixed || !sameFamily.isEmpty()) {
            sources = sameFamily;
        }
        isFamilyFixed |= !sources.isEmpty();
        return moveToOneOf(sources);
    }

    /** Advertises the first of these addresses, unless the current one is among them. Returns whether it has changed. */
    synchronized boolean moveToOneOf(List<Address> sources) {
        if (sources.isEmpty() || sources.contains(advertised)) {
            return false;
        }
        log.info(
                "Changed the advertised address of this node and its instances to {} (was {}), because the route to other nodes uses that address",
                sources.get(0).host(),
                advertised.host());
        advertised = sources.get(0);
        return true;
    }

    /**
     * Opens the event loop of a new node. If the process has run out of file descriptors, this
     * throws a {@link StartFailedException} that says so.
     */
    static EventLoopThread openEventLoop() {
        try {
            return EventLoopThread.open(new Counters());
        } catch (IllegalStateException e) {
            if (e.getCause() != null && e.getCause().getCause() instanceof IOException cause) {
                throw noSockets(cause);
            }
            throw e;
        }
    }

    /** Opens the first port in the configured range that is free for both UDP and TCP. */
    Transport bind(Network network, EventLoopThread eventLoop) {
        for (int port = bind.firstPort(); ; port++) {
            try {
                return network.bind(eventLoop, address.inet(), port);
            } catch (IOException e) {
                if (port == 0 || port == bind.lastPort()) {
                    throw notBound(e);
                }
            }
        }
    }

    /**
     * Reopens the port that this node had before an internal restart. If another program has taken it, opens the
     * first free port of the configured range.
     */
    Transport bindAgain(Network network, EventLoopThread eventLoop, int port) {
        try {
            return network.bind(eventLoop, address.inet(), port);
        } catch (BindException e) {
            return bind(network, eventLoop);
        } catch (IOException e) {
            throw notBound(e);
        }
    }

    /** Returns the address that other nodes use. */
    Address advertised(int boundPort) {
        return advertised.withPort(bind.advertisedPort() != 0 ? bind.advertisedPort() : boundPort);
    }

    /**
     * Returns whether this node should try to reach {@code other} from its bind address. That is
     * the case if both have the same IP version, or if the bind address is a wildcard.
     */
    boolean reaches(Address other) {
        return address.isWildcard() || other.isV4() == address.isV4();
    }

    /**
     * Finds out why no port could be opened. Binds a test socket, because the text of a bind error
     * depends on the system language.
     */
    private StartFailedException notBound(IOException cause) {
        try {
            DatagramChannel udp = DatagramChannel.open();
            try (udp) {
                ServerSocketChannel.open().close();
            }
        } catch (IOException e) {
            return noSockets(e);
        }
        try (ServerSocket test = new ServerSocket()) {
            test.bind(new InetSocketAddress(address.inet(), 0));
        } catch (IOException e) {
            return failure(
                    BAD_ADDRESS,
                    e,
                    "%s %s is not an address of this machine (%s): set %1$s to one that is. If other nodes reach this one at another address, set %s",
                    config.name(BIND_ADDRESS),
                    bind.address(),
                    e.getMessage(),
                    config.name(ADVERTISE_ADDRESS));
        }
        boolean isOne = bind.firstPort() == bind.lastPort();
        return failure(
                PORT_TAKEN,
                cause,
                "%s %s is not free at %s for both TCP and UDP (%s): set %1$s to a free port, or to 0 for any",
                config.name(BIND_PORT),
                isOne ? bind.firstPort() : bind.firstPort() + " to " + bind.lastPort(),
                bind.address(),
                cause.getMessage());
    }

    private static Address literal(String property, String text) {
        try {
            return Address.of(text, 1);
        } catch (IllegalArgumentException e) {
            throw failure(BAD_ADDRESS, e, "%s must be an IP address such as 10.0.0.7, but is '%s'", property, text);
        }
    }

    private static StartFailedException failure(
            StartFailedException.Reason reason,
            @Nullable Throwable cause,
            String format,
            @Nullable Object... arguments) {
        return new StartFailedException(reason, String.format(format, arguments), cause);
    }

    private static StartFailedException noSockets(IOException cause) {
        return failure(
                StartFailedException.Reason.NO_SOCKETS,
                cause,
                "This process cannot open more sockets (%s): raise its limit of open files",
                cause.getMessage());
    }
}
