package io.gossipdiscovery.internal.report;

import io.gossipdiscovery.internal.balancer.InstanceFault;
import io.gossipdiscovery.internal.balancer.RecentCalls.Summary;
import io.gossipdiscovery.internal.balancer.Streak;
import io.gossipdiscovery.internal.balancer.Symptom;
import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.common.TextSanitizer;
import io.gossipdiscovery.internal.swim.message.Codec;
import io.gossipdiscovery.internal.swim.message.DropReason;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/**
 * The services that one application calls. A node sends it only when it is asked.
 *
 * @param application the name of the application, or empty if the node does not know it
 * @param isTruncated whether a limit has cut off services or instances
 */
public record CallReport(String application, List<Callee> services, boolean isTruncated) {

    /** The maximum number of services. Failing ones are kept first, then the latest. */
    public static final int MAX_SERVICES = 64;

    /** The maximum number of faulty instances of all services together. */
    public static final int MAX_FAULTS = 32;

    public static final CallReport EMPTY = new CallReport("", List.of(), false);

    /**
     * The calls to one service.
     *
     * @param detour the name of the site to which the calls fail over, or {@link #FALLBACK}. It is
     *     empty if they go to instances of this site
     */
    public record Callee(
            String service,
            Summary calls,
            Streak streak,
            String detour,
            List<Fault> faults,
            boolean isFallbackUnreachable) {
        /** The detour through the fallback address. No site can have this name. */
        public static final String FALLBACK = "the fallback address";

        /** Describes calls that are counted, but are no evidence about the service. */
        Callee(String service, Summary calls) {
            this(service, calls, Streak.UNKNOWN, "", List.of(), false);
        }

        Callee plus(Callee other) {
            return new Callee(
                    service,
                    calls.plus(other.calls),
                    streak.worse(other.streak),
                    detour.isEmpty() ? other.detour : detour,
                    Stream.concat(faults.stream(), other.faults.stream()).distinct().toList(),
                    isFallbackUnreachable || other.isFallbackUnreachable);
        }
    }

    /** An instance that the caller avoids, or whose calls fail. */
    public record Fault(String host, int port, InstanceFault kind) {}

    CallReport readOrWrite(Codec codec) {
        Callee any = new Callee("", new Summary(0, 0, 0, 0));
        CallReport report =
                new CallReport(
                        text(codec, application),
                        codec.groups(services, any, CallReport::callee),
                        codec.flag(isTruncated));
        int faults = report.services.stream().mapToInt(it -> it.faults.size()).sum();
        Codec.check(
                report.services.size() <= MAX_SERVICES && faults <= MAX_FAULTS,
                DropReason.MALFORMED);
        return report;
    }

    private static Callee callee(Codec codec, Callee it) {
        String service = text(codec, it.service);
        Summary calls =
                new Summary(
                        codec.count((int) it.calls.calls()),
                        codec.count((int) it.calls.failures()),
                        millis(codec, it.calls.averageMillis()),
                        millis(codec, it.calls.idleMillis()));
        Codec.check(!service.isEmpty() && calls.failures() <= calls.calls(), DropReason.MALFORMED);
        return new Callee(
                service,
                calls,
                new Streak(
                        codec.count((int) Math.min(it.streak.length(), Integer.MAX_VALUE)),
                        codec.constant(it.streak.symptom(), Symptom.ERROR),
                        millis(codec, it.streak.beganMillis()),
                        millis(codec, it.streak.workedMillis())),
                text(codec, it.detour),
                codec.groups(
                        it.faults,
                        new Fault("", 0, InstanceFault.FAILING),
                        (group, fault) ->
                                new Fault(
                                        text(group, fault.host),
                                        group.port(fault.port),
                                        group.constant(fault.kind, InstanceFault.FAILING))),
                codec.flag(it.isFallbackUnreachable));
    }

    private static long millis(Codec codec, long value) {
        long millis = codec.varint(value);
        Codec.check(millis <= Streak.NEVER, DropReason.MALFORMED);
        return millis;
    }

    private static String text(Codec codec, String value) {
        String text = codec.text(value, Limits.NAME_BYTES);
        Codec.check(isName(text), DropReason.MALFORMED);
        return text;
    }

    /** Returns whether a report can carry this text. */
    static boolean isName(String text) {
        return TextSanitizer.isPrintable(text)
                && text.getBytes(StandardCharsets.UTF_8).length <= Limits.NAME_BYTES;
    }
}
