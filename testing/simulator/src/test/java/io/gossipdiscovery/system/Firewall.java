package io.gossipdiscovery.system;

import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/** Decides what happens to calls and port checks. They go to the same ports, so no rule can tell them apart. */
final class Firewall {
    private final List<Rule> rules = new ArrayList<>();

    /**
     * A rule for the connections from one host to another.
     *
     * @param result {@code REFUSED} to reject them, or {@code NO_REPLY} to drop them
     */
    record Rule(BiPredicate<String, String> matches, Result result) {}

    /** Adds a rule, and returns the action that removes it. */
    Runnable add(BiPredicate<String, String> matches, Result result) {
        Rule rule = new Rule(matches, result);
        rules.add(rule);
        return () -> rules.removeIf(it -> it == rule);
    }

    Result pass(String from, String to) {
        for (Rule rule : rules) {
            if (rule.matches.test(from, to)) {
                return rule.result;
            }
        }
        return Result.ACCEPTED;
    }
}
