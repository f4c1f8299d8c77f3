package io.gossipdiscovery.spring.internal.properties;

import io.gossipdiscovery.config.StartFailedException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Explains why the node could not start listening, and which property fixes it. */
final class StartFailedFailureAnalyzer extends AbstractFailureAnalyzer<StartFailedException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, StartFailedException cause) {
        return new FailureAnalysis("The gossip node could not start: " + cause.getMessage(), fix(cause), cause);
    }

    private static String fix(StartFailedException cause) {
        return switch (cause.reason()) {
            case PORT_TAKEN ->
                "Stop the process that uses the port, or set gossip.discovery.bind.port to a"
                        + " free port or to 0 for a random one. With another port than the other"
                        + " nodes, also set gossip.discovery.seeds.";
            case BAD_ADDRESS ->
                "Set gossip.discovery.bind.address to an IP address of this machine, or remove"
                        + " it to stay on loopback. If other nodes reach this one at another"
                        + " address, set gossip.discovery.advertise.address.";
            case NO_SOCKETS -> "Raise the limit of open files for this process (ulimit -n).";
            case NOT_SECURED ->
                "Set gossip.discovery.security.key, remove gossip.discovery.bind.address to"
                        + " stay on loopback, or set gossip.discovery.security.mode to 'none' if"
                        + " the network itself is protected.";
        };
    }
}
