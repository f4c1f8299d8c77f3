package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.awaitility.Awaitility.await;

import feign.Client;
import feign.Request;
import feign.Response;
import feign.hc5.ApacheHttp5Client;
import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.integration.CallerApplications.Reactive;
import io.gossipdiscovery.integration.CallerApplications.Servlet;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.calls.internal.loadbalancer.ServiceBalancers;
import io.gossipdiscovery.spring.node.GossipNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.boot.http.client.HttpComponentsHttpClientBuilder;
import org.springframework.boot.http.client.reactive.ClientHttpConnectorBuilder;
import org.springframework.cloud.client.loadbalancer.LoadBalancedRetryFactory;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.cloud.openfeign.loadbalancer.FeignBlockingLoadBalancerClient;
import org.springframework.cloud.openfeign.loadbalancer.LoadBalancerFeignRequestTransformer;
import org.springframework.cloud.openfeign.loadbalancer.RetryableFeignBlockingLoadBalancerClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpMethod;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.client.reactive.ClientHttpConnector;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Every supported client and both gateways, in two applications with the same settings. All call
 * the service {@value #SERVICE}.
 */
final class Callers implements AutoCloseable {
    static final String SERVICE = "store";

    /** Each client copies this value into the header {@code X-Tenant}, as applications do with their context. */
    static final ThreadLocal<String> TENANT = new InheritableThreadLocal<>();

    private static final ClientHttpRequestInterceptor TENANT_INTERCEPTOR = (request, body, next) -> {
        request.getHeaders().set("X-Tenant", tenant());
        return next.execute(request, body);
    };

    final Map<String, Caller> byName = new LinkedHashMap<>();

    private final Applications servletCluster = new Applications();
    private final Applications reactiveCluster = new Applications();
    private final ConfigurableApplicationContext servlet;
    private final ConfigurableApplicationContext reactive;
    private final Duration connectTimeout;
    private final Duration readTimeout;

    /** Sends a request, and returns the status of the response. An empty body means none. */
    interface Send {
        int send(String scheme, String method, String body) throws Exception;
    }

    record Caller(ConfigurableApplicationContext application, Send send) {
        /** Returns whether the request got the answer 200. */
        boolean succeeds(String scheme, String method, String body) {
            try {
                return send.send(scheme, method, body) == 200;
            } catch (Exception e) {
                return false;
            }
        }

        /**
         * Makes the load balancer forget what an earlier case has taught it, by emptying its list.
         */
        void forgetEarlierCalls() {
            application.getBean(ServiceBalancers.class).balancer(SERVICE).ifPresent(it -> it.useMerged(List.of()));
        }
    }

    Callers(String... properties) {
        this(LIMIT, LIMIT, properties);
    }

    Callers(Duration connectTimeout, Duration readTimeout, String... properties) {
        this.connectTimeout = connectTimeout;
        this.readTimeout = readTimeout;
        List<String> all = new ArrayList<>(List.of(properties));
        all.add("logging.level.root=off");
        servlet = servletCluster.start("servlet", Servlet.class, all.toArray(String[]::new));
        all.add("spring.cloud.gateway.server.webflux.enabled=true");
        all.add("spring.cloud.gateway.server.webflux.httpclient.ssl.ssl-bundle=trusted");
        String httpClient = "spring.cloud.gateway.server.webflux.httpclient.";
        all.add(httpClient + "connect-timeout=" + connectTimeout.toMillis());
        all.add(httpClient + "response-timeout=" + readTimeout);
        reactive = reactiveCluster.start(
                WebApplicationType.REACTIVE, "reactive", Reactive.class, all.toArray(String[]::new));
        addBlockingClients();
        addWebClients();
        addFeign("default", ClientSettings.defaultFeignClient());
        addFeign("Apache", new ApacheHttp5Client(new HttpComponentsHttpClientBuilder().build(ClientSettings.APACHE)));
        addGateway("WebFlux gateway", reactive, "", "item=1");
        addGateway("WebFlux gateway that modifies the body", reactive, "/modify", "item=1");
    }

    List<GossipDiscovery> nodes() {
        return Stream.of(servlet, reactive)
                .map(it -> it.getBean(GossipNode.class).discovery())
                .toList();
    }

    /** Replaces the instances of the service in both applications. */
    void register(int... ports) {
        List<Instance> instances = IntStream.range(0, ports.length)
                .mapToObj(i -> Instance.of(SERVICE, "store-" + i, "127.0.0.1", ports[i]))
                .toList();
        for (GossipDiscovery node : nodes()) {
            instances.forEach(node::register);
            await().atMost(LIMIT).until(() -> node.select(SERVICE).instances().containsAll(instances));
        }
    }

    /** Returns the number of attempts to send a request since this method was last called. */
    int takeAttempts() {
        return Stream.of(servlet, reactive)
                .mapToInt(it -> it.getBean(CallerApplications.AttemptCounter.class)
                        .attempts
                        .getAndSet(0))
                .sum();
    }

    @Override
    public void close() {
        servletCluster.close();
        reactiveCluster.close();
    }

    private void addBlockingClients() {
        Map<String, ClientHttpRequestFactoryBuilder<?>> libraries = new LinkedHashMap<>();
        libraries.put("JDK", ClientHttpRequestFactoryBuilder.jdk());
        libraries.put("HttpURLConnection", ClientHttpRequestFactoryBuilder.simple());
        libraries.put("Apache", ClientHttpRequestFactoryBuilder.httpComponents());
        libraries.put("Jetty", ClientHttpRequestFactoryBuilder.jetty());
        libraries.put(
                "Reactor",
                ClientHttpRequestFactoryBuilder.reactor().withHttpClientCustomizer(CallerApplications::withHostsFile));
        libraries.forEach((name, builder) -> {
            ClientHttpRequestFactory library =
                    builder.build(ClientSettings.BLOCKING.withTimeouts(connectTimeout, readTimeout));
            RestClient.Builder client = servlet.getBean("balanced", RestClient.Builder.class);
            addRestClient("RestClient on " + name, client.clone().requestFactory(library));
            addMvcGateway("on " + name, "", library);
        });
        ClientHttpRequestFactory jdk = ClientHttpRequestFactoryBuilder.jdk()
                .build(ClientSettings.BLOCKING.withTimeouts(connectTimeout, readTimeout));
        addRestClient("RestTemplate", restTemplate(jdk));
        addMvcGateway("that modifies the body", "/modify", jdk);
    }

    /** Returns a client with the interceptors that Spring Cloud has given to the template. */
    @SuppressWarnings("removal")
    private RestClient.Builder restTemplate(ClientHttpRequestFactory library) {
        RestTemplate template = servlet.getBean(RestTemplate.class);
        template.setRequestFactory(library);
        return RestClient.builder(template);
    }

    private void addRestClient(String name, RestClient.Builder builder) {
        RestClient client = builder.requestInterceptor(TENANT_INTERCEPTOR).build();
        Send send = (scheme, method, body) -> exchange(client, url(scheme), method, body);
        byName.put(name, new Caller(servlet, send));
    }

    private void addWebClients() {
        var settings = ClientSettings.REACTIVE.withTimeouts(connectTimeout, readTimeout);
        addWebClient("JDK", ClientHttpConnectorBuilder.jdk().build(settings));
        addWebClient("Apache", ClientHttpConnectorBuilder.httpComponents().build(settings));
        addWebClient("Jetty", ClientHttpConnectorBuilder.jetty().build(settings));
        addWebClient(
                "Reactor",
                ClientHttpConnectorBuilder.reactor()
                        .withHttpClientCustomizer(CallerApplications::withHostsFile)
                        .build(settings));
    }

    private void addWebClient(String name, ClientHttpConnector library) {
        WebClient client = servlet.getBean(WebClient.Builder.class)
                .clone()
                .clientConnector(library)
                .build();
        Send send = (scheme, method, body) -> {
            WebClient.RequestBodySpec request =
                    client.method(HttpMethod.valueOf(method)).uri(url(scheme)).header("X-Tenant", tenant());
            if (!body.isEmpty()) { // a stream, which can be read once
                request.body(Flux.fromStream(Stream.of(body)), String.class);
            }
            return request.exchangeToMono(
                            answer -> Mono.just(answer.statusCode().value()))
                    .block(LIMIT);
        };
        byName.put("WebClient on " + name, new Caller(servlet, send));
    }

    /** Combines the parts as Spring Cloud OpenFeign does, which allows only one library. */
    private void addFeign(String name, Client library) {
        LoadBalancerClient balancer = servlet.getBean(LoadBalancerClient.class);
        LoadBalancerClientFactory factory = servlet.getBean(LoadBalancerClientFactory.class);
        // Spring Cloud OpenFeign chooses its client by this setting.
        boolean hasRetry =
                servlet.getEnvironment().getProperty("spring.cloud.loadbalancer.retry.enabled", Boolean.class, true);
        LoadBalancedRetryFactory retry = hasRetry ? servlet.getBean(LoadBalancedRetryFactory.class) : null;
        List<LoadBalancerFeignRequestTransformer> transformers = servlet.getBeanProvider(
                        LoadBalancerFeignRequestTransformer.class)
                .orderedStream()
                .toList();
        Client client = retry == null
                ? new FeignBlockingLoadBalancerClient(library, balancer, factory, transformers)
                : new RetryableFeignBlockingLoadBalancerClient(library, balancer, retry, factory, transformers);
        Send send = (scheme, method, body) -> {
            Request request = Request.create(
                    Request.HttpMethod.valueOf(method),
                    url(scheme),
                    Map.of("Content-Type", List.of("text/plain"), "X-Tenant", List.of(tenant())),
                    body.isEmpty() ? null : body.getBytes(StandardCharsets.UTF_8),
                    StandardCharsets.UTF_8,
                    null);
            try (Response response = client.execute(request, new Request.Options(connectTimeout, readTimeout, true))) {
                return response.status();
            }
        };
        byName.put("Feign on " + name, new Caller(servlet, send));
    }

    private void addMvcGateway(String name, String path, ClientHttpRequestFactory library) {
        Servlet application = servlet.getBean(Servlet.class);
        String query = "item=" + application.libraries.size();
        application.libraries.put(query, library);
        addGateway("WebMVC gateway " + name, servlet, path, query);
    }

    private void addGateway(String name, ConfigurableApplicationContext gateway, String path, String query) {
        String port = Applications.port(gateway);
        Send send =
                (scheme, method, body) -> Http.send(port, "/" + scheme + path + "?" + query, method, body, tenant());
        byName.put(name, new Caller(gateway, send));
    }

    private static int exchange(RestClient client, String url, String method, String body) {
        RestClient.RequestBodySpec request =
                client.method(HttpMethod.valueOf(method)).uri(url);
        if (!body.isEmpty()) {
            request.body(body);
        }
        return request.exchange((sent, answer) -> answer.getStatusCode().value());
    }

    private static String url(String scheme) {
        return scheme + "://" + SERVICE + "/pay?item=1";
    }

    private static String tenant() {
        return String.valueOf(TENANT.get());
    }
}
