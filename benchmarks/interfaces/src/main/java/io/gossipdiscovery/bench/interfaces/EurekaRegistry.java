package io.gossipdiscovery.bench.interfaces;

import com.sun.net.httpserver.HttpServer;
import io.gossipdiscovery.model.Instance;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.json.JsonMapper;

/** Serves the instances of a cluster to Eureka's real client. The registry never changes. */
final class EurekaRegistry {
    static final int PORT = 8761;

    private EurekaRegistry() {}

    static HttpServer start(Shape shape) throws IOException {
        List<Map<String, Object>> services = IntStream.range(0, shape.members())
                .mapToObj(it -> shape.instanceOf(it, 0))
                .collect(Collectors.groupingBy(
                        Instance::service, Collectors.mapping(EurekaRegistry::describe, Collectors.toList())))
                .entrySet()
                .stream()
                .map(it -> Map.of("name", it.getKey().toUpperCase(Locale.ROOT), "instance", it.getValue()))
                .toList();
        byte[] all = json(shape, services);
        byte[] delta = json(shape, List.of());
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), PORT), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                byte[] body = exchange.getRequestURI().getPath().contains("delta") ? delta : all;
                exchange.getResponseHeaders().add("Content-Type", "application/json");
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
        return server;
    }

    private static byte[] json(Shape shape, List<Map<String, Object>> services) {
        Map<String, Object> registry = Map.of(
                "versions__delta", "1", "apps__hashcode", "UP_" + shape.members() + "_", "application", services);
        return JsonMapper.shared().writeValueAsBytes(Map.of("applications", registry));
    }

    /** Has the fields that Spring Cloud registers by default. */
    private static Map<String, Object> describe(Instance instance) {
        String url = "http://" + instance.host() + ":" + instance.port() + "/";
        return Map.ofEntries(
                Map.entry("instanceId", instance.id()),
                Map.entry("app", instance.service().toUpperCase(Locale.ROOT)),
                Map.entry("hostName", instance.host()),
                Map.entry("ipAddr", instance.host()),
                Map.entry("status", "UP"),
                Map.entry("port", Map.of("$", instance.port(), "@enabled", "true")),
                Map.entry("securePort", Map.of("$", 443, "@enabled", "false")),
                Map.entry(
                        "dataCenterInfo",
                        Map.of("@class", "com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo", "name", "MyOwn")),
                Map.entry("leaseInfo", Map.of("renewalIntervalInSecs", 30, "durationInSecs", 90)),
                Map.entry("metadata", instance.metadata()),
                Map.entry("homePageUrl", url),
                Map.entry("statusPageUrl", url + "actuator/info"),
                Map.entry("healthCheckUrl", url + "actuator/health"),
                Map.entry("vipAddress", instance.service()),
                Map.entry("secureVipAddress", instance.service()),
                Map.entry("lastUpdatedTimestamp", System.currentTimeMillis()),
                Map.entry("lastDirtyTimestamp", System.currentTimeMillis()));
    }
}
