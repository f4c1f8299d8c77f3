package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.internal.balancer.Balancer;
import io.gossipdiscovery.internal.balancer.Call;
import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.transport.encryption.LaneHeader;
import io.gossipdiscovery.spring.internal.discovery.ServiceBalancer;
import io.gossipdiscovery.spring.internal.lane.IncomingHeaders;
import io.gossipdiscovery.spring.internal.lane.Lanes;
import java.net.URI;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.client.loadbalancer.ResponseData;
import org.springframework.cloud.client.loadbalancer.RetryableRequestContext;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.servlet.function.ServerResponse;

/**
 * Tells the {@link Balancer} of one service when each call starts and how it ends. Runs on the
 * threads that make the calls, and never blocks them.
 */
public final class CallReporter implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {
    private static final boolean HAS_WEB_MVC = ClassUtils.isPresent(
            "org.springframework.web.servlet.function.ServerResponse", CallReporter.class.getClassLoader());

    private final InstanceLookup lookup;
    private final ServiceBalancer service;
    private final Balancer<ServiceInstance> balancer;
    private final BalancerNodeAdapter log;
    private final @Nullable ClientRetry clientRetry;
    private final LoadBalancerClientFactory loadBalancers;
    private final Lanes lanes;
    private final FallbackCheck fallbackCheck;
    private final RunningCalls<Started> running = new RunningCalls<>();

    /** The choices of the {@link GossipLoadBalancer} whose calls have not started yet. */
    private final RunningCalls<Choice> choices = new RunningCalls<>();

    private final SingletonSupplier<Chooser> chooser = SingletonSupplier.of(this::findChooser);

    /** The owner of the code that chooses the instances of this service. */
    private enum Chooser {
        GOSSIP,
        SPRING,
        APPLICATION
    }

    private record Choice(Target target, RetryRouting routing) {}

    /** A running call. */
    private record Started(Call<ServiceInstance> call, Origin origin) {}

    /**
     * What a retry must know about the start of the first attempt.
     *
     * @param routing null if the call must not be retried
     */
    record Origin(Catalog catalog, @Nullable RetryRouting routing) {}

    /** Whether the instances are chosen by a {@link GossipLoadBalancer}, which knows lanes. */
    private volatile boolean trustsChoices;

    /**
     * Creates the reporter for one service.
     *
     * @param clientRetry null if retries are disabled
     */
    public CallReporter(
            InstanceLookup lookup,
            BalancerNodeAdapter log,
            @Nullable ClientRetry clientRetry,
            LoadBalancerClientFactory loadBalancers,
            Lanes lanes,
            FallbackCheck fallbackCheck) {
        this.lanes = lanes;
        this.fallbackCheck = fallbackCheck;
        this.lookup = lookup;
        this.service = lookup.service;
        this.balancer = service.balancer();
        this.log = log;
        this.clientRetry = clientRetry != null && clientRetry.appliesTo(service.service()) ? clientRetry : null;
        this.loadBalancers = loadBalancers;
    }

    void trustChoices() {
        trustsChoices = true;
    }

    void chose(Request<?> request, ServiceInstance instance, RetryRouting routing) {
        if (clientRetry != null) {
            choices.put(request, new Choice(ServiceBalancer.targetOf(instance), routing));
        }
    }

    /**
     * Returns the balancer that learns from a call. A lane call says nothing about the shared
     * service.
     */
    private Balancer<ServiceInstance> balancerOf(@Nullable LaneHeader laneHeader) {
        return laneHeader == null ? balancer : lanes.balancers().recorderOf(service.service(), laneHeader);
    }

    private @Nullable LaneHeader laneHeaderOf(@Nullable Request<?> request) {
        return request == null ? null : CallHeaders.laneHeaderOf(lanes, request, IncomingHeaders.current());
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
        LaneHeader laneHeader = laneHeaderOf(request);
        if (laneHeader != null && !trustsChoices) {
            lanes.balancers().requireInLane(service.service(), laneHeader, instance);
        }
        if (service.isFallback(instance)) {
            service.fallbackCalls.increment();
        }
        long now = System.nanoTime();
        Target target = ServiceBalancer.targetOf(instance);
        Origin origin = new Origin(log.catalog(), routingOf(request, target));
        GatewayAttempts.add(
                new GatewayAttempts.Attempt(service.service(), loadBalancers, this, request, instance, origin), target);
        if (isWebSocket(request)) {
            // Do not track a WebSocket as a call: it lasts until the user disconnects, and the
            // gateway does not report whether it could connect. Open a test connection to the
            // instance instead.
            balancerOf(laneHeader).requestCheck(instance, now);
        } else {
            running.put(request, new Started(balancerOf(laneHeader).start(instance, now), origin));
        }
        log.update();
    }

    @Override
    public void onComplete(CompletionContext<Object, ServiceInstance, Object> completion) {
        Request<Object> request = completion.getLoadBalancerRequest();
        Throwable exception = completion.getThrowable();
        Response<ServiceInstance> chosen = completion.getLoadBalancerResponse();
        if (completion.status() == CompletionContext.Status.DISCARD
                && (chosen == null || chosen.getServer() == null)
                && laneHeaderOf(request) == null) {
            balancer.foundNoInstance(System.nanoTime());
            service.answeredBy(null);
            log.update();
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
    void answered(@Nullable Request<?> request, @Nullable Object response) {
        if (response instanceof ClientHttpResponse) {
            // Spring passes a raw ClientHttpResponse only if it could not read the status code. For
            // a POST, HttpURLConnection does not wait for the response until the status code is
            // read, so that is where a read timeout occurs. Therefore, count this case as a
            // timeout.
            end(request, Outcome.TIMEOUT);
        } else if (response instanceof ResponseData data && data.getHttpStatus() != null) {
            end(request, Outcome.ofHttpStatus(data.getHttpStatus().value()));
        } else if (HAS_WEB_MVC && response instanceof ServerResponse ofGateway) {
            end(request, Outcome.ofHttpStatus(ofGateway.statusCode().value()));
        } else {
            end(request, Outcome.SUCCESS);
        }
    }

    /**
     * Records the outcome of a request's current attempt, unless an outcome has already been
     * recorded.
     */
    void end(@Nullable Request<?> request, Outcome outcome) {
        Started started = running.remove(request);
        if (started != null) {
            end(started.call, outcome);
        }
    }

    private void end(Call<ServiceInstance> call, Outcome outcome) {
        long now = System.nanoTime();
        call.end(outcome, now);
        if (!call.belongsTo(balancer)) {
            return;
        }
        service.answeredBy(outcome.isUnanswered() ? null : call.instance());
        if (outcome == Outcome.SUCCESS) {
            fallbackCheck.succeeded(service);
        } else if (outcome == Outcome.TIMEOUT || outcome == Outcome.CANCELLED) {
            log.timedOut(ServiceBalancer.targetOf(call.instance()), now);
        }
        log.update();
    }

    /** Records an attempt that failed with an exception. */
    void failed(@Nullable Request<Object> request, Throwable exception) {
        Started started = running.remove(request);
        if (started == null || request == null) {
            return;
        }
        Call<ServiceInstance> call = started.call;
        ServiceInstance called = call.instance();
        boolean isGateway = GatewayAttempts.urlOf(request) != null;
        ConnectionFailure failure =
                ClientExceptions.failureOf(exception, called, isGateway).orElse(null);
        boolean isFromRedirect = failure == ConnectionFailure.TLS && !usesTls(called, request);
        boolean hasSpringRetry = request.getContext() instanceof RetryableRequestContext;
        if (clientRetry != null && !isFromRedirect && !hasSpringRetry) {
            clientRetry.allow(exception, retryAfter(exception, called, isGateway, started.origin));
        }
        if (failure == null || isFromRedirect) {
            Outcome outcome = ClientExceptions.outcomeOf(exception);
            boolean isCancelled =
                    outcome == Outcome.TIMEOUT && !ClientExceptions.isReadTimeout(exception, called, isGateway);
            end(call, isCancelled ? Outcome.CANCELLED : outcome);
            return;
        }
        long now = System.nanoTime();
        call.end(failure, now);
        if (call.belongsTo(balancer)) {
            service.answeredBy(null);
            log.update();
        }
    }

    @Nullable
    Retry retryAfter(Throwable exception, ServiceInstance called, boolean isGateway, Origin origin) {
        RetryRouting routing = origin.routing;
        return routing == null
                ? null
                : Retry.after(
                        exception,
                        called,
                        isGateway,
                        log.entriesIn(origin.catalog),
                        log.entriesIn(log.catalog()),
                        routing);
    }

    /**
     * Returns null if retries are off, or if it is unknown which instances the application allows
     * for the request.
     */
    private @Nullable RetryRouting routingOf(Request<?> request, Target called) {
        if (clientRetry == null) {
            return null;
        }
        Choice choice = choices.remove(request);
        return switch (chooser.obtain()) {
            // A gateway's own filter may have bypassed the load balancer, or overruled it.
            case GOSSIP -> choice != null && choice.target.equals(called) ? choice.routing : null;
            case SPRING -> lookup.hasStandardClient ? RetryRouting.CHOOSE_AGAIN : null;
            case APPLICATION -> null;
        };
    }

    private Chooser findChooser() {
        Object bean = loadBalancers.getInstance(service.service());
        if (bean != null && bean.getClass() == LoadBalancerPostProcessor.Replacement.class) {
            return Chooser.GOSSIP;
        }
        if (bean != null && RetryRouting.isSpringsBalancer(bean)) {
            return Chooser.SPRING;
        }
        BackgroundLog.getLogger(CallReporter.class)
                .info(
                        "The built-in retry is off for {}, because it cannot know which instances the application's own load balancer allows. It works with a ServiceInstanceListSupplier behind the default load balancer",
                        service.service());
        return Chooser.APPLICATION;
    }

    /** Passes on what the {@link Balancer} has to report. */
    void follow() {
        log.update();
    }

    /**
     * Returns whether the request to the instance used TLS. If it did not, a TLS error can only
     * come from following a redirect, and is not the instance's fault.
     */
    private static boolean usesTls(ServiceInstance called, Request<Object> request) {
        RequestData data = GatewayAttempts.dataOf(request);
        if (called.isSecure() || data == null) {
            return called.isSecure();
        }
        URI url = Objects.requireNonNullElse(GatewayAttempts.urlOf(request), data.getUrl());
        return "https".equalsIgnoreCase(url.getScheme());
    }

    private static boolean isWebSocket(Request<?> request) {
        RequestData data = GatewayAttempts.dataOf(request);
        HttpHeaders headers = data == null ? null : data.getHeaders();
        return headers != null && "websocket".equalsIgnoreCase(headers.getUpgrade());
    }
}
