package io.gossipdiscovery.internal.report.history;

import static io.gossipdiscovery.internal.report.Sentences.names;

import io.gossipdiscovery.internal.report.history.Explanation.Probe;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;

/** Formats probe results and failure reasons for a member's history. */
final class HistoryFormatter {
    private HistoryFormatter() {}

    static String of(Probe probe) {
        if (probe.path() != null) {
            String path = switch (probe.path()) {
                case UDP -> "by UDP";
                case TCP -> "by TCP";
                case HELPER -> "through another member";
            };
            return "replied " + path + " after " + probe.millis() + " ms";
        }
        // A refused connection can end a probe before its first regular attempt.
        String pings = probe.attempts() > 1 ? probe.attempts() + " pings" : "1 ping";
        StringBuilder text = new StringBuilder("did not reply to " + pings + " in " + probe.millis() + " ms");
        if (probe.tcp() != null) {
            text.append(
                    switch (probe.tcp()) {
                        case REFUSED -> "; refused a TCP connection";
                        case ACCEPTED -> "; accepted a TCP connection";
                        case NO_ANSWER -> "; no TCP connection";
                    });
        }
        if (!probe.helpers().isEmpty()) {
            text.append("; no reply to ")
                    .append(names(probe.helpers().stream()))
                    .append(" either");
        }
        if (!probe.missingHelpers().isEmpty()) {
            text.append("; no answer to this node from ").append(names(probe.missingHelpers().stream()));
        }
        return text.toString();
    }

    static String of(FailureEvidence evidence) {
        return switch (evidence) {
            case NO_REPLY -> "no reply";
            case FROZEN -> "it accepts connections, but does not reply";
            case CONNECTION_REFUSED -> "connection refused";
        };
    }
}
