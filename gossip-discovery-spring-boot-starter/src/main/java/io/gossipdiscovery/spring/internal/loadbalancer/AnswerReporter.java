package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.internal.catalog.ServiceAnswers;
import io.gossipdiscovery.internal.catalog.ServiceAnswers.Failure;
import io.gossipdiscovery.internal.catalog.Target;
import io.gossipdiscovery.internal.report.calls.ConnectionFailure;
import io.gossipdiscovery.spring.internal.node.CallingNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.client.loadbalancer.TimedRequestContext;

/**
 * Connects the calls to one service with the {@link ServiceAnswers} of a member or a client, whichever load balancer has
 * chosen their instances. Thread-safe.
 */
public final class AnswerReporter
        implements LoadBalancerLifecycle<Object, Object, ServiceInstance>, AopInfrastructureBean {
    private final String service;
    private final CallingNode node;
    private final boolean avoidsUnresponsive;

    /** Is no lifecycle bean of its own, because Spring looks up each of them for every call. */
    private final @Nullable CalledService called;

    public AnswerReporter(
            String service, CallingNode node, boolean avoidsUnresponsive, @Nullable CalledService called) {
        this.called = called;
        this.service = service;
        this.node = node;
        this.avoidsUnresponsive = avoidsUnresponsive;
    }

    boolean avoidsUnresponsive() {
        return avoidsUnresponsive;
    }

    ServiceInstance choose(List<ServiceInstance> offered, AtomicInteger turn) {
        return answers().choose(offered, turn, CalledService::targetOf, node.catalog(), System.nanoTime());
    }

    /** Returns the instances to avoid if a load balancer should choose again, or an empty set if its choice stands. */
    public Set<Target> passOver(ServiceInstance chosen, List<ServiceInstance> offered) {
        return !avoidsUnresponsive
                ? Set.of()
                : answers()
                        .passOver(
                                CalledService.targetOf(chosen),
                                offered,
                                CalledService::targetOf,
                                node.catalog(),
                                System.nanoTime());
    }

    @Override
    public void onStart(Request<Object> request) {
        if (called != null) {
            called.called();
        }
    }

    @Override
    public void onStartRequest(Request<Object> request, @Nullable Response<ServiceInstance> chosen) {
        ServiceInstance instance = chosen == null ? null : chosen.getServer();
        if (instance != null) {
            long now = System.nanoTime();
            answers().started(CalledService.targetOf(instance), now);
            if (called != null) {
                called.found(instance);
            }
            if (request.getContext() instanceof TimedRequestContext timed) {
                timed.setRequestStartTime(now); // on the clock that Spring's own statistics use
            }
        }
    }

    @Override
    public void onComplete(CompletionContext<Object, ServiceInstance, Object> completion) {
        Response<ServiceInstance> chosen = completion.getLoadBalancerResponse();
        ServiceInstance instance = chosen == null ? null : chosen.getServer();
        ServiceAnswers answers = answers();
        if (instance == null) {
            if (called != null && completion.status() == CompletionContext.Status.DISCARD) {
                called.foundNothing();
            }
            return;
        }
        Target target = CalledService.targetOf(instance);
        Throwable exception = completion.getThrowable();
        Request<Object> request = completion.getLoadBalancerRequest();
        long now = System.nanoTime();
        long start = request != null && request.getContext() instanceof TimedRequestContext timed
                ? timed.getRequestStartTime()
                : now;
        if (exception != null) {
            ClientExceptions.statusOf(exception).ifPresent(status -> answers.answered(target, status, start, now));
            failureOf(exception, instance, GatewayRequests.urlOf(request) != null)
                    .ifPresent(it -> answers.failed(target, it, now));
        } else if (ResponseStatus.isMissing(completion.getClientResponse())) {
            answers.failed(target, Failure.TIMEOUT, now);
        } else {
            int status = ResponseStatus.of(completion.getClientResponse());
            answers.answered(target, status, start, now);
            if (called != null) {
                called.answered(target, status, now);
            }
        }
    }

    /** A connection that breaks is no failed attempt to connect, because it may only have been idle for too long. */
    private static Optional<Failure> failureOf(Throwable exception, ServiceInstance called, boolean isGateway) {
        if (ClientExceptions.isReadTimeout(exception, called, isGateway)
                && ClientExceptions.failureOf(exception).isEmpty()) {
            return Optional.of(Failure.TIMEOUT);
        }
        return ClientExceptions.failureOf(exception, called, isGateway)
                .filter(it -> it != ConnectionFailure.BROKEN)
                .map(it -> it == ConnectionFailure.TLS ? Failure.HANDSHAKE : Failure.CONNECTION);
    }

    private ServiceAnswers answers() {
        return node.answers().of(service);
    }
}
