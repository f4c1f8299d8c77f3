package io.gossipdiscovery.calls.internal.metrics;

import io.gossipdiscovery.calls.internal.balancer.CallCounts;
import io.gossipdiscovery.calls.internal.balancer.CallSeries;
import io.gossipdiscovery.calls.internal.balancer.CallSeries.Bucket;
import io.gossipdiscovery.calls.internal.balancer.Symptom;
import io.gossipdiscovery.calls.internal.metrics.ServedRequests.Failure;
import io.gossipdiscovery.calls.internal.metrics.ServedRequests.RecentFailures;
import io.gossipdiscovery.internal.calls.InstanceFault;
import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.common.TextSanitizer;
import io.gossipdiscovery.internal.swim.message.Codec;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.InvalidPacketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The calls that one application makes, and the requests that it serves. A node sends it only when
 * it is asked.
 *
 * @param application the name of the application, or empty if the node does not know it
 * @param served has no buckets if the application has measured no request
 * @param failures how the latest of the served requests have failed
 * @param isTruncated whether a limit has cut off services or instances
 * @param uncounted the services that the application has called through another load balancer, which counts nothing
 */
public record CallReport(
        String application,
        List<Callee> services,
        CallSeries served,
        List<RecentFailures> failures,
        boolean isTruncated,
        List<String> uncounted) {

    /** The maximum number of services in each list. Those with recent errors are kept first, then the latest. */
    public static final int MAX_SERVICES = 64;

    /** The maximum number of faulty instances of all services together. */
    public static final int MAX_FAULTS = 32;

    /** A report with more buckets for one service is invalid. */
    private static final int MAX_BUCKETS = 64;

    /** A report with a greater duration or count is invalid, so that sums cannot overflow. */
    private static final long MAX_NUMBER = 1L << 44;

    public static final CallReport EMPTY = new CallReport("", List.of(), CallSeries.EMPTY, List.of(), false, List.of());

    /**
     * The calls to one service.
     *
     * @param idleMillis the time since the latest call, however long ago that was
     * @param hasFallenBack whether the calls go to the fallback address
     */
    public record Callee(
            String service,
            CallSeries series,
            long idleMillis,
            Symptom latestError,
            boolean hasFallenBack,
            List<Fault> faults,
            boolean isFallbackUnreachable) {

        public Callee(String service, CallSeries series, long idleMillis, Symptom latestError) {
            this(service, series, idleMillis, latestError, false, List.of(), false);
        }

        public Callee withRouting(boolean hasFallenBack, List<Fault> faults, boolean isFallbackUnreachable) {
            return new Callee(service, series, idleMillis, latestError, hasFallenBack, faults, isFallbackUnreachable);
        }

        public boolean hasRecentErrors() {
            return series.between(0, 2 * CallSeries.MINUTE).errors() > 0;
        }

        public Callee plus(Callee other) {
            return new Callee(
                    service,
                    CallSeries.sum(List.of(series, other.series)),
                    Math.min(idleMillis, other.idleMillis),
                    hasRecentErrors() ? latestError : other.latestError,
                    hasFallenBack || other.hasFallenBack,
                    Stream.concat(faults.stream(), other.faults.stream())
                            .distinct()
                            .toList(),
                    isFallbackUnreachable || other.isFallbackUnreachable);
        }
    }

    /** An instance that the caller avoids. */
    public record Fault(String host, int port, InstanceFault kind) {}

    /** Returns empty if the bytes are malformed. */
    public static Optional<CallReport> decode(byte[] bytes) {
        try {
            return Optional.of(EMPTY.readOrWrite(Codec.reader(ByteBuffer.wrap(bytes))));
        } catch (InvalidPacketException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    public CallReport truncatedTo(int count) {
        return new CallReport(application, services.subList(0, count), served, failures, true, uncounted);
    }

    public CallReport readOrWrite(Codec codec) {
        Callee any = new Callee("", CallSeries.EMPTY, 0, Symptom.ERROR);
        CallReport report = new CallReport(
                text(codec, application),
                codec.groups(services, any, CallReport::callee),
                series(codec, served),
                codec.groups(failures, new RecentFailures(new Failure("", "", 0, ""), List.of()), CallReport::failures),
                codec.flag(isTruncated),
                codec.list(uncounted, "", it -> service(codec, it)));
        int faults = report.services.stream().mapToInt(it -> it.faults.size()).sum();
        Codec.check(
                report.services.size() <= MAX_SERVICES
                        && report.uncounted.size() <= MAX_SERVICES
                        && faults <= MAX_FAULTS
                        && report.failures.stream()
                                        .mapToInt(it -> it.ages().size())
                                        .sum()
                                <= ServedRequests.MAX_FAILURES,
                DropReason.MALFORMED);
        return report;
    }

    private static String service(Codec codec, String name) {
        String service = text(codec, name);
        Codec.check(!service.isEmpty(), DropReason.MALFORMED);
        return service;
    }

    private static Callee callee(Codec codec, Callee it) {
        return new Callee(
                service(codec, it.service),
                series(codec, it.series),
                codec.varint(it.idleMillis, MAX_NUMBER),
                codec.constant(it.latestError, Symptom.ERROR),
                codec.flag(it.hasFallenBack),
                codec.groups(
                        it.faults,
                        new Fault("", 0, InstanceFault.FAILING_OUTLIER),
                        (group, fault) -> new Fault(
                                text(group, fault.host),
                                group.port(fault.port),
                                group.constant(fault.kind, InstanceFault.FAILING_OUTLIER))),
                codec.flag(it.isFallbackUnreachable));
    }

    private static RecentFailures failures(Codec codec, RecentFailures it) {
        Failure kind = it.kind();
        return new RecentFailures(
                new Failure(
                        text(codec, kind.method()),
                        text(codec, kind.route()),
                        codec.count(kind.status()),
                        text(codec, kind.exception())),
                codec.list(it.ages(), 0, codec::count));
    }

    private static CallSeries series(Codec codec, CallSeries series) {
        List<Bucket> buckets = new ArrayList<>();
        long count = codec.varint(series.buckets().size(), MAX_BUCKETS);
        for (int i = 0; i < count; i++) {
            Bucket it = codec.isReading()
                    ? new Bucket(0, 0, CallCounts.NONE)
                    : series.buckets().get(i);
            buckets.add(bucket(codec, it, i == 0 ? 0 : buckets.get(i - 1).toAge()));
        }
        return new CallSeries(buckets, codec.varint(series.consecutiveErrors(), MAX_NUMBER));
    }

    private static Bucket bucket(Codec codec, Bucket bucket, int previousAge) {
        int from = previousAge + (int) codec.varint(bucket.fromAge() - previousAge, CallSeries.SECONDS);
        int to = from + (int) codec.varint(bucket.toAge() - from, CallSeries.STEP_SECONDS);
        CallCounts it = bucket.counts().readOrWrite(codec::count);
        Codec.check(
                from < to
                        && to <= CallSeries.SECONDS
                        && it.errors() + it.clientErrors() + it.redirects() <= it.calls()
                        && it.get(CallCounts.Counter.NOT_FOUND) <= it.clientErrors(),
                DropReason.MALFORMED);
        return new Bucket(from, to, it);
    }

    private static String text(Codec codec, String value) {
        String text = codec.text(value, Limits.NAME_BYTES);
        Codec.check(isName(text), DropReason.MALFORMED);
        return text;
    }

    /** Returns whether a report can carry this text. */
    public static boolean isName(String text) {
        return TextSanitizer.isPrintable(text) && text.getBytes(StandardCharsets.UTF_8).length <= Limits.NAME_BYTES;
    }
}
