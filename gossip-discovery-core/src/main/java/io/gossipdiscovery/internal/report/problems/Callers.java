package io.gossipdiscovery.internal.report.problems;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.internal.balancer.AnswerTracker;
import io.gossipdiscovery.internal.balancer.Caller;
import io.gossipdiscovery.internal.balancer.DownService;
import io.gossipdiscovery.internal.balancer.Unresponsive;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeProblem;
import io.gossipdiscovery.model.Subscription;
import java.time.Instant;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The load balancers of a member or a client, and what they report to it about their calls. Thread-safe. No method blocks. */
public final class Callers {

    private final MissingServiceTracker missingServices = new MissingServiceTracker();
    private final AnswerTracker answers;
    private volatile List<Unresponsive> unresponsive = List.of();
    private volatile List<DownService> down = List.of();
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

    /** Returns the services that keep failing all calls of this application. */
    public List<DownService> downServices() {
        return down;
    }

    /**
     * Updates {@link #unresponsive} and {@link #downServices}.
     *
     * @param certain the cause that makes a service down at once, if any does
     */
    public void review(Catalog catalog, DownService.@Nullable Cause certain) {
        unresponsive = answers.review(catalog, System.nanoTime());
        down = answers.downServices(catalog, certain, System.nanoTime());
    }

    /**
     * Describes the services that are down although they have instances, and then the other instances that do not answer.
     *
     * @param caller how the sentences name this application
     * @param isReachedIndirectly tells whether only other members reach the node at an address
     */
    public List<NodeProblem> problems(String caller, Predicate<Address> isReachedIndirectly) {
        List<DownService> services = down.stream()
                .filter(it -> it.cause() != DownService.Cause.NO_INSTANCE)
                .toList();
        return Stream.concat(
                        services.stream().map(it -> CatalogProblems.describe(caller, it)),
                        unresponsive.stream()
                                .filter(it -> services.stream()
                                        .noneMatch(all -> all.service()
                                                .equalsIgnoreCase(
                                                        it.entry().instance().service())))
                                .map(it -> CatalogProblems.describe(
                                        caller,
                                        it,
                                        isReachedIndirectly.test(
                                                it.entry().node().address()))))
                .toList();
    }
}
