package io.gossipdiscovery.spring.verifiednames;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.http.HttpHeaders;

import java.nio.channels.UnresolvedAddressException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Logs an explanation when a call fails because its HTTP client is not set up to verify service
 * names in certificates. Such a client tries to resolve the placeholder host name ({@link
 * MaskedHost}) that the load balancer puts in the URL. The explanation is logged once for each
 * service.
 */
final class UnpreparedClientLog implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {
    private static final Logger log = LoggerFactory.getLogger(UnpreparedClientLog.class);
    private static final String IP_ADDRESS = "[\\d.]+|.*:.*";

    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    @Override
    public void onStart(Request<Object> request) {}

    @Override
    public void onStartRequest(
            Request<Object> request, @Nullable Response<ServiceInstance> chosen) {
        // Log WebSocket requests at their start, because a gateway closes a failed WebSocket
        // without reporting the failure.
        ServiceInstance called = chosen == null ? null : chosen.getServer();
        MaskedHost host = called == null ? null : MaskedHost.parse(called.getHost());
        if (host != null && isWebSocket(request) && logged.add("WebSocket " + host.service())) {
            log.error(
                    "A WebSocket to {} is not opened, because its client cannot check the name in the"
                            + " certificate, as {} demands. Give the route a fixed wss:// address",
                    host.service(),
                    VerifyProperties.PREFIX);
        }
    }

    private static boolean isWebSocket(Request<Object> request) {
        RequestData data =
                request.getContext() instanceof RequestDataContext context
                        ? context.getClientRequest()
                        : null;
        HttpHeaders headers = data == null ? null : data.getHeaders();
        return headers != null && "websocket".equalsIgnoreCase(headers.getUpgrade());
    }

    @Override
    public void onComplete(CompletionContext<Object, ServiceInstance, Object> outcome) {
        Throwable failure = outcome.getThrowable();
        Response<ServiceInstance> chosen = outcome.getLoadBalancerResponse();
        ServiceInstance called = failure == null || chosen == null ? null : chosen.getServer();
        MaskedHost host = called == null ? null : MaskedHost.parse(called.getHost());
        if (failure != null
                && host != null
                && isUnresolved(host, failure)
                && logged.add(host.service())) {
            log.error(
                    "A call to {} was not sent, because its client cannot check the name in the"
                            + " certificate, as {} demands. Build its request factory or connector with"
                            + " Spring Boot's ClientHttpRequestFactoryBuilder or"
                            + " ClientHttpConnectorBuilder bean",
                    host.service(),
                    VerifyProperties.PREFIX);
        }
    }

    private static boolean isUnresolved(MaskedHost host, Throwable failure) {
        // The JDK's HTTP client does not say which host name it failed to resolve. It could be the
        // placeholder name (MaskedHost) or the instance's real host. Blame the placeholder only if
        // the real host is an IP address, which needs no lookup.
        if (NestedExceptionUtils.getMostSpecificCause(failure)
                instanceof UnresolvedAddressException) {
            return host.host().matches(IP_ADDRESS);
        }
        return UnpreparedClientException.explains(failure);
    }
}
