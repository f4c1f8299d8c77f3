package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import io.gossipdiscovery.calls.internal.balancer.Balancer;
import io.gossipdiscovery.calls.internal.balancer.Call;
import io.gossipdiscovery.calls.internal.balancer.Outcome;
import io.gossipdiscovery.internal.report.calls.ConnectionFailure;
import io.gossipdiscovery.internal.report.problems.MissingServiceTracker.Found;
import io.gossipdiscovery.spring.internal.loadbalancer.ClientExceptions;
import io.gossipdiscovery.spring.internal.loadbalancer.GatewayRequests;
import io.gossipdiscovery.spring.internal.loadbalancer.ResponseStatus;
import java.net.URI;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.http.HttpHeaders;

/**
 * Tells the {@link Balancer} of one service when each call starts and how it ends. Runs on the
 * threads that make the calls, and never blocks them.
 */
public final class CallReporter
        implements LoadBalancerLifecycle<Object, Object, ServiceInstance>, AopInfrastructureBean {

    private final ServiceBalancer service;
    private final Balancer<ServiceInstance> balancer;
    private final BalancerNodeAdapter node;
    private final FallbackCheck fallbackCheck;
    private final RunningCalls<Call<ServiceInstance>> running = new RunningCalls<>();

    public CallReporter(ServiceBalancer service, BalancerNodeAdapter node, FallbackCheck fallbackCheck) {
        this.service = service;
        this.balancer = service.balancer();
        this.node = node;
        this.fallbackCheck = fallbackCheck;
    }

    @Override
    @SuppressWarnings("rawtypes")
    public boolean supports(Class requestContext, Class response, Class serverType) {
        return ServiceInstance.class == serverType;
    }

    @Override
    public void onStart(Request<Object> request) {}

    @Override
    public void onStartRequest(Request<Object> request, @Nullable Response<ServiceInstance> chosen) {
        // Check for null, because Feign with Spring Retry reports a start even if no instance was
        // found.
        ServiceInstance instance = chosen == null ? null : chosen.getServer();
        if (instance == null) {
            return;
        }
        if (service.isFallback(instance)) {
            service.fallbackCalls.increment();
        } else {
            node.found(instance);
        }
        long now = System.nanoTime();

        GatewayAttempts.add(new GatewayAttempts.Attempt(this, request, instance));
        if (isWebSocket(request)) {
            // Do not track a WebSocket as a call: it lasts until the user disconnects, and the
            // gateway does not report whether it could connect. Open a test connection to the
            // instance instead.
            balancer.requestCheck(instance, now);
        } else {
            running.put(request, balancer.start(instance, now));
        }
        node.update();
    }

    @Override
    public void onComplete(CompletionContext<Object, ServiceInstance, Object> completion) {
        Request<Object> request = completion.getLoadBalancerRequest();
        Throwable exception = completion.getThrowable();
        Response<ServiceInstance> chosen = completion.getLoadBalancerResponse();
        if (completion.status() == CompletionContext.Status.DISCARD && (chosen == null || chosen.getServer() == null)) {
            balancer.foundNoInstance(System.nanoTime());
            node.found(Found.NOWHERE);
            service.answeredBy(null);
            node.update();
        }
        if (exception == null) {

            answered(request, completion.getClientResponse());
        } else {
            failed(request, exception);
        }
    }

    /**
     * Records an attempt that received a response. The type of the response object depends on the
     * HTTP client.
     */
    private void answered(@Nullable Request<?> request, @Nullable Object response) {
        if (ResponseStatus.isMissing(response)) {
            end(request, Outcome.TIMEOUT);
        } else {
            end(request, Outcome.ofHttpStatus(ResponseStatus.of(response)));
        }
    }

    /**
     * Records the outcome of a request's current attempt, unless an outcome has already been
     * recorded.
     */
    void end(@Nullable Request<?> request, Outcome outcome) {
        Call<ServiceInstance> call = running.remove(request);
        if (call != null) {
            end(call, outcome);
        }
    }

    private void end(Call<ServiceInstance> call, Outcome outcome) {
        long now = System.nanoTime();
        call.end(outcome, now);
        if (service.isFallback(call.instance())) {
            node.found(Found.AT_FALLBACK);
        }
        service.answeredBy(outcome.isUnanswered() ? null : call.instance());
        if (outcome == Outcome.SUCCESS) {
            fallbackCheck.succeeded(service);
        }
        node.update();
    }

    /** Records an attempt that failed with an exception. */
    private void failed(@Nullable Request<Object> request, Throwable exception) {
        Call<ServiceInstance> call = running.remove(request);
        if (call == null || request == null) {
            return;
        }
        ServiceInstance called = call.instance();
        boolean isGateway = GatewayRequests.urlOf(request) != null;
        ConnectionFailure failure =
                ClientExceptions.failureOf(exception, called, isGateway).orElse(null);
        boolean isFromRedirect = failure == ConnectionFailure.TLS && !usesTls(called, request);
        if (failure == null || isFromRedirect) {
            Outcome outcome = ExceptionOutcome.of(exception);
            boolean isCancelled =
                    outcome == Outcome.TIMEOUT && !ClientExceptions.isReadTimeout(exception, called, isGateway);
            end(call, isCancelled ? Outcome.CANCELLED : outcome);
            return;
        }
        call.end(failure, System.nanoTime());
        if (service.isFallback(called)) {
            // A misspelled name has a fallback too, but nothing accepts a connection there.
            boolean isAbsent = failure == ConnectionFailure.UNKNOWN_HOST || failure == ConnectionFailure.REFUSED;
            node.found(isAbsent ? Found.NOWHERE : Found.AT_FALLBACK);
        }
        service.answeredBy(null);
        node.update();
    }

    /** Logs the pending events of the {@link Balancer}, and passes its requests for port checks to the node. */
    void follow() {
        node.update();
    }

    /**
     * Returns whether the request to the instance used TLS. If it did not, a TLS error can only
     * come from following a redirect, and is not the instance's fault.
     */
    private static boolean usesTls(ServiceInstance called, Request<Object> request) {
        RequestData data = GatewayRequests.dataOf(request);
        if (called.isSecure() || data == null) {
            return called.isSecure();
        }
        URI url = Objects.requireNonNullElse(GatewayRequests.urlOf(request), data.getUrl());
        return "https".equalsIgnoreCase(url.getScheme());
    }

    private static boolean isWebSocket(Request<?> request) {
        RequestData data = GatewayRequests.dataOf(request);
        HttpHeaders headers = data == null ? null : data.getHeaders();
        return headers != null && "websocket".equalsIgnoreCase(headers.getUpgrade());
    }
}
