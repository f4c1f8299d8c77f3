package io.gossipdiscovery.internal.report;

import io.gossipdiscovery.internal.balancer.CallCounts;
import io.gossipdiscovery.internal.balancer.CallSeries;
import io.gossipdiscovery.internal.balancer.CallSeries.Bucket;
import io.gossipdiscovery.internal.balancer.InstanceFault;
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

    /** The maximum number of services. Those with recent errors are kept first, then the latest. */
    public static final int MAX_SERVICES = 64;

    /** The maximum number of faulty instances of all services together. */
    public static final int MAX_FAULTS = 32;

    /** A report with more buckets for one service is invalid. */
    private static final int MAX_BUCKETS = 64;

    /** A report with a greater duration or count is invalid, so that sums cannot overflow. */
    private static final long MAX_NUMBER = 1L << 44;

    public static final CallReport EMPTY = new CallReport("", List.of(), false);

    /**
     * The calls to one service.
     *
     * @param idleMillis the time since the latest call, however long ago that was
     * @param detour the name of the site to which the calls fail over, or {@link #FALLBACK}. It is
     *     empty if they go to instances of this site
     */
    public record Callee(
            String service,
            CallSeries series,
            long idleMillis,
            Symptom latestError,
            String detour,
            List<Fault> faults,
            boolean isFallbackUnreachable) {
        /** The detour through the fallback address. No site can have this name. */
        public static final String FALLBACK = "the fallback address";

        Callee(String service, CallSeries series, long idleMillis, Symptom latestError) {
            this(service, series, idleMillis, latestError, "", List.of(), false);
        }

        Callee withRouting(String detour, List<Fault> faults, boolean isFallbackUnreachable) {
            return new Callee(
                    service,
                    series,
                    idleMillis,
                    latestError,
                    detour,
                    faults,
                    isFallbackUnreachable);
        }

        boolean hasRecentErrors() {
            return series.between(0, Finding.MEMORY_SECONDS).errors() > 0;
        }

        Callee plus(Callee other) {
            return new Callee(
                    service,
                    CallSeries.sum(List.of(series, other.series)),
                    Math.min(idleMillis, other.idleMillis),
                    hasRecentErrors() ? latestError : other.latestError,
                    detour.isEmpty() ? other.detour : detour,
                    Stream.concat(faults.stream(), other.faults.stream()).distinct().toList(),
                    isFallbackUnreachable || other.isFallbackUnreachable);
        }
    }

    /** An instance that the caller avoids. */
    public record Fault(String host, int port, InstanceFault kind) {}

    CallReport readOrWrite(Codec codec) {
        Callee any = new Callee("", new CallSeries(List.of(), 0), 0, Symptom.ERROR);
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
        List<Bucket> buckets =
                codec.groups(
                        it.series.buckets(), new Bucket(0, 0, CallCounts.NONE), CallReport::bucket);
        Codec.check(!service.isEmpty() && buckets.size() <= MAX_BUCKETS, DropReason.MALFORMED);
        return new Callee(
                service,
                new CallSeries(buckets, codec.varint(it.series.lastErrors(), MAX_NUMBER)),
                codec.varint(it.idleMillis, MAX_NUMBER),
                codec.constant(it.latestError, Symptom.ERROR),
                text(codec, it.detour),
                codec.groups(
                        it.faults,
                        new Fault("", 0, InstanceFault.FAILING_OUTLIER),
                        (group, fault) ->
                                new Fault(
                                        text(group, fault.host),
                                        group.port(fault.port),
                                        group.constant(fault.kind, InstanceFault.FAILING_OUTLIER))),
                codec.flag(it.isFallbackUnreachable));
    }

    private static Bucket bucket(Codec codec, Bucket bucket) {
        int from = (int) codec.varint(bucket.fromAge(), CallSeries.SECONDS);
        int length = (int) codec.varint(bucket.toAge() - from, CallSeries.STEP_SECONDS);
        Codec.check(length > 0, DropReason.MALFORMED);
        CallCounts it = bucket.counts();
        long calls = codec.varint(it.calls(), Integer.MAX_VALUE);
        long timed = codec.varint(it.timed(), Integer.MAX_VALUE);
        return new Bucket(
                from,
                from + length,
                new CallCounts(
                        calls,
                        codec.varint(it.errors(), calls),
                        codec.varint(it.declined(), calls),
                        timed,
                        codec.varint(it.waiting(), timed),
                        codec.varint(it.micros(), MAX_NUMBER),
                        codec.varint(it.over1s(), timed),
                        codec.varint(it.over4s(), timed),
                        codec.varint(it.over16s(), timed)));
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
