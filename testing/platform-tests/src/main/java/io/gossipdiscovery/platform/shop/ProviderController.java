package io.gossipdiscovery.platform.shop;

import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.serviceregistry.GossipAutoServiceRegistration;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** The side of the application that is called. */
@RestController
class ProviderController {
    /** Calls take some time, so that an instance that stops abruptly has some to lose. */
    static final Duration WORK = Duration.ofMillis(20);

    final String hostName;
    private final ObjectProvider<GossipAutoServiceRegistration> status;
    private final ApplicationEventPublisher events;

    /** The client of the service to which this application passes its calls, if there is one. */
    private final @Nullable RestClient upstream;

    volatile int workStatus = 200;
    private volatile String protocol = "";
    private volatile long delayMillis;

    ProviderController(
            Environment environment,
            ObjectProvider<GossipAutoServiceRegistration> status,
            ApplicationEventPublisher events,
            RestClient.Builder loadBalanced,
            RestClientBuilderConfigurer configurer) {
        this.hostName = environment.getProperty("HOSTNAME", "unknown");
        this.status = status;
        this.events = events;
        String url = environment.getProperty("upstream.url");
        RestClient.Builder builder = environment.getProperty("upstream.balanced", Boolean.class, false)
                ? loadBalanced
                : configurer.configure(RestClient.builder());
        this.upstream = url == null ? null : builder.clone().baseUrl(url).build();
    }

    /** Sets the status of this instance as an operator would. Kubernetes does not learn of it. */
    @GetMapping("/status")
    void status(@RequestParam InstanceStatus value) {
        status.getObject().overrideStatus(value);
    }

    /** Makes the readiness probe fail, so that Kubernetes removes this pod from its Service. */
    @GetMapping("/refuse")
    void refuseTraffic() {
        AvailabilityChangeEvent.publish(events, this, ReadinessState.REFUSING_TRAFFIC);
    }

    /** Makes the work fail or take longer, while the probes still pass. */
    @GetMapping("/fault")
    void fault(@RequestParam(defaultValue = "200") int status, @RequestParam(defaultValue = "0") long delay) {
        workStatus = status;
        delayMillis = delay;
    }

    /** Returns the HTTP version of the latest request for work. */
    @GetMapping("/protocol")
    String protocol() {
        return protocol;
    }

    /** Answers with the name of the pod or container that has done the work. */
    @RequestMapping("/work")
    String work(
            @RequestParam boolean close, HttpMethod method, HttpServletRequest request, HttpServletResponse response)
            throws InterruptedException {
        Thread.sleep(WORK.toMillis() + delayMillis);
        protocol = request.getProtocol();
        if (close && request.getProtocol().equals("HTTP/1.1")) {
            response.setHeader(HttpHeaders.CONNECTION, "close");
        }
        if (workStatus != 200) {
            response.setStatus(workStatus);
            return hostName;
        }
        return upstream == null
                ? hostName
                : upstream.method(method).uri("/work?close=true").retrieve().requiredBody(String.class);
    }

    /**
     * Ends the process shortly after the answer, without any shutdown, as SIGKILL would. A signal
     * cannot be used, because the first process of a container ignores those from inside.
     */
    @GetMapping("/crash")
    void crash() {
        CompletableFuture.delayedExecutor(500, TimeUnit.MILLISECONDS)
                .execute(() -> Runtime.getRuntime().halt(137));
    }
}
