package io.gossipdiscovery.internal.report;

import io.gossipdiscovery.internal.balancer.CallSeries;
import io.gossipdiscovery.internal.report.CallReport.Callee;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.ServiceLane;

import java.util.List;

/** What one member reports about its calls to one service. */
record MemberCalls(Member member, String application, Callee callee) {

    String service() {
        return callee.service();
    }

    /**
     * The changed code of a lane may be the reason why calls from or to it fail, so these are never
     * an outage.
     */
    boolean isShared() {
        return member.lane().isEmpty() && !isToLane();
    }

    boolean isToLane() {
        return ServiceLane.parse(service()).isPresent();
    }

    boolean hasBadCalls(Measure measure, int maxAge) {
        return measure.badOf(callee.series().between(0, maxAge)) > 0;
    }

    static CallSeries sum(List<MemberCalls> all) {
        return CallSeries.sum(all.stream().map(it -> it.callee.series()).toList());
    }
}
