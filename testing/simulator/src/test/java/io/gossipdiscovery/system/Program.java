package io.gossipdiscovery.system;

import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.model.Instance;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A program that listens on the port of an instance. Each has a machine of its own. */
final class Program {
    static final int PORT = 8080;

    final Instance instance;

    /** How a connection to its port ends if no firewall is in the way. */
    Result port = Result.ACCEPTED;

    boolean answersWithErrors;
    boolean isStopping;

    /** When it has ended, or null while it runs. */
    @Nullable
    Duration endedAt;

    /** When another program has opened its port, or null if none has. */
    @Nullable
    Duration reusedAt;

    /** The hosts whose checks have found its port closed. */
    final Set<String> seenClosedBy = new HashSet<>();

    Program(Instance instance) {
        this.instance = instance;
    }

    /** Returns the instance of a service on a host. */
    static Instance instanceOf(String service, String host) {
        return Instance.of(service, service + "-" + host, host, PORT);
    }

    String host() {
        return instance.host();
    }

    String service() {
        return instance.service();
    }

    boolean isRunning() {
        return endedAt == null;
    }

    /** Ends the program. Its port refuses from now on, or is silent if the machine has gone too. */
    void end(Duration now, boolean withMachine) {
        endedAt = now;
        port = withMachine ? Result.NO_REPLY : Result.REFUSED;
    }

    @Override
    public String toString() {
        return instance.id();
    }
}
