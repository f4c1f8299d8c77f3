package io.gossipdiscovery.internal.report.problems;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.internal.balancer.AnswerTracker;
import io.gossipdiscovery.internal.balancer.Balancer;
import io.gossipdiscovery.internal.balancer.Caller;
import io.gossipdiscovery.internal.balancer.Unresponsive;
import io.gossipdiscovery.internal.report.history.OutageTracker;
import io.gossipdiscovery.model.Subscription;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/** The load balancers of a member or a client, and what they report to it about their calls. Thread-safe. No method blocks. */
public final class Callers {

    private final MissingServiceTracker missingServices = new MissingServiceTracker();
    private final AnswerTracker answers;
    private volatile List<Unresponsive> unresponsive = List.of();
    private volatile boolean avoidsUnresponsive = true;

    /** Takes the arguments of an {@link AnswerTracker}. */
    public Callers(List<Caller> callers, LongConsumer sweepIn) {
        answers = new AnswerTracker(callers, sweepIn);
    }

    /**
     * Adds a caller until the subscription is closed. The node then pings the instances that keep it waiting, and
     * includes the caller's problems in its own.
     */
    public Subscription add(Caller caller) {
        return answers.add(caller);
    }

    /** Returns a live view of the callers. */
    public List<Caller> list() {
        return answers.callers();
    }

    /** Returns the services that have been called recently, except for those whose calls go to another registry or the fallback. */
    public List<String> calledThroughGossip(Instant now, long nowNanos) {
        List<String> elsewhere = missingServices.list(now).stream()
                .filter(it -> it.found() != MissingServiceTracker.Found.NOWHERE)
                .map(MissingServiceTracker.Tries::service)
                .toList();
        return list().stream()
                .filter(it -> it.isActive(nowNanos))
                .map(Caller::service)
                .filter(it -> elsewhere.stream().noneMatch(it::equalsIgnoreCase))
                .toList();
    }

    /** Returns the tracker to which load balancers report where they have found an instance for each call. */
    public MissingServiceTracker missingServices() {
        return missingServices;
    }

    /** Returns what the load balancers know about the answers to their calls. */
    public AnswerTracker answers() {
        return answers;
    }

    /** Returns whether the gRPC channels of this node pass over the instances that do not answer. */
    public boolean avoidsUnresponsive() {
        return avoidsUnresponsive;
    }

    public void setAvoidsUnresponsive(boolean avoids) {
        avoidsUnresponsive = avoids;
    }

    /** Returns the instances that are up, but have long left this application's calls unanswered. */
    public List<Unresponsive> unresponsive() {
        return unresponsive;
    }

    /** Updates and returns {@link #unresponsive}. */
    public List<Unresponsive> review(Catalog catalog) {
        unresponsive = answers.review(catalog, System.nanoTime());
        return unresponsive;
    }

    /**
     * Returns for how long the calls of a client have found no instance of a service that had one, or none that answers. A
     * client has no history of the cluster, and tells no member about its calls.
     */
    public Map<String, Duration> outagesOfClient(Catalog catalog, Instant now, long nowNanos) {
        Map<String, Duration> all = answers.outages(catalog, nowNanos);
        missingServices.list(now).stream()
                .filter(it -> it.isMissing(now) && !OutageTracker.isAvailable(catalog, it.service()))
                .filter(it -> Caller.balancersOf(it.service(), list()).anyMatch(Balancer::hasHadInstance))
                .forEach(it -> all.put(it.service(), Duration.between(it.first(), now)));
        return all;
    }
}
