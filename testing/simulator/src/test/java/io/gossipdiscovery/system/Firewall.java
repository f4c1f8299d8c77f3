package io.gossipdiscovery.system;

import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/** Decides what happens to connections other than those of gossip. */
final class Firewall {
    private final List<Rule> rules = new ArrayList<>();

    /**
     * What a connection is for. Calls and probes go to the same ports, so no rule can tell them
     * apart.
     */
    enum Traffic {
        CALL,
        LINK
    }

    /**
     * A rule for the connections from one host to another.
     *
     * @param result {@code REFUSED} to reject them, or {@code NO_REPLY} to drop them
     */
    record Rule(Traffic traffic, BiPredicate<String, String> matches, Result result) {}

    /** Adds a rule, and returns the action that removes it. */
    Runnable add(Traffic traffic, BiPredicate<String, String> matches, Result result) {
        Rule rule = new Rule(traffic, matches, result);
        rules.add(rule);
        return () -> rules.removeIf(it -> it == rule);
    }

    Result pass(Traffic traffic, String from, String to) {
        for (Rule rule : rules) {
            if (rule.traffic == traffic && rule.matches.test(from, to)) {
                return rule.result;
            }
        }
        return Result.ACCEPTED;
    }
}
