package io.gossipdiscovery.internal.report.history;

import io.gossipdiscovery.internal.report.history.Explanation.Probe;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import java.util.List;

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
        StringBuilder text = new StringBuilder();
        text.append("did not reply to ").append(probe.attempts());
        text.append(probe.attempts() == 1 ? " ping in " : " pings in ");
        text.append(probe.millis()).append(" ms");
        if (probe.tcp() != null) {
            text.append(
                    switch (probe.tcp()) {
                        case REFUSED -> "; refused a TCP connection";
                        case ACCEPTED -> "; accepted a TCP connection";
                        case NO_ANSWER -> "; no TCP connection";
                    });
        }
        if (!probe.helpers().isEmpty()) {
            text.append("; no reply to ").append(list(probe.helpers())).append(" either");
        }
        if (!probe.missingHelpers().isEmpty()) {
            text.append("; no answer to this node from ").append(list(probe.missingHelpers()));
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

    /** Joins names in the form "a, b and c". */
    static String list(List<String> names) {
        int last = names.size() - 1;
        return last < 1
                ? String.join("", names)
                : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
    }
}
