package io.gossipdiscovery.spring.internal.choice;

import io.gossipdiscovery.routing.Balancer;
import io.gossipdiscovery.routing.Balancer.Call;
import io.gossipdiscovery.routing.Balancer.Outcome;
import io.gossipdiscovery.routing.CallHistory.Target;
import io.gossipdiscovery.spring.node.GossipNode;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.ResponseData;
import org.springframework.http.HttpHeaders;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.util.ClassUtils;
import org.springframework.web.servlet.function.ServerResponse;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells the balancer when the call of a request starts and ends. Thread-safe.
 *
 * <p>Spring does not report the end of a call that was cancelled. So this class keeps no request
 * alive.
 */
public final class RunningCalls {
    private static final boolean HAS_WEB_MVC =
            ClassUtils.isPresent(
                    "org.springframework.web.servlet.function.ServerResponse",
                    RunningCalls.class.getClassLoader());

    private static final int TOO_MANY_REQUESTS = 429;

    private final FailedRequests failed = new FailedRequests();
    private final GossipNode node;
    private final Balancer balancer;
    private final Map<Key, Call> calls = new ConcurrentHashMap<>();
    private final ReferenceQueue<Object> collected = new ReferenceQueue<>();

    public RunningCalls(GossipNode node, Balancer balancer) {
        this.node = node;
        this.balancer = balancer;
    }

    /** Records that the request is sent to an instance now. */
    public void start(Request<?> request, Target target) {
        for (Reference<?> key = collected.poll(); key != null; key = collected.poll()) {
            calls.remove(key);
        }
        if (isWebSocket(request)) {
            return; // it ends when the user leaves, which says nothing about the instance
        }
        long now = System.nanoTime();
        balancer.update(node.catalog(), target.service(), now);
        calls.put(new Key(request, collected), balancer.start(target, now));
    }

    /** Records the end of the request's latest call, unless that is known already. */
    public void end(Request<?> request, Target target, Outcome outcome) {
        Call call = calls.remove(new Key(request, null));
        if (call != null) {
            long now = System.nanoTime();
            call.end(outcome, now);
            failed.ended(request, target, outcome == Outcome.SUCCESS, now);
        }
    }

    FailedRequests failed() {
        return failed;
    }

    /** Returns what a response means, in any of the forms in which the clients report it. */
    public static Outcome outcomeOf(@Nullable Object response) {
        if (response instanceof ClientHttpResponse) {
            // Spring passes it on only if reading its status has failed. HttpURLConnection waits
            // for the answer to a POST only then.
            return Outcome.TIMEOUT;
        }
        // A number, so that this class also loads without spring-web.
        int status = 0;
        if (response instanceof ResponseData data && data.getHttpStatus() != null) {
            status = data.getHttpStatus().value();
        } else if (HAS_WEB_MVC && response instanceof ServerResponse ofGateway) {
            status = ofGateway.statusCode().value();
        }
        if (status >= 500 || status == TOO_MANY_REQUESTS) {
            return Outcome.ERROR;
        }
        return status >= 400 ? Outcome.DECLINED : Outcome.SUCCESS;
    }

    private static boolean isWebSocket(Request<?> request) {
        RequestData data = FailedRequests.dataOf(request);
        HttpHeaders headers = data == null ? null : data.getHeaders();
        return headers != null && "websocket".equalsIgnoreCase(headers.getUpgrade());
    }

    /** Compares by identity, because two requests with the same content are equal. */
    private static final class Key extends WeakReference<Object> {
        private final int hash;

        Key(Object request, @Nullable ReferenceQueue<Object> queue) {
            super(request, queue);
            hash = System.identityHashCode(request);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            Object request = get();
            return other == this
                    || request != null && other instanceof Key it && it.refersTo(request);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }
}
