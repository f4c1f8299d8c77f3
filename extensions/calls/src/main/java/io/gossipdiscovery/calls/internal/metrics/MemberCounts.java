package io.gossipdiscovery.calls.internal.metrics;

import io.gossipdiscovery.calls.internal.balancer.CallSeries;
import io.gossipdiscovery.calls.internal.metrics.CallReport.Callee;
import io.gossipdiscovery.calls.internal.metrics.ServedRequests.RecentFailures;
import io.gossipdiscovery.model.Member;
import java.util.List;

/** What one member has counted for one service, either as its caller or as its instance. */
public sealed interface MemberCounts {

    Member member();

    String service();

    CallSeries series();

    /** Returns for how many members this one stands in a sample. */
    double weight();

    /** The calls that a member of an application has made. */
    record Called(Member member, String application, Callee callee, double weight) implements MemberCounts {
        @Override
        public String service() {
            return callee.service();
        }

        @Override
        public CallSeries series() {
            return callee.series();
        }
    }

    /** The requests that a member has served. They count for the first of its services. */
    record Served(Member member, String service, CallSeries series, List<RecentFailures> failures, double weight)
            implements MemberCounts {
        public String version() {
            return MemberSample.versionOf(member);
        }
    }
}
