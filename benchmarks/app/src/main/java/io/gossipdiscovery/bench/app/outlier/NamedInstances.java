package io.gossipdiscovery.bench.app.outlier;

import io.gossipdiscovery.spring.actuator.GossipEndpoint;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.context.ApplicationContext;
import tools.jackson.databind.json.JsonMapper;

/** Reads which instances a caller reports, from the stable fields of its endpoint and from its metrics. */
final class NamedInstances {
    private static final String UNRESPONSIVE = "gossip.unresponsive.instances";

    private NamedInstances() {}

    /** Returns "outlier" or "unresponsive", a space and the port, for each instance of the service that is named. */
    static Stream<String> of(ApplicationContext caller, String service) {
        return Stream.concat(
                outliers(caller.getBean(GossipEndpoint.class), service).map(port -> "outlier " + port),
                unresponsive(caller.getBean(MeterRegistry.class), service).map(port -> "unresponsive " + port));
    }

    private static Stream<String> outliers(GossipEndpoint endpoint, String service) {
        return JsonMapper.shared()
                .valueToTree(Objects.requireNonNull(endpoint.explain("services", service), service))
                .required("instances")
                .valueStream()
                .filter(it -> it.required("state").asString().equals("OUTLIER"))
                .map(it -> it.required("port").asString());
    }

    private static Stream<String> unresponsive(MeterRegistry meters, String service) {
        // The series of an instance appears only when the others are read, as they are in a scrape.
        meters.get(UNRESPONSIVE).gauges().forEach(Gauge::value);
        return meters.find(UNRESPONSIVE).tag("gossip.service", service).gauges().stream()
                .filter(it -> it.value() > 0)
                .map(it -> Objects.requireNonNull(it.getId().getTag("address")))
                .map(address -> address.substring(address.lastIndexOf(':') + 1));
    }
}
